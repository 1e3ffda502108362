// honest_hosted_slot. It depends on no member, so the load balancer has its backends before a control plane runs.
import { createHash } from "node:crypto";
import { canonicalJson } from "../../../constructs/blueprint/machine-spec.js";
import { hostedNamespace, memberSizes } from "../../../constructs/spec/hosted-names.js";
import { keyOf } from "../../clients/kube/object.js";
import { describeFailure, type Failure, type Outcome, ok } from "../../clients/kube/outcome.js";
import { done, type PollResult, poll } from "../../clients/kube/poll.js";
import { refusalOf } from "../../cluster/hosted/shard/admission.js";
import { applySlot, claimSlot } from "../../cluster/hosted/shard/occupy.js";
import { readShard, type ShardSettings } from "../../cluster/hosted/shard/settings.js";
import { nodePortOf, policyObject } from "../../cluster/hosted/shard/slot-objects.js";
import { type Claim, claimFrom, claimKey, listClaims } from "../../cluster/hosted/shard/slots.js";
import { isInUse, vacateSlot } from "../../cluster/hosted/shard/vacate.js";
import { waitOptions } from "../../cluster/lifecycle/membership/operation.js";
import { defineResource } from "../../terraform/framework/define.js";
import { type Diagnostic, error, warning } from "../../terraform/framework/diagnostic.js";
import type { ApplyRequest, Context, ReadRequest, Resource, StateResponse } from "../../terraform/framework/resource.js";
import { isUnknown, known, unknown, unknownAsNull } from "../../terraform/framework/value.js";
import { version as kitVersion } from "../../version.js";
import { managementUnreadable, refusalError } from "../shard/messages.js";
import { changingShards, leavingTenants } from "../shard/tenants.js";
import { accessFrom, isWholeAccess } from "../shared/access.js";
import { capital } from "../shared/messages.js";
import { isLost, lostVariable } from "../shared/overrides.js";
import { clusterClient, operationOptions } from "../shared/session.js";
import { timeoutMs } from "../shared/timeouts.js";
import type { Slot } from "./schema.js";
import { decodeSlot, pinnedPorts, portOutputs, shardOutputs, slotSchema, tenantOf } from "./schema.js";

const claimOf = (slot: Slot): Claim => ({ ...tenantOf(slot), shard: decodeSlot(slot).shard, slot: decodeSlot(slot).slot ?? 0 });

/** The network policy is the only object that follows the shard's settings. */
const policyDigest = (claim: Claim, settings: ShardSettings): string =>
  createHash("sha256")
    .update(canonicalJson(policyObject(claim, settings)))
    .digest("hex");

const failedError = (slot: Slot, verb: string, failure: Failure, hint = ""): Diagnostic =>
  error(
    "slot-failed",
    `Cannot ${verb} the slot of cluster ${slot.cluster} in shard ${slot.shard}`,
    `${capital(describeFailure(failure))}. The next run continues from here.${hint}`,
  );

/** What the shard would refuse, found before any machine is created. The apply checks again, and reports what a plan cannot know. */
async function plannedRefusal(slot: Slot, context: Context): Promise<readonly Diagnostic[]> {
  const shard = known(slot.shard);
  const cluster = known(slot.cluster);
  const version = known(slot.version);
  if (shard === null || cluster === null || version === null || !isWholeAccess(slot.access)) return [];
  if (changingShards(context).has(shard) || leavingTenants(context).size > 0) return [];
  const client = clusterClient(context, accessFrom(slot));
  const call = { signal: context.signal, timeoutMs: 5_000 };
  const [settings, claims] = await Promise.all([readShard(client, shard, call), listClaims(client, shard, call)]);
  if (!settings.ok || !claims.ok) return [];
  const refusal = refusalOf(settings.value, claims.value, { cluster, version, uid: known(slot.uid), kitVersion });
  // Another stack may create the shard before this plan is applied, and a replaced cluster frees its own name.
  const mayPass = refusal?.kind === "no-shard" || (refusal?.kind === "name-taken" && isUnknown(slot.uid));
  return refusal === null || mayPass ? [] : [refusalError(refusal, shard, cluster, version)];
}

async function occupy({ prior, planned }: ApplyRequest<Slot>, context: Context, verb: "create" | "update"): Promise<StateResponse<Slot>> {
  const client = clusterClient(context, accessFrom(planned));
  const call = { signal: context.signal };
  const { shard, size: now } = decodeSlot(planned);
  const tenant = tenantOf(planned);
  const before = decodeSlot(prior ?? planned).size;
  const quotaSize = memberSizes[before].memoryMib > memberSizes[now].memoryMib ? before : now;
  let held: Slot | null = prior;
  const attempt = async (): Promise<Outcome<PollResult<StateResponse<Slot>>>> => {
    const claimed = await claimSlot(client, shard, tenant, kitVersion, call);
    if (!claimed.ok) return claimed;
    if (claimed.value.refusal)
      return ok(done({ state: prior, diagnostics: [refusalError(claimed.value.refusal, shard, tenant.cluster, tenant.version)] }));
    const { claim, settings } = claimed.value;
    const placed: Slot = {
      ...planned,
      ...(prior ? {} : shardOutputs(settings)),
      id: claim.namespace,
      namespace: claim.namespace,
      slot: claim.slot,
    };
    // A failed create keeps its claim in the state, so that a destroy frees it.
    held ??= unknownAsNull(placed);
    const ports = await applySlot(client, claim, settings, { quotaSize, pinned: pinnedPorts(planned) }, call);
    if (!ports.ok) return ports;
    const state: Slot = { ...placed, ...portOutputs(claim, claim.portSet, ports.value), in_sync: true };
    return ok(done({ state, private: { policy: policyDigest(claim, settings) } }));
  };
  const options = operationOptions(context, timeoutMs(decodeSlot(planned), verb), { cluster: tenant.cluster });
  const result = await poll(attempt, waitOptions(options, `claiming a slot in shard ${shard}`));
  return result.ok ? result.value : { state: held, diagnostics: [failedError(planned, verb, result.failure)] };
}

/** A slot is never reported as deleted: creating it again would start a new, empty cluster in the old one's place. */
async function read({ state, private: seen }: ReadRequest<Slot>, context: Context): Promise<StateResponse<Slot>> {
  const access = accessFrom(state);
  const claim = claimOf(state);
  const client = clusterClient(context, access);
  const call = { signal: context.signal, timeoutMs: 5_000 };
  const unreadable = (failure: Failure) => ({
    state,
    private: seen,
    diagnostics: [managementUnreadable(claim.shard, access.endpoint, failure)],
  });
  const [settings, stored, services] = await Promise.all([
    readShard(client, claim.shard, call),
    client.get(claimKey(claim), call),
    client.list("v1", "Service", { ...call, namespace: claim.namespace }),
  ]);
  if (!settings.ok) return unreadable(settings.failure);
  if (!stored.ok) return unreadable(stored.failure);
  if (!services.ok) return unreadable(services.failure);
  if (settings.value === undefined) return { state: { ...state, in_sync: false }, private: seen };
  const policy = await client.get(keyOf(policyObject(claim, settings.value)), call);
  if (!policy.ok) return unreadable(policy.failure);
  const ports = new Map(services.value.map((service) => [service.metadata.name, nodePortOf(service)]));
  const inSync =
    stored.value !== undefined &&
    canonicalJson(claimFrom(stored.value)) === canonicalJson(claim) &&
    policy.value !== undefined &&
    seen.policy === policyDigest(claim, settings.value) &&
    Object.entries(pinnedPorts(state)).every(([name, port]) => ports.get(name) === port);
  return { state: { ...state, ...shardOutputs(settings.value), in_sync: inSync }, private: seen };
}

export const honestHostedSlot: Resource = defineResource({
  name: "honest_hosted_slot",
  schema: slotSchema,

  async plan({ prior, proposed, private: seen }, context) {
    if (proposed === null) {
      if (prior) leavingTenants(context).add(decodeSlot(prior).cluster);
      return { planned: null, private: { ...seen, how: "leave" } };
    }
    if (proposed === prior && prior.in_sync === true) return { planned: prior, private: seen };
    const diagnostics = await plannedRefusal(proposed, context);
    const shard = known(proposed.shard);
    const cluster = known(proposed.cluster);
    const namespace = shard === null || cluster === null ? null : hostedNamespace(shard, cluster);
    const named: Slot = { ...proposed, ...(namespace === null ? {} : { id: namespace, namespace }) };
    if (prior === null) return { planned: named, diagnostics };
    // The load balancer and the members depend on these, and must not see them as unknown in every change.
    const { storage_class = null, node_selector = null, priority_class = null } = prior;
    const ports = portOutputs(tenantOf(proposed), tenantOf(prior).portSet, pinnedPorts(prior));
    // A lost claim is taken again, possibly with another number.
    const slot = prior.in_sync === true ? { slot: prior.slot } : { slot: unknown };
    return {
      planned: { ...named, ...slot, ...ports, storage_class, node_selector, priority_class, in_sync: true },
      private: seen,
      diagnostics,
    };
  },

  create: (request, context) => occupy(request, context, "create"),
  update: (request, context) => occupy(request, context, "update"),
  read,

  async delete({ prior, private: marks }, context) {
    const client = clusterClient(context, accessFrom(prior));
    const claim = claimOf(prior);
    if (isLost(claim.shard)) {
      const detail = `${lostVariable} declared shard ${claim.shard} lost, so namespace ${claim.namespace} and its volumes were not deleted.`;
      return { state: null, diagnostics: [warning("slot-left", `The slot of cluster ${claim.cluster} was not freed`, detail)] };
    }
    const hint = ` If the management cluster is lost for good, set ${lostVariable}=${claim.shard} for one run.`;
    if (marks.how !== "leave") {
      // The resource is replaced or tainted. Members keep their volumes, and the next Create finds the claim.
      const used = await isInUse(client, claim.namespace, { signal: context.signal });
      if (!used.ok) return { state: prior, diagnostics: [failedError(prior, "replace", used.failure, hint)] };
      if (used.value) return { state: null };
    }
    const options = operationOptions(context, timeoutMs(decodeSlot(prior), "delete"), { cluster: claim.cluster });
    const freed = await vacateSlot(client, claim, options);
    return freed.ok ? { state: null } : { state: prior, diagnostics: [failedError(prior, "free", freed.failure, hint)] };
  },

  importRefused: "Apply the configuration instead: honest_hosted_slot finds the slot that its cluster has claimed.",
});
