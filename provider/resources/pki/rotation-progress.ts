// The nodes' progress in a CA rotation at the last refresh. It is kept in the private state of honest_pki, so that a plan without
// a refresh can use it too.

import { describeFailure } from "../../clients/kube/outcome.js";
import type { Rotation } from "../../clients/pki/rotation.js";
import type { Facts } from "../../cluster/lifecycle/rollout/facts.js";
import { oldDocuments, trustLag } from "../../cluster/lifecycle/rollout/trust.js";
import type { Context, Private } from "../../terraform/framework/resource.js";
import { clusterFacts } from "../shared/session.js";
import type { PkiValues } from "./schema.js";
import { clusterAccess } from "./schema.js";

export interface TrustSeen {
  /** Why the cluster could not be read; null if the API server responded. */
  readonly unreachable: string | null;
  /** The rotation state that was checked. */
  readonly rotation: Rotation;
  /** One message for each node that has not reported reaching that state. */
  readonly behind: readonly string[];
  /** Nodes whose boot document contains the old CAs. */
  readonly oldDocuments: readonly string[];
}

export const trustSeen = (held: Private): TrustSeen | null => (held.trust as TrustSeen | undefined) ?? null;

/** What blocks the next step; empty if every node has reported reaching this state. */
export function behindIn(seen: TrustSeen | null, { number, state }: Rotation): readonly string[] {
  if (seen === null || seen.rotation.number !== number || seen.rotation.state !== state)
    return ["The cluster has not been read since the last step (plan with refresh, and set endpoint on honest_pki)"];
  return seen.unreachable === null ? seen.behind : [`The progress of the nodes is unknown: ${seen.unreachable}`];
}

/** Reads the cluster only during a rotation, and shares the result with the other resources in this process. */
export async function readTrust(state: PkiValues, rotation: Rotation | null, context: Context): Promise<Private> {
  if (rotation === null || rotation.state === "retire") return {};
  const access = clusterAccess(state);
  if (access === null) return {};
  const facts = await clusterFacts(context, access);
  const trust: TrustSeen = facts.ok
    ? { unreachable: null, rotation, behind: behindOf(facts.value, rotation), oldDocuments: oldDocuments(facts.value.nodes) }
    : { unreachable: describeFailure(facts.failure), rotation, behind: [], oldDocuments: [] };
  return { trust };
}

function behindOf(facts: Facts, rotation: Rotation): readonly string[] {
  if (!facts.complete) return ["The cluster is not ready yet"];
  return trustLag(facts.nodes, rotation);
}
