// Delivers boot stages that do not fit into user-data, while an operation waits for machines. The same request covers both cases:
// an API server stores the ConfigMap for machines to read, and before bootstrap a waiting control plane node receives it directly.

import type { Clock } from "../../../base/clock.js";
import type { KubeClient } from "../../../clients/kube/client.js";
import type { Manifest } from "../../../clients/kube/manifest-types.js";
import { type Outcome, ok } from "../../../clients/kube/outcome.js";
import type { BootStage } from "../boot/stage.js";

const retryMs = 500;
/** Send again even after a success, because a restore discards the stored copy. */
const resendMs = 10_000;
const namespace = "kube-public";
const rbac = "rbac.authorization.k8s.io";

/** Includes its own RBAC objects, because the machine must read it before the core components are installed. */
function objectsOf({ sha256, packed }: BootStage): readonly Manifest[] {
  const name = `honest-paas-boot-${sha256.slice(0, 12)}`;
  const metadata = { name, namespace, labels: { "app.kubernetes.io/managed-by": "honest-paas" } };
  const rules = [{ apiGroups: [""], resources: ["configmaps"], resourceNames: [name], verbs: ["get"] }];
  const subjects = ["honest-paas:agents", "system:bootstrappers"].map((group) => ({ apiGroup: rbac, kind: "Group", name: group }));
  return [
    { apiVersion: "v1", kind: "ConfigMap", metadata, binaryData: { "program.gz": packed } },
    { apiVersion: `${rbac}/v1`, kind: "Role", metadata, rules },
    { apiVersion: `${rbac}/v1`, kind: "RoleBinding", metadata, roleRef: { apiGroup: rbac, kind: "Role", name }, subjects },
  ];
}

export async function storeBootStage(client: KubeClient, stage: BootStage, signal: AbortSignal): Promise<Outcome<void>> {
  for (const object of objectsOf(stage)) {
    const applied = await client.apply(object, { signal, timeoutMs: 10_000 });
    if (!applied.ok) return applied;
  }
  return ok(undefined);
}

/** Failures are not reported: `work` waits for the same API and names any machine that does not join. */
export async function whileDelivering<T>(
  client: KubeClient,
  stages: readonly BootStage[],
  clock: Clock,
  work: () => Promise<T>,
): Promise<T> {
  const over = new AbortController();
  const loops = stages.map(async (stage) => {
    while (!over.signal.aborted) {
      const begun = clock.now();
      const { ok: stored } = await storeBootStage(client, stage, over.signal);
      // Back off while the API server is slow to respond.
      await clock.sleep(stored ? resendMs : Math.min(Math.max(retryMs, 2 * (clock.now() - begun)), resendMs), over.signal);
    }
  });
  try {
    return await work();
  } finally {
    over.abort();
    await Promise.all(loops);
  }
}
