// A real kube-apiserver with the files and flags of a boot document, and the agent's authentication duty beside it.
import { spawn } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { expect } from "vitest";
import type { Issuer } from "../../../constructs/spec/rules/oidc.js";
import { applySet } from "../../../provider/clients/kube/apply-set.js";
import type { KubeObject } from "../../../provider/clients/kube/object.js";
import { issueClient } from "../../../provider/clients/pki/issue.js";
import { oidcObjects } from "../../../provider/cluster/components/oidc.js";
import { agentGroup, rbacObjects } from "../../../provider/cluster/components/rbac.js";
import type { ApiServerDocument } from "../../../provider/cluster/lifecycle/boot/api-server/document.js";
import { type ApiServer, startApiServer } from "./api-server.js";

export interface ApiServerWithAgent extends Pick<ApiServer, "access" | "client" | "close"> {
  /** The path of a file in any of the document's mounts. */
  file(name: string): string;
  apply(inventory: string, objects: readonly KubeObject[]): Promise<void>;
  /** Publishes the issuers as the provider does, and returns the agent's report after its next step. */
  step(...issuers: readonly Issuer[]): Promise<{ issuers: string[]; problems: string[] }>;
}

export async function startApiServerWithAgent(document: ApiServerDocument | undefined): Promise<ApiServerWithAgent> {
  const folder = mkdtempSync(join(tmpdir(), "access-"));
  const file = (name: string): string => join(folder, name);
  const here = (text: string): string => Object.keys(document?.mounts ?? {}).reduce((done, path) => done.replaceAll(path, folder), text);
  for (const [name, text] of Object.entries(document?.files ?? {})) writeFileSync(file(name), here(text));
  const flags = Object.entries(document?.flags ?? {}).map(([name, [value]]) => here(`--${name}=${value}`));
  const { access, client, close } = await startApiServer(flags);
  const apply: ApiServerWithAgent["apply"] = async (inventory, objects) =>
    expect(await applySet(client, { inventory, objects }, {})).toMatchObject({ ok: true });

  const { client_ca_cert: caCert, client_ca_key: caKey, ca_bundle, endpoint } = access;
  const own = await issueClient({ caCert, caKey, commonName: "agent", organizations: [agentGroup], minutes: 60 });
  writeFileSync(file("agent.pem"), own.cert + own.key);
  writeFileSync(file("ca.crt"), ca_bundle);
  await apply("rbac", rbacObjects()).catch((cause) => close().then(() => Promise.reject(cause)));
  const agent = spawn("python3", ["-B", join(import.meta.dirname, "authentication-agent.py"), folder, new URL(endpoint).port]);
  agent.stderr.pipe(process.stderr);
  const reports = createInterface({ input: agent.stdout })[Symbol.asyncIterator]();

  return {
    access,
    client,
    file,
    apply,
    async step(...issuers) {
      await apply("oidc", oidcObjects(issuers));
      agent.stdin.write("\n");
      return JSON.parse((await reports.next()).value);
    },
    async close() {
      agent.kill();
      await close();
      rmSync(folder, { recursive: true, force: true });
    },
  };
}
