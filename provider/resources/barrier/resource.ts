// honest_barrier: installs the core components, waits until the cluster is ready, and tears it down on destroy.

import { cniNames } from "../../../constructs/spec/pod-networks.js";
import { isSupported, supportedVersionsText } from "../../../constructs/spec/version.js";
import { UserError } from "../../base/user-error.js";
import { describeFailure, type Failure, type Outcome } from "../../clients/kube/outcome.js";
import { type Installed, installCore, type NodesMissing } from "../../cluster/components/install.js";
import type { PartNotReady } from "../../cluster/components/install-parts.js";
import { readFacts } from "../../cluster/lifecycle/facts/read.js";
import { whileDelivering } from "../../cluster/lifecycle/membership/boot-delivery.js";
import type { PendingNode } from "../../cluster/lifecycle/membership/member.js";
import { describeMissing } from "../../cluster/lifecycle/membership/readiness.js";
import { migrationOf } from "../../cluster/lifecycle/rollout/migration-lease.js";
import { type Diagnostic, error, warning } from "../../terraform/framework/diagnostic.js";
import type {
  ApplyRequest,
  Context,
  DeleteRequest,
  PlanRequest,
  PlanResponse,
  ReadRequest,
  Resource,
  StateResponse,
} from "../../terraform/framework/resource.js";
import { type ObjectValue, unknown } from "../../terraform/framework/value.js";
import { managementOf, seenShards, tenantsRefusal } from "../shard/tenants.js";
import { stagesOf } from "../shared/boot-stages.js";
import { badTimeouts, text, timeoutMs } from "../shared/decode.js";
import { badTimeout, capital, consoleHint, unreachableWarning } from "../shared/messages.js";
import { clusterClient, clusterFacts, clusterRunState, operationOptions } from "../shared/session.js";
import { backupProblems } from "./backup.js";
import { certificatePolicy, certificateProblems, certificateWarnings } from "./certificates.js";
import { channelNames, upgradeOffer } from "./channel.js";
import { clockWarnings } from "./clock-skew.js";
import { otherPlaceRefusal } from "./control-plane.js";
import { coreKubernetes, coreOf, keptKubeRouter } from "./core.js";
import { tearDown } from "./destroy.js";
import { healthWarnings } from "./health.js";
import { otherCasRefusal } from "./identity.js";
import { oldProviderIdWarnings } from "./integration-checks.js";
import { isMigrating, migrationRefusals, seenMigration } from "./migration.js";
import { integrationOf } from "./parts/cloud-integration.js";
import { isOn, planParts } from "./parts/evaluate.js";
import { systemParts } from "./parts/registry.js";
import { movedWorkerRefusals } from "./placement.js";
import { type BarrierInput, barrierInput, barrierSchema } from "./schema.js";
import { snapshotWarnings } from "./snapshots.js";
import { isRestoreAhead, refusedVersions, seenVersions, versionsIn } from "./versions.js";

export const honestBarrier: Resource = {
  name: "honest_barrier",
  schema: barrierSchema,

  async validate({ config }) {
    const oneOf = (name: string, allowed: readonly string[]): readonly Diagnostic[] => {
      const got = text(config[name]);
      return got === null || allowed.includes(got)
        ? []
        : [
            error("invalid-value", `Invalid value for ${name}`, `${name} is ${JSON.stringify(got)}. Allowed: ${allowed.join(", ")}.`, [
              name,
            ]),
          ];
    };
    const version = text(config.version);
    return [
      ...(version === null || isSupported(version) ? [] : [unknownVersion(version)]),
      ...oneOf("cni", cniNames),
      ...oneOf("pod_traffic", ["routed", "tunnelled"]),
      ...oneOf("release_channel", channelNames),
      ...oneOf("on_destroy_volumes", ["keep", "delete"]),
      ...certificateProblems(config),
      ...backupProblems(config),
      ...systemParts.flatMap((part) => part.validate?.(config) ?? []),
      ...badTimeouts(config).map(({ verb, got }) => badTimeout(verb, got)),
    ];
  },

  async plan({ prior, config, proposed, private: seen }: PlanRequest, context): Promise<PlanResponse> {
    // At plan time, because the addons would be deleted before this resource could refuse.
    if (proposed === null && prior && prior.deletion_protection !== false)
      return { planned: null, private: { ...seen, how: "leave" }, diagnostics: [protectedError(String(prior.cluster))] };
    if (proposed === null)
      return {
        planned: null,
        private: { ...seen, how: "leave" },
        diagnostics: prior ? await tenantsRefusal(managementOf(prior, seen), "plan", context) : [],
      };
    const lost = [
      ...otherCasRefusal(prior, proposed),
      ...otherPlaceRefusal(prior, proposed),
      ...migrationRefusals(prior, proposed, seen),
      ...movedWorkerRefusals(prior, proposed),
    ];
    if (lost.length > 0) return { planned: prior, diagnostics: lost };
    const kubernetes = text(proposed.version);
    const versions = seenVersions(seen);
    const refused = refusedVersions(prior, proposed, versions);
    if (refused.length > 0) return { planned: prior ?? proposed, diagnostics: refused };
    const founders = prior?.complete === true ? [...clusterRunState(context, barrierInput(prior).access).wouldBootstrap] : [];
    if (founders.length > 0) return { planned: prior, diagnostics: [secondBootstrapError(barrierInput(prior ?? {}).cluster, founders)] };
    const again =
      prior?.complete === true && !isRestoreAhead(prior, proposed)
        ? [...clusterRunState(context, barrierInput(prior).access).restoredAgain]
        : [];
    if (again.length > 0)
      return {
        planned: prior,
        diagnostics: [repeatedRestoreError(barrierInput(prior ?? {}).cluster, Number(prior?.restore_number), again)],
      };
    const parts = await planParts(systemParts, { prior, config: config ?? {}, proposed }, context).catch(keepUserError);
    if (parts instanceof UserError) return { planned: prior ?? proposed, diagnostics: [partError(parts)] };
    if (parts.diagnostics.some(({ severity }) => severity === "error"))
      return { planned: prior ?? proposed, diagnostics: parts.diagnostics };
    const kubeRouter = config?.kube_router_version ?? keptKubeRouter(prior, kubernetes) ?? unknown;
    const wanted = { ...proposed, ...parts.values, kube_router_version: kubeRouter };
    const core =
      kubernetes === null
        ? undefined
        : await coreOf(wanted, coreKubernetes(kubernetes, Object.values(versions.running)), context).catch(keepUserError);
    if (core instanceof UserError) return { planned: prior ?? proposed, diagnostics: [partError(core)] };
    const planned: ObjectValue = {
      ...wanted,
      id: proposed.cluster ?? unknown,
      complete: true,
      cluster_uid: prior?.cluster_uid ?? unknown,
      api_endpoint: (proposed.access as ObjectValue | null)?.endpoint ?? unknown,
      core_version: core?.version ?? unknown,
      agent_sha256: core?.agentSha256 ?? unknown,
    };
    return { planned, private: { ...versions, ...seenShards(seen) }, diagnostics: [...parts.diagnostics, ...upgradeOffer(planned)] };
  },

  create: (request, context) => install(request, context, "create"),
  update: (request, context) => install(request, context, "update"),

  async read({ state, private: seen }: ReadRequest, context): Promise<StateResponse> {
    const input = barrierInput(state);
    // The cluster was ready once, so all resources in this process must treat an unreachable API as an outage, not as bootstrap.
    const marks = clusterRunState(context, input.access);
    if (state.complete === true) marks.complete = true;
    const facts = await clusterFacts(context, input.access);
    if (!facts.ok)
      return {
        // The nodes are planned by now. A new control plane machine changes no argument here, so the missing digest causes the update.
        state: marks.mayDeferJoin ? { ...state, core_version: null } : state,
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
      private: { ...versions, ...seenMigration(facts.value.lease?.holder), ...seenShards(facts.value) },
      diagnostics,
    };
  },

  async delete({ prior, private: marks }: DeleteRequest, context): Promise<StateResponse> {
    // The resource is replaced, tainted or moved. The cluster stays, and the next Create finds it ready.
    if (marks.how !== "leave") return { state: null };
    const input = barrierInput(prior);
    if (prior.deletion_protection !== false) return { state: prior, diagnostics: [protectedError(input.cluster)] };
    const refused = await tenantsRefusal(managementOf(prior, marks), "apply", context);
    return refused.length > 0 ? { state: prior, diagnostics: refused } : tearDown(prior, context);
  },

  importRefused: "Apply the configuration instead: honest_barrier detects a cluster that is already ready and changes nothing in it.",
};

/** The names under which the API servers report their versions. */
const controlPlaneOf = ({ members, hostedMembers = [] }: BarrierInput): readonly string[] => [...Object.keys(members), ...hostedMembers];

/** Drops nodes whose machine has since been replaced or removed from the configuration. */
function expected(pendingNodes: ReadonlyMap<string, PendingNode>, { members, workers }: BarrierInput): ReadonlyMap<string, PendingNode> {
  const names = new Set([...Object.keys(members), ...workers.map((worker) => worker.nodeName)]);
  return new Map([...pendingNodes].filter(([nodeName]) => names.has(nodeName)));
}

async function install(
  { prior, planned, private: seen }: ApplyRequest,
  context: Context,
  verb: "create" | "update",
): Promise<StateResponse> {
  const input = barrierInput(planned);
  const client = clusterClient(context, input.access);
  const options = operationOptions(context, timeoutMs(planned, verb, "30m"), { cluster: input.cluster });
  const fail = (diagnostic: Diagnostic): StateResponse => ({ state: prior, diagnostics: [diagnostic] });

  // Apply what was planned, even if the running versions have changed since.
  const core = await coreOf(planned, coreKubernetes(input.version, Object.values(seenVersions(seen).running)), context).catch(
    keepUserError,
  );
  if (core instanceof UserError) return fail(partError(core));
  if (!core) return fail(unknownVersion(input.version));
  const parts = await core.parts().catch(keepUserError);
  if (parts instanceof UserError) return fail(partError(parts));
  const marks = clusterRunState(context, input.access);
  const rotates = text(prior?.rotation) !== input.rotation;
  const stages = [
    ...(await stagesOf(Array.isArray(planned.boot_stages) ? planned.boot_stages : [null], "control-plane")),
    // This release planned the initial workers. Later workers get their boot stage from their honest_node.
    ...(input.workers.length > 0 ? await stagesOf([null], "worker") : []),
  ];
  const outcome: Outcome<Installed> | UserError = await whileDelivering(client, stages, context.clock, () =>
    installCore(client, input, core.objects, {
      ...options,
      pendingNodes: expected(marks.pendingNodes, input),
      rotates,
      parts,
      reinstall: verb === "create",
    }),
  ).catch(keepUserError);
  if (outcome instanceof UserError) return fail(partError(outcome));
  if (!outcome.ok) {
    // A part may be half applied or half removed. Without a digest, the next plan has a change even if the configuration is reverted.
    const touched = prior !== null && systemParts.some((part) => isOn(part, planned) || isOn(part, prior));
    return {
      state: touched ? { ...prior, core_version: null } : prior,
      diagnostics: [notReadyError(input, outcome.failure, prior?.complete === true)],
    };
  }
  marks.complete = true;
  marks.pendingNodes.clear();
  for (const publish of marks.pendingPools.values()) {
    const published = await publish(options);
    if (!published.ok) return fail(notReadyError(input, published.failure, true));
  }
  marks.pendingPools.clear();

  const facts = await readFacts(client, context.signal);
  // honest_move did not clean up: it never reached the state, or a snapshot from the time of a migration was restored.
  if (facts.ok && migrationOf(facts.value.lease?.holder) && !isMigrating(planned)) {
    const withdrawn = await (await import("../../cluster/hosted/move/request.js")).withdrawFromNodes(client, { signal: context.signal });
    if (!withdrawn.ok) return fail(notReadyError(input, withdrawn.failure, true));
  }
  const versions = facts.ok ? versionsIn(facts.value.nodes, controlPlaneOf(input)) : seenVersions(seen);
  const state: ObjectValue = {
    ...planned,
    id: input.cluster,
    complete: true,
    cluster_uid: outcome.value.clusterUid,
    core_version: core.version,
    api_endpoint: input.access.endpoint,
    agent_sha256: core.agentSha256,
  };
  const { notReporting, dns, partsNotReady } = outcome.value;
  const diagnostics = [
    ...(notReporting.length === 0 ? [] : [agentsNotReporting(input, notReporting)]),
    ...(dns === null ? [] : [dnsNotReady(input, dns)]),
    ...partsNotReady.map((part) => partNotReady(input, part)),
  ];
  return { state, private: { ...versions, ...seenShards(facts.ok ? facts.value : seen) }, diagnostics };
}

/** Until the first refresh after bootstrap, boot documents do not record it, and the bootstrap deadline may not have expired. */
const secondBootstrapError = (cluster: string, founders: readonly string[]): Diagnostic =>
  error(
    "second-bootstrap-refused",
    `Refusing to bootstrap cluster ${cluster} again`,
    `Its API is unreachable, and ${[...founders].sort().join(", ")} would start with an empty etcd disk and could bootstrap a new cluster in its place. Nothing was changed. ` +
      "If the API is only unreachable from this host, apply again when it is reachable. If the etcd disks are lost, restore a snapshot with the spec's `restore` (honest-paas snapshot restore). If there is no snapshot, run terraform destroy -refresh=false, then apply.",
  );

/** The spec still holds the snapshot's URL, and no refresh has reached the cluster since the restore. */
const repeatedRestoreError = (cluster: string, number: number, names: readonly string[]): Diagnostic =>
  error(
    "repeated-restore-refused",
    `Refusing to restore cluster ${cluster} from the same snapshot again`,
    `Restore ${number} has completed. Now the API is unreachable, and ${[...names].sort().join(", ")} would start with an empty etcd disk and could restore that snapshot again, losing all later writes. Nothing was changed. ` +
      `If most etcd disks are lost, restore the newest snapshot with restore.number = ${number + 1} (honest-paas snapshot list, then snapshot restore). ` +
      "Otherwise remove url, passphrase and notAfter from the spec's `restore`, then apply.",
  );

const protectedError = (cluster: string): Diagnostic =>
  error(
    "deletion-protected",
    `Cluster ${cluster} is protected from deletion`,
    `honest_barrier of ${cluster} has deletion_protection = true, so nothing was deleted. To destroy the cluster, set deletion_protection = false, apply, then destroy. With the constructs, the property is deletionProtection. ` +
      "A destroy with -target for one machine or node includes honest_barrier, which depends on all of them. To remove one machine, remove it from the configuration instead.",
  );

function notReadyError(input: BarrierInput, failure: Failure, before: boolean): Diagnostic {
  const { missing = [] } = failure as NodesMissing;
  const who = missing.length === 0 ? "" : ` These nodes are not ready: ${describeMissing(missing)}.`;
  const why = missing.length === 0 ? capital(describeFailure(failure)) : "Timed out waiting for the nodes";
  const late =
    before || missing.length > 0
      ? ""
      : " If the console shows [bootstrap-deadline-expired], the bootstrap deadline has expired: run terraform destroy, then apply (docs/guides/first-apply.md).";
  return error(
    "cluster-not-ready",
    `Cluster ${input.cluster} did not become ready`,
    `${why}.${who} Existing resources are kept, and the next apply continues from here. ${consoleHint}${late}`,
  );
}

const unknownVersion = (version: string): Diagnostic =>
  error(
    "unknown-kubernetes-version",
    "Unknown Kubernetes version",
    `version is ${JSON.stringify(version)}. This release of honest-paas supports ${supportedVersionsText}.`,
    ["version"],
  );

const agentsNotReporting = (input: BarrierInput, names: readonly string[]): Diagnostic =>
  warning(
    "agents-not-reporting",
    `Node agents of cluster ${input.cluster} are not reporting`,
    `All nodes are Ready, but the agents on ${names.join(", ")} have not reported. Changes that need a healthy cluster wait until they do. ${consoleHint}`,
  );

const partNotReady = (input: BarrierInput, { part, why }: PartNotReady): Diagnostic =>
  warning("part-not-ready", `${part} in cluster ${input.cluster} is not ready yet`, `${capital(why)}. Check it with: honest-paas doctor`);

function keepUserError(cause: unknown): UserError {
  if (cause instanceof UserError) return cause;
  throw cause;
}

const partError = ({ message }: UserError): Diagnostic => error("part-invalid", "Cannot build a system component", message);

const dnsNotReady = (input: BarrierInput, why: string): Diagnostic =>
  warning(
    "dns-not-ready",
    `DNS of cluster ${input.cluster} is not ready yet`,
    `${capital(why)}. The cluster is ready, but Service names do not resolve until CoreDNS is. Check it with: kubectl -n kube-system get pods -l k8s-app=kube-dns`,
  );
