// What the addon tests do to a bare API server: configure addons for it, look at its objects, and act as its Job controller.
import { setTimeout as pause } from "node:timers/promises";
import { literal } from "../../../constructs/iaas/terraform-text.js";
import { providerIdentity } from "../../../provider/clients/kube/access.js";
import type { KubeObject } from "../../../provider/clients/kube/object.js";
import type { Outcome } from "../../../provider/clients/kube/outcome.js";
import { createTransport } from "../../../provider/clients/kube/transport.js";
import { issueClient } from "../../../provider/clients/pki/issue.js";
import type { ApiServer } from "../programs/api-server.js";

export type Addons = Readonly<Record<string, Readonly<Record<string, unknown>>>>;

export function must<T>(outcome: Outcome<T>): T {
  if (!outcome.ok) throw new Error(outcome.failure.message);
  return outcome.value;
}

/** The arguments that point a honest_addon at the server. */
export const clusterArguments = ({ access }: Pick<ApiServer, "access">) => ({
  cluster_name: "test",
  kubernetes_version: "1.36.3",
  access: { ...access },
});

/** A main.tf.json with one honest_addon for each entry. */
export function configurationOf(api: Pick<ApiServer, "access">, addons: Addons): object {
  const resources = Object.entries(addons).map(([name, args]) => [name, { ...clusterArguments(api), addon_name: name, ...args }]);
  const escaped = JSON.parse(JSON.stringify(Object.fromEntries(resources)), (_, value) =>
    typeof value === "string" ? literal(value) : value,
  );
  return {
    terraform: { required_providers: { honest: { source: "honest-paas/honest" } } },
    ...(resources.length > 0 ? { resource: { honest_addon: escaped } } : {}),
  };
}

export const manifestOf = (...objects: readonly object[]): string => objects.map((object) => JSON.stringify(object)).join("\n---\n");

export const configMapOf = (name: string, data: object, metadata: object = {}) => ({
  apiVersion: "v1",
  kind: "ConfigMap",
  metadata: { name, ...metadata },
  data,
});

export const deploymentOf = (name: string, spec: object = {}) => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  metadata: { name },
  spec: {
    replicas: 1,
    selector: { matchLabels: { app: name } },
    template: {
      metadata: { labels: { app: name } },
      spec: { containers: [{ name, image: "example.org/app:1", ports: [{ containerPort: 80 }] }] },
    },
    ...spec,
  },
});

const versions: Readonly<Record<string, string>> = {
  Deployment: "apps/v1",
  StatefulSet: "apps/v1",
  Job: "batch/v1",
  Gadget: "example.org/v1",
};

/** `path`: "NAMESPACE/NAME". */
export function keyAt(kind: string, path: string) {
  const [namespace = "", name = ""] = path.split("/");
  return { apiVersion: versions[kind] ?? "v1", kind, namespace, name };
}

export const objectAt = async ({ client }: ApiServer, kind: string, path: string): Promise<KubeObject | undefined> =>
  must(await client.get(keyAt(kind, path)));

export async function setStatus({ access }: ApiServer, path: string, status: object): Promise<void> {
  const transport = createTransport({ access, issue: issueClient, identity: providerIdentity });
  const request = { path: `${path}/status`, body: JSON.stringify({ status }), contentType: "application/merge-patch+json" };
  const answer = must(await transport.send({ ...request, method: "PATCH", signal: new AbortController().signal }));
  await transport.close();
  if (answer.status !== 200) throw new Error(answer.text);
}

export interface JobController {
  /** The names of the Jobs that it has seen start. */
  readonly started: string[];
  /** By name. A Job that is not listed completes. */
  readonly outcomes: Map<string, "fails" | "hangs">;
  stop(): Promise<void>;
}

export function jobController(api: ApiServer, namespace: string): JobController {
  const started = [] as string[];
  const outcomes = new Map<string, "fails" | "hangs">();
  const seen = new Set<string | undefined>();
  let running = true;
  const loop = async (): Promise<void> => {
    for (; running; await pause(100)) {
      for (const { metadata, status } of must(await api.client.list("batch/v1", "Job", { namespace }))) {
        if (!seen.has(metadata.uid)) started.push(metadata.name);
        seen.add(metadata.uid);
        const outcome = outcomes.get(metadata.name);
        if (outcome === "hangs" || (status as { startTime?: string }).startTime) continue;
        const time = metadata.creationTimestamp;
        const types = outcome ? ["FailureTarget", "Failed"] : ["SuccessCriteriaMet", "Complete"];
        const end = {
          startTime: time,
          conditions: types.map((type) => ({ type, status: "True" })),
          ...(outcome ? {} : { completionTime: time }),
        };
        await setStatus(api, `/apis/batch/v1/namespaces/${namespace}/jobs/${metadata.name}`, end);
      }
    }
  };
  const done = loop();
  const stop = (): Promise<void> => {
    running = false;
    return done;
  };
  return { started, outcomes, stop };
}
