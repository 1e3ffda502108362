// honest_barrier: installs the core components, waits until the cluster is ready, and tears it down on destroy.

import { isSupported } from "../../../constructs/spec/version.js";
import { defineResource } from "../../terraform/framework/define.js";
import type { DeleteRequest, ReadRequest, Resource, StateResponse } from "../../terraform/framework/resource.js";
import { known } from "../../terraform/framework/value.js";
import { managementOf, seenShards, tenantsRefusal } from "../shard/tenants.js";
import { unreachableWarning } from "../shared/messages.js";
import { clusterClient, clusterFacts, clusterRunState } from "../shared/session.js";
import { backupProblems } from "./backup.js";
import { certificatePolicy, certificateProblems, certificateWarnings } from "./certificates.js";
import { clockWarnings } from "./clock-skew.js";
import { tearDown } from "./destroy.js";
import { healthWarnings } from "./health.js";
import { controlPlaneOf, install } from "./install.js";
import { integrationOf } from "./integration.js";
import { oldProviderIdWarnings } from "./integration-checks.js";
import { protectedError, unknownVersion } from "./messages.js";
import { seenMove } from "./move.js";
import { systemParts } from "./parts/registry.js";
import { planBarrier } from "./plan.js";
import type { Barrier } from "./schema.js";
import { barrierInput, barrierSchema } from "./schema.js";
import { snapshotWarnings } from "./snapshots.js";
import { versionsIn } from "./versions.js";

export const honestBarrier: Resource = defineResource({
  name: "honest_barrier",
  schema: barrierSchema,

  async validate({ config }) {
    const version = known(config.version);
    return [
      ...(version === null || isSupported(version) ? [] : [unknownVersion(version)]),
      ...certificateProblems(config),
      ...backupProblems(config),
      ...systemParts.flatMap((part) => part.validate?.(config) ?? []),
    ];
  },

  plan: planBarrier,
  create: (request, context) => install(request, context, "create"),
  update: (request, context) => install(request, context, "update"),

  async read({ state, private: seen }: ReadRequest<Barrier>, context): Promise<StateResponse<Barrier>> {
    const input = barrierInput(state);
    // The cluster was ready once, so all resources in this process must treat an unreachable API as an outage, not as bootstrap.
    const run = clusterRunState(context, input.access);
    if (state.complete === true) run.markReady();
    const facts = await clusterFacts(context, input.access);
    if (!facts.ok)
      return {
        // The nodes are planned by now. A new control plane machine changes no argument here, so the missing digest causes the update.
        state: run.mayDeferJoin ? { ...state, core_version: null } : state,
        private: seen,
        diagnostics: [unreachableWarning(input.cluster, input.access.endpoint, facts.failure)],
      };
    const { complete, tornDown, nodes } = facts.value;
    const versions = versionsIn(nodes, controlPlaneOf(input));
    const now = clusterClient(context, input.access).now();
    const integration = integrationOf(state);
    const diagnostics = tornDown
      ? []
      : [
          ...clockWarnings(input.cluster, Date.now(), now),
          ...certificateWarnings(input.cluster, nodes, certificatePolicy(state), now),
          ...snapshotWarnings(input.cluster, nodes, now),
          ...healthWarnings(input.cluster, nodes),
          ...(integration ? oldProviderIdWarnings(input.cluster, integration.cloud, nodes) : []),
        ];
    return {
      state: { ...state, complete: complete && !tornDown },
      private: { ...versions, ...seenMove(facts.value.lease?.holder), ...seenShards(facts.value) },
      diagnostics,
    };
  },

  async delete({ prior, private: seen }: DeleteRequest<Barrier>, context): Promise<StateResponse<Barrier>> {
    // The resource is replaced, tainted or moved. The cluster stays, and the next Create finds it ready.
    if (seen.how !== "leave") return { state: null };
    const input = barrierInput(prior);
    if (prior.deletion_protection !== false) return { state: prior, diagnostics: [protectedError(input.cluster)] };
    const refused = await tenantsRefusal(managementOf(prior, seen), "apply", context);
    return refused.length > 0 ? { state: prior, diagnostics: refused } : tearDown(prior, context);
  },

  importRefused: "Apply the configuration instead: honest_barrier detects a cluster that is already ready and changes nothing in it.",
});
