// The Cluster API provider in tests: its commands in this process, and a workload cluster for a service whose Terraform is a fake.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Json } from "../../../provider/base/json.js";
import { capiCommands } from "../../../provider/cli/capi.js";
import { main } from "../../../provider/cli/main.js";
import type { KubeClient } from "../../../provider/clients/kube/client.js";
import { parseManifest } from "../../../provider/clients/kube/manifest.js";
import { isCrd, type KubeObject, keyOf, node, type ObjectKey } from "../../../provider/clients/kube/object.js";
import { describeFailure, type Outcome } from "../../../provider/clients/kube/outcome.js";
import { apiVersionOf, coreApi, kinds, nodeGroupLabel } from "../../../provider/service/capi/objects.js";
import { objectAt } from "../../../provider/service/core/model.js";
import type { AccessKey } from "../../../provider/service/tenancy/keys.js";
import { type ApiServer, startApiServer } from "../programs/api-server.js";
import { until } from "../service/client.js";
import type { Lab } from "../service/lab.js";

export function succeeded<T>(outcome: Outcome<T>): T {
  if (!outcome.ok) throw new Error(describeFailure(outcome.failure));
  return outcome.value;
}

/** Waits until each CRD is established. */
export async function applyAll(client: KubeClient, objects: readonly KubeObject[], namespace?: string): Promise<void> {
  for (const object of objects) {
    const placed = { ...object, metadata: { ...(namespace ? { namespace } : {}), ...object.metadata } };
    succeeded(await client.apply(placed, { fieldManager: "user", strict: true, timeoutMs: 120_000 }));
  }
  for (const crd of objects.filter(isCrd))
    await until(
      `${crd.metadata.name} is established`,
      async () => conditionOf(succeeded(await client.get(keyOf(crd))), "Established")?.status === "True",
    );
}

export const conditionOf = (object: KubeObject | undefined, type: string): Json | undefined =>
  (objectAt(object ?? {}, "status").conditions as Json[] | undefined)?.find((one) => one.type === type);

const apiVersions: Readonly<Record<string, string>> = Object.fromEntries(Object.values(kinds).map((one) => [one.kind, apiVersionOf(one)]));

/** An object of Cluster API or of the provider in the namespace "default". */
export const capiKey = (kind: string, name: string): ObjectKey => ({
  apiVersion: apiVersions[kind] ?? coreApi,
  kind,
  name,
  namespace: "default",
});

/** `honest-paas capi ARGS`. It ends by itself or by `stop`. */
export function capi(args: readonly string[], env: Readonly<Record<string, string>> = {}) {
  const ending = new AbortController();
  const text = { out: [] as string[], log: [] as string[] };
  const out = (chunk: string) => void text.out.push(chunk);
  const say = (line: string) => void text.log.push(line);
  const code = main(capiCommands, ["capi", ...args], { out, say, env, cwd: "/", signal: ending.signal, terminal: false }, "0.0.0");
  return {
    text,
    async objects(): Promise<readonly KubeObject[]> {
      if ((await code) !== 0) throw new Error(text.log.join("\n"));
      return parseManifest(text.out.join(""));
    },
    async stop(): Promise<void> {
      ending.abort();
      await code;
    },
  };
}

/** Installs the provider, stores the key in the Secret honest-paas, and runs the controller with only its ServiceAccount's rights. */
export async function startProvider({ client, access, folder }: ApiServer, endpoint: string, key: AccessKey) {
  await applyAll(client, await capi(["manifests", "--image", "registry.invalid/honest-paas", "--endpoint", endpoint]).objects());
  const stringData = { AWS_ACCESS_KEY_ID: key.id, AWS_SECRET_ACCESS_KEY: `${key.secret}\n` };
  await applyAll(client, [{ apiVersion: "v1", kind: "Secret", metadata: { name: "honest-paas" }, stringData }], "default");
  const account = { apiVersion: "v1", kind: "ServiceAccount", name: "honest-paas-capi", namespace: "honest-paas-capi" };
  const issued = succeeded(await client.post(account, "token", { apiVersion: "authentication.k8s.io/v1", kind: "TokenRequest", spec: {} }));
  const kubeconfig = {
    "current-context": "c",
    contexts: [{ name: "c", context: { cluster: "c", user: "c" } }],
    clusters: [{ name: "c", cluster: { server: access.endpoint, "certificate-authority-data": btoa(access.ca_bundle) } }],
    users: [{ name: "c", user: { token: objectAt(issued as Json, "status").token } }],
  };
  writeFileSync(join(folder, "provider"), JSON.stringify(kubeconfig), { mode: 0o600 });
  return capi(["--kubeconfig", join(folder, "provider"), "--endpoint", endpoint, "--interval", "2s"]);
}

/** An API server that asks the service about tokens, and that the fake Terraform gives out as the cluster. Hold the cluster's create meanwhile. */
export async function startWorkload(lab: Pick<Lab, "db" | "root">, name: string): Promise<ApiServer> {
  const named = lab.db.selectFrom("resources").select("config").where("kind", "=", "cluster").where("name", "=", name);
  const { config } = await until("the service has the cluster", () => named.executeTakeFirst());
  const { url, ca } = objectAt(objectAt(config.spec, "access_config"), "token_webhook");
  // The URL names the gateway of a Docker network, which the fake does not create. The lab also listens on loopback.
  const server = Object.assign(new URL(String(url)), { hostname: "127.0.0.1" }).href;
  const webhook = {
    "current-context": "w",
    contexts: [{ name: "w", context: { cluster: "w", user: "w" } }],
    users: [{ name: "w", user: {} }],
    clusters: [{ name: "w", cluster: { server, "certificate-authority-data": btoa(String(ca)) } }],
  };
  const file = join(lab.root, "webhook.json");
  writeFileSync(file, JSON.stringify({ apiVersion: "v1", kind: "Config", ...webhook }));
  const workload = await startApiServer([
    `--authentication-token-webhook-config-file=${file}`,
    "--authentication-token-webhook-version=v1",
  ]);
  const apiGroup = "rbac.authorization.k8s.io";
  const binding = {
    roleRef: { apiGroup, kind: "ClusterRole", name: "cluster-admin" },
    subjects: [{ apiGroup, kind: "Group", name: "honest-service:cluster-admin" }],
  };
  await applyAll(workload.client, [
    { apiVersion: `${apiGroup}/v1`, kind: "ClusterRoleBinding", metadata: { name: "service" }, ...binding },
  ]);
  const outputs = { endpoint: workload.access.endpoint, certificate_authority: { data: btoa(workload.access.ca_bundle) } };
  writeFileSync(join(lab.root, "control/outputs.json"), JSON.stringify(outputs));
  return workload;
}

/** Registers a Ready Node of this node group, as a new machine would. */
export async function addNode({ client }: ApiServer, group: string, name: string): Promise<void> {
  const metadata = { name, labels: { [nodeGroupLabel]: group } };
  succeeded(await client.create({ apiVersion: "v1", kind: "Node", metadata, spec: { providerID: `honest://${name}` } }));
  succeeded(await client.patch(node(name), { status: { conditions: [{ type: "Ready", status: "True" }] } }, { subresource: "status" }));
}
