// Refuses to destroy a shard or a management cluster that hosts control planes.

import type { Access } from "../../clients/kube/access.js";
import { describeFailure, type Failure } from "../../clients/kube/outcome.js";
import { listClaims } from "../../cluster/hosted/shard/slots.js";
import { record } from "../../cluster/lifecycle/facts/node-status.js";
import { list } from "../../cluster/lifecycle/rollout/name-list.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { Context, Private } from "../../terraform/framework/resource.js";
import type { Value } from "../../terraform/framework/value.js";
import type { AccessValue } from "../shared/access.js";
import { accessFrom } from "../shared/access.js";
import { capital } from "../shared/messages.js";
import { isLost, lostVariable } from "../shared/overrides.js";
import { clusterClient } from "../shared/session.js";

/** Names of the clusters whose slots this plan deletes. Terraform plans that before the destroy of what they depend on. */
export const leavingTenants = (context: Context): Set<string> => context.once("shard/leaving", () => new Set<string>());

/** Names of the shards that this plan creates or changes, so that their stored settings are about to be outdated. */
export const changingShards = (context: Context): Set<string> => context.once("shard/changing", () => new Set<string>());

export interface Host {
  readonly access: Access;
  /** null: all shards of the management cluster. */
  readonly shard: string | null;
  /** Its shards according to the Terraform state. */
  readonly knownShards: readonly string[];
  /** "Shard eu-1", "Cluster management" */
  readonly subject: string;
}

/** The private state in which honest_barrier keeps its cluster's shards, for a destroy that cannot reach the API. */
export function seenShards(from: unknown): Private {
  const { shards } = record(from);
  return Array.isArray(shards) ? { shards } : {};
}

/** A cluster as the host of all its shards, from its honest_barrier and that resource's private state. */
export const managementOf = (barrier: { readonly cluster: Value; readonly access: AccessValue }, seen: unknown): Host => ({
  access: accessFrom(barrier),
  shard: null,
  knownShards: (seenShards(seen).shards ?? []) as readonly string[],
  subject: `Cluster ${barrier.cluster}`,
});

const unknownTenantsError = ({ access, knownShards, subject }: Host, failure: Failure): Diagnostic =>
  error(
    "shard-tenants-unknown",
    `${subject} may still host control planes`,
    `${capital(describeFailure(failure))}. Hosted control planes keep serving without that API, so it was not deleted. Run this again when ${access.endpoint} answers. ` +
      `If the management cluster is lost for good, set ${lostVariable}=${knownShards.join(",")} for one run.`,
  );

/** The refusal, if it has tenants or may have some. A plan does not count those that it deletes too. */
export async function tenantsRefusal(host: Host, phase: "plan" | "apply", context: Context): Promise<readonly Diagnostic[]> {
  const { access, shard, knownShards, subject } = host;
  const claims = await listClaims(clusterClient(context, access), shard, { signal: context.signal, timeoutMs: 5_000 });
  // A broken cluster without shards must stay easy to destroy.
  if (!claims.ok) return knownShards.every((name) => isLost(name)) ? [] : [unknownTenantsError(host, claims.failure)];
  const names = claims.value.map(({ cluster }) => cluster).filter((name) => phase === "apply" || !leavingTenants(context).has(name));
  if (names.length === 0) return [];
  return [
    error(
      "shard-has-tenants",
      `${subject} still hosts control planes`,
      `The control planes of ${list([...new Set(names)])} run in it and would be lost, so it was not deleted. Destroy these clusters or migrate them first. ` +
        "If the Terraform state of one is lost, delete its namespace and its claim, which this lists: kubectl get configmaps -A -l honest-paas.dev/slot --show-labels",
    ),
  ];
}
