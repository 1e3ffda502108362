// Cluster API's real core manager as a process, with the CRDs and webhooks of its Go module.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseAllDocuments } from "yaml";
import type { KubeObject } from "../../../provider/clients/kube/object.js";
import type { GoBuild } from "../../../provider/clients/mirror/artefact.js";
import { runProgram } from "../../../provider/clients/mirror/program.js";
import { issueCertificate } from "../../../provider/clients/pki/certificate.js";
import { freePort } from "../harness/free-port.js";
import type { ApiServer } from "../programs/api-server.js";
import { builtProgram } from "../programs/built-module.js";
import { until } from "../service/client.js";
import { applyAll } from "./provider.js";

const clusterApi: GoBuild = {
  module: "sigs.k8s.io/cluster-api",
  version: "v1.14.2",
  packages: [{ path: "core", name: "capi-manager" }],
  alignedWith: "v1.36.3",
  // its go.mod names this module by a local folder
  replace: { "sigs.k8s.io/cluster-api/api": "v1.14.2" },
};

const objectsIn = (file: string): KubeObject[] => parseAllDocuments(readFileSync(file, "utf8")).map((document) => document.toJS());

export async function startCoreManager({ client, folder, kubeconfig }: ApiServer) {
  const { missing, path } = await builtProgram(clusterApi, console.log);
  if (missing) throw new Error(missing);
  const listed = await runProgram("go", ["mod", "download", "-json", `${clusterApi.module}@${clusterApi.version}`], { cwd: folder });
  const config = join(JSON.parse(listed).Dir, "core/config");
  const validity = { notBefore: new Date(Date.now() - 3_600_000), notAfter: new Date(Date.now() + 86_400_000) };
  const issuer = issueCertificate({ subject: { commonName: "webhook CA" }, ...validity });
  const { cert, key } = issueCertificate({ subject: { commonName: "webhook" }, issuer, serverName: "127.0.0.1", ...validity });
  writeFileSync(join(folder, "tls.crt"), cert);
  writeFileSync(join(folder, "tls.key"), key, { mode: 0o600 });
  const port = await freePort();
  const health = `127.0.0.1:${await freePort()}`;
  const at = (route: string) => ({ url: `https://127.0.0.1:${port}${route}`, caBundle: btoa(issuer.cert) });

  const conversion = { strategy: "Webhook", webhook: { conversionReviewVersions: ["v1"], clientConfig: at("/convert") } };
  const definitions = readdirSync(join(config, "crd/bases")).flatMap((name) => objectsIn(join(config, "crd/bases", name)));
  await applyAll(
    client,
    definitions.map((crd) => ({ ...crd, spec: { ...(crd.spec as object), conversion } })),
  );
  const child = spawn(
    path,
    [
      ...[`--kubeconfig=${kubeconfig}`, `--webhook-port=${port}`, `--webhook-cert-dir=${folder}`],
      ...[`--health-addr=${health}`, "--diagnostics-address=0"],
    ],
    { stdio: ["ignore", "ignore", "pipe"] },
  );
  let log = "";
  child.stderr.on("data", (chunk: Buffer) => (log = (log + chunk).slice(-20_000)));
  const closed = once(child, "close");
  const stop = async (): Promise<void> => void (child.kill("SIGKILL") && (await closed));
  try {
    await until("the manager is ready", async () => {
      if (child.exitCode !== null) throw new Error(log);
      return (await fetch(`http://${health}/readyz`).catch(() => undefined))?.ok;
    });
    type Hook = { readonly clientConfig: { readonly service: { readonly path: string } } };
    const hooks = objectsIn(join(config, "webhook/manifests.yaml")).map((one) => ({
      ...one,
      webhooks: (one.webhooks as Hook[]).map((hook) => ({ ...hook, clientConfig: at(hook.clientConfig.service.path) })),
    }));
    await applyAll(client, hooks);
  } catch (cause) {
    await stop();
    throw cause;
  }
  return { log: () => log, stop };
}
