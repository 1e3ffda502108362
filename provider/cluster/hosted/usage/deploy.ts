// The Deployment of a shard's meter. Like the manager, it is upstream's Node.js image with one file from a ConfigMap.

import { componentImages } from "../../../../constructs/spec/component-images.js";
import { shardNamespace } from "../../../../constructs/spec/hosted-names.js";
import type { CallOptions, KubeClient } from "../../../clients/kube/client.js";
import { specAs } from "../../../clients/kube/kinds.js";
import type { Manifest, PodSpec, PolicyRule } from "../../../clients/kube/manifest-types.js";
import { keyOf, type ObjectKey, prefix } from "../../../clients/kube/object.js";
import { type Outcome, ok } from "../../../clients/kube/outcome.js";
import { done, notYet, poll } from "../../../clients/kube/poll.js";
import { digest } from "../../components/kube-proxy.js";
import { nodeCommand, unprivileged } from "../../components/manager.js";
import { rbac, rbacGroup } from "../../components/parts.js";
import { type OperationOptions, waitOptions } from "../../lifecycle/membership/operation.js";
import { moveConfigMap } from "../move/request.js";
import type { UsageTarget } from "./read.js";
import { usageLabel, usageNamespace } from "./records.js";

const name = "meter";
const labels = { "app.kubernetes.io/name": name };
const revisionAnnotation = `${prefix}config`;

export const meterKey = (shard: string): ObjectKey => ({
  apiVersion: "apps/v1",
  kind: "Deployment",
  namespace: shardNamespace(shard),
  name,
});

const recordsNamespace = (shard: string): Manifest => ({
  apiVersion: "v1",
  kind: "Namespace",
  metadata: { name: usageNamespace(shard) },
});

function permissions(shard: string): readonly Manifest[] {
  const rule = (resources: readonly string[], verbs: readonly string[]): PolicyRule => ({ apiGroups: [""], resources, verbs });
  const bound = (namespace: string | undefined, rules: readonly PolicyRule[]): readonly Manifest[] => {
    const kind = namespace ? "Role" : "ClusterRole";
    const metadata = namespace ? { name, namespace } : { name: `${shardNamespace(shard)}-${name}` };
    const subjects = [{ kind: "ServiceAccount", name, namespace: shardNamespace(shard) }];
    return [
      { apiVersion: rbac, kind, metadata, rules },
      { apiVersion: rbac, kind: `${kind}Binding`, metadata, roleRef: { apiGroup: rbacGroup, kind, name: metadata.name }, subjects },
    ];
  };
  return [
    ...bound(shardNamespace(shard), [rule(["configmaps"], ["list"])]),
    ...bound(usageNamespace(shard), [rule(["configmaps"], ["get", "list", "create", "update", "patch", "delete"])]),
    ...bound(undefined, [
      rule(["pods", "persistentvolumeclaims", "nodes"], ["list"]),
      rule(["nodes/stats"], ["get"]),
      { ...rule(["configmaps"], ["get"]), resourceNames: [moveConfigMap] },
    ]),
  ];
}

const podSpec = (shard: string): PodSpec => ({
  serviceAccountName: name,
  securityContext: { runAsNonRoot: true, runAsUser: 65_532, fsGroup: 65_532 },
  tolerations: [
    { key: "node-role.kubernetes.io/control-plane", operator: "Exists" },
    ...["not-ready", "unreachable"].map((state) => ({
      key: `node.kubernetes.io/${state}`,
      operator: "Exists",
      effect: "NoExecute",
      tolerationSeconds: 30,
    })),
  ],
  containers: [
    {
      name,
      image: componentImages.node,
      imagePullPolicy: "IfNotPresent",
      command: [...nodeCommand, "/meter/meter.cjs"],
      args: [
        shard,
        "https://$(KUBERNETES_SERVICE_HOST):$(KUBERNETES_SERVICE_PORT)",
        "/target/target.json",
        "/var/run/secrets/kubernetes.io/serviceaccount",
      ],
      securityContext: unprivileged,
      terminationMessagePolicy: "FallbackToLogsOnError",
      resources: { requests: { cpu: "10m", memory: "64Mi" } },
      volumeMounts: [
        { name: "meter", mountPath: "/meter", readOnly: true },
        { name: "target", mountPath: "/target", readOnly: true },
      ],
    },
  ],
  volumes: [
    { name: "meter", configMap: { name } },
    { name: "target", secret: { secretName: name, defaultMode: 0o440 } },
  ],
});

/** In the order of their creation. The shard's namespace must exist. `program` is the text of meter.cjs. */
export function meterObjects(shard: string, program: string, target: UsageTarget | null): readonly Manifest[] {
  const metadata = { name, namespace: shardNamespace(shard), labels };
  const data = { "meter.cjs": program };
  const annotations = { [revisionAnnotation]: digest(data) };
  return [
    recordsNamespace(shard),
    { apiVersion: "v1", kind: "ServiceAccount", metadata },
    ...permissions(shard),
    { apiVersion: "v1", kind: "ConfigMap", metadata, data },
    { apiVersion: "v1", kind: "Secret", metadata, data: { "target.json": Buffer.from(JSON.stringify(target)).toString("base64") } },
    {
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata: { ...metadata, annotations },
      spec: {
        replicas: 1,
        selector: { matchLabels: labels },
        // The old meter writes its records before the new one reads them, so an update leaves no gap.
        strategy: { type: "Recreate" },
        template: { metadata: { labels, annotations }, spec: podSpec(shard) },
      },
    },
  ];
}

/** Whether the meter is deployed with this program, and not scaled down. */
export async function isMeterCurrent(client: KubeClient, shard: string, program: string, call: CallOptions): Promise<Outcome<boolean>> {
  const found = await client.get(meterKey(shard), call);
  if (!found.ok) return found;
  const current = found.value?.metadata.annotations?.[revisionAnnotation] === digest({ "meter.cjs": program });
  return ok(current && specAs("Deployment", found.value).replicas === 1);
}

/** Lets the meter write its last records, then removes it. Their namespace stays if it has any. */
export async function removeMeter(client: KubeClient, shard: string, options: OperationOptions): Promise<Outcome<void>> {
  const call = { signal: options.signal, metadataOnly: true };
  const stopped = await client.delete(meterKey(shard), call);
  if (!stopped.ok) return stopped;
  const gone = async () => {
    const pods = await client.list("v1", "Pod", { ...call, namespace: shardNamespace(shard) });
    return pods.ok ? ok(pods.value.length === 0 ? done(undefined) : notYet("its pod is terminating")) : pods;
  };
  // A pod on a lost node never goes, and has nothing to write.
  const waited = await poll(gone, waitOptions(options, "stopping the meter", 40_000));
  if (!waited.ok && waited.failure.kind !== "timeout") return waited;
  const records = await client.list("v1", "ConfigMap", { ...call, namespace: usageNamespace(shard), labelSelector: usageLabel });
  if (!records.ok) return records;
  for (const object of [...permissions(shard), ...(records.value.length === 0 ? [recordsNamespace(shard)] : [])]) {
    const deleted = await client.delete(keyOf(object), call);
    if (!deleted.ok) return deleted;
  }
  return ok(undefined);
}
