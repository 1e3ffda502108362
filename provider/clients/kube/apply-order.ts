// The order in which objects are applied, and the wait between CRDs and their custom resources.
import type { KubeClient } from "./client.js";
import { servedKey } from "./discovery.js";
import { specAs, statusAs } from "./kinds.js";
import { groupOf, isCrd, type KubeObject, keyOf } from "./object.js";
import { type Outcome, ok } from "./outcome.js";
import { done, notYet, type PollOptions, poll } from "./poll.js";

/** Webhooks and aggregated APIs come last: until their pods run, they reject requests for the objects before them. */
function phaseOf(object: KubeObject): number {
  if (object.apiVersion === "v1" && object.kind === "Namespace") return 0;
  if (isCrd(object)) return 1;
  return ["admissionregistration.k8s.io", "apiregistration.k8s.io"].includes(groupOf(object.apiVersion)) ? 3 : 2;
}

/** Namespaces, CRDs, the rest, then webhooks. The order within each phase is kept. */
export const inApplyOrder = (objects: readonly KubeObject[]): readonly KubeObject[] => objects.toSorted((a, b) => phaseOf(a) - phaseOf(b));

/** Waits until each CRD is Established and discovery lists its kind. */
export async function awaitEstablished(
  client: KubeClient,
  crds: readonly KubeObject[],
  wait: Omit<PollOptions, "what">,
): Promise<Outcome<void>> {
  const call = { signal: wait.signal };
  for (const crd of crds) {
    const { group, names, versions = [] } = specAs("CustomResourceDefinition", crd);
    const apiVersion = `${group}/${versions.findLast((version) => version.served)?.name}`;
    const look = async () => {
      const live = await client.get(keyOf(crd), call);
      if (!live.ok) return live;
      const { conditions } = statusAs("CustomResourceDefinition", live.value);
      if (!conditions?.some(({ type, status }) => type === "Established" && status === "True"))
        return ok(notYet(conditions?.find(({ status }) => status === "False")?.message ?? "it is not Established"));
      if (!versions.some((version) => version.served)) return ok(done(undefined));
      const served = await servedKey(client, { apiVersion, kind: names?.kind ?? "", name: "" }, call);
      if (!served.ok) return served;
      return ok(served.value?.apiVersion === apiVersion ? done(undefined) : notYet("discovery does not list it"));
    };
    const waited = await poll(look, { everyMs: 100, ...wait, what: `waiting for CustomResourceDefinition ${crd.metadata.name}` });
    if (!waited.ok) return waited;
  }
  return ok(undefined);
}
