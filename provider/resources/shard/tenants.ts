// Refuses to destroy a shard or a management cluster that hosts control planes.
import { list } from "../../cluster/rollout/name-list.js";
import { listClaims } from "../../cluster/shard/slots.js";
import type { Access } from "../../kube/access.js";
import { type Outcome, ok } from "../../kube/outcome.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { Context } from "../../terraform/framework/resource.js";
import type { ObjectValue } from "../../terraform/framework/value.js";
import { accessFrom } from "../shared/access.js";
import { clusterClient } from "../shared/session.js";

/** Names of the clusters whose slots this plan deletes. Terraform plans that before the destroy of what they depend on. */
export const leavingTenants = (context: Context): Set<string> => context.once("shard/leaving", () => new Set<string>());

/** Names of the shards that this plan creates or changes, so that their stored settings are about to be outdated. */
export const changingShards = (context: Context): Set<string> => context.once("shard/changing", () => new Set<string>());

export interface Host {
  readonly access: Access;
  /** null: all shards of the management cluster. */
  readonly shard: string | null;
  /** "Shard eu-1", "Cluster management" */
  readonly subject: string;
}

/** A cluster as the host of all its shards, from its honest_barrier. */
export const managementOf = (barrier: ObjectValue): Host => ({
  access: accessFrom(barrier),
  shard: null,
  subject: `Cluster ${barrier.cluster}`,
});

/** The refusal, if it has tenants. A plan does not count those that it deletes too. */
export async function tenantsRefusal(
  { access, shard, subject }: Host,
  phase: "plan" | "apply",
  context: Context,
): Promise<Outcome<readonly Diagnostic[]>> {
  const claims = await listClaims(clusterClient(context, access), shard, { signal: context.signal, timeoutMs: 5_000 });
  if (!claims.ok) return claims;
  const names = claims.value.map(({ cluster }) => cluster).filter((name) => phase === "apply" || !leavingTenants(context).has(name));
  if (names.length === 0) return ok([]);
  return ok([
    error(
      "shard-has-tenants",
      `${subject} still hosts control planes`,
      `The control planes of ${list([...new Set(names)])} run in it and would be lost, so it was not deleted. Destroy these clusters or migrate them first. ` +
        "If the Terraform state of one is lost, delete its namespace and its claim, which this lists: kubectl get configmaps -A -l honest-paas.dev/slot --show-labels",
    ),
  ]);
}

/** For a plan, which must not depend on the API being reachable. The delete checks again. */
export async function plannedTenantsRefusal(host: Host, context: Context): Promise<readonly Diagnostic[]> {
  const found = await tenantsRefusal(host, "plan", context);
  return found.ok ? found.value : [];
}
