// honest_shard: stores a shard's settings in its management cluster, and hands tenants what they need to reach it.
import { canonicalJson } from "../../../constructs/blueprint/machine-spec.js";
import { wordProblem } from "../../../constructs/spec/problem.js";
import { shardProblems } from "../../../constructs/spec/rules/shard.js";
import { isShardMarked, markShard } from "../../clients/kube/marker.js";
import { keyOf } from "../../clients/kube/object.js";
import { describeFailure, type Failure, type Outcome, ok } from "../../clients/kube/outcome.js";
import { done, type PollResult, poll } from "../../clients/kube/poll.js";
import { isNewerKit } from "../../cluster/hosted/shard/admission.js";
import { readShard } from "../../cluster/hosted/shard/settings.js";
import { readApiPort, shardObjects, storageProblem } from "../../cluster/hosted/shard/shard-objects.js";
import { targetIn } from "../../cluster/hosted/usage/attributes.js";
import { isMeterCurrent, meterObjects, removeMeter } from "../../cluster/hosted/usage/deploy.js";
import { waitOptions } from "../../cluster/lifecycle/membership/operation.js";
import { defineResource } from "../../terraform/framework/define.js";
import { type Diagnostic, error, warning } from "../../terraform/framework/diagnostic.js";
import type { ApplyRequest, Context, Resource, StateResponse } from "../../terraform/framework/resource.js";
import { known, unknown } from "../../terraform/framework/value.js";
import { version } from "../../version.js";
import { accessFrom } from "../shared/access.js";
import { capital } from "../shared/messages.js";
import { isLost, lostVariable } from "../shared/overrides.js";
import { programText } from "../shared/programs.js";
import { clusterClient, operationOptions } from "../shared/session.js";
import { timeoutMs } from "../shared/timeouts.js";
import { managementUnreadable, newerShardError } from "./messages.js";
import { meteringProblems } from "./metering.js";
import type { Shard } from "./schema.js";
import { decodeShard, settingsOf, shardSchema } from "./schema.js";
import { changingShards, type Host, tenantsRefusal } from "./tenants.js";

const hostOf = (shard: Shard): Host => ({
  access: accessFrom(shard),
  shard: decodeShard(shard).name,
  knownShards: [decodeShard(shard).name],
  subject: `Shard ${shard.name}`,
});

const withOutputs = (shard: Shard): Shard => ({
  ...shard,
  id: shard.name ?? unknown,
  platform_version: version,
  in_sync: true,
  handle: { name: shard.name ?? unknown, access: shard.access ?? unknown, gateway: shard.gateway ?? unknown },
});

const failedError = (shard: Shard, verb: string, failure: Failure): Diagnostic =>
  error("shard-failed", `Cannot ${verb} shard ${shard.name}`, `${capital(describeFailure(failure))}. The next run continues from here.`);

async function apply({ prior, planned }: ApplyRequest<Shard>, context: Context, verb: "create" | "update"): Promise<StateResponse<Shard>> {
  const client = clusterClient(context, accessFrom(planned));
  const name = decodeShard(planned).name;
  const call = { signal: context.signal };
  const attempt = async (): Promise<Outcome<PollResult<readonly Diagnostic[]>>> => {
    const [stored, port] = await Promise.all([readShard(client, name, call), readApiPort(client, call)]);
    if (!port.ok) return port;
    if (stored.ok && stored.value && isNewerKit(stored.value.kit_version, version))
      return ok(done([newerShardError(name, stored.value.kit_version)]));
    const marked = await markShard(client, name, true, call);
    if (!marked.ok) return marked;
    const settings = settingsOf(planned, port.value);
    const meter = meterObjects(name, await programText("meter", context), targetIn(planned));
    for (const object of [...shardObjects(settings), ...meter]) {
      const applied = await client.apply(object, call);
      if (!applied.ok) return applied;
    }
    // A warning, because an addon of the same apply may still bring the class.
    const storage = await storageProblem(client, settings.storage_class, call);
    if (!storage.ok || storage.value === null) return ok(done([]));
    const detail = `${capital(storage.value)}, so no member can start. Set storage_class, or cloud_integration.volumes on the management cluster.`;
    return ok(done([warning("shard-no-storage", `Shard ${name} has no storage`, detail, ["storage_class"])]));
  };
  const options = operationOptions(context, timeoutMs(decodeShard(planned), verb), { shard: name });
  const applied = await poll(attempt, waitOptions(options, `applying shard ${name}`));
  if (!applied.ok) return { state: prior, diagnostics: [failedError(planned, verb, applied.failure)] };
  return { state: applied.value.some(({ severity }) => severity === "error") ? prior : withOutputs(planned), diagnostics: applied.value };
}

export const honestShard: Resource = defineResource({
  name: "honest_shard",
  schema: shardSchema,

  async validate({ config }) {
    const { gateway, capacity, versions, egress_cidrs } = decodeShard(config);
    const problems = shardProblems({
      name: known(config.name),
      gateway: { addresses: gateway.addresses, cidr: known(known(config.gateway)?.cidr) },
      capacity,
      // Its choices are declared.
      state: null,
      versions,
      egress_cidrs,
    });
    return [
      ...problems.map((one) => error("invalid-value", `Invalid value for ${one.path[0]}`, `${wordProblem(one)}.`, one.path.slice(0, 1))),
      ...meteringProblems(config),
    ];
  },

  async plan({ prior, proposed }, context) {
    const leaves = prior !== null && (proposed === null || proposed.name !== prior.name);
    const diagnostics = leaves ? await tenantsRefusal(hostOf(prior), "plan", context) : [];
    if (proposed === null) return { planned: null, diagnostics };
    const written = known(prior?.platform_version);
    if (prior !== null && written !== null && isNewerKit(written, version))
      return { planned: prior, diagnostics: [newerShardError(decodeShard(prior).name, written)] };
    const planned = withOutputs(proposed);
    if (prior === null || proposed !== prior || prior.in_sync !== true) changingShards(context).add(decodeShard(proposed).name);
    return { planned, diagnostics };
  },

  create: (request, context) => apply(request, context, "create"),
  update: (request, context) => apply(request, context, "update"),

  async read({ state }, context) {
    const access = accessFrom(state);
    const name = decodeShard(state).name;
    const client = clusterClient(context, access);
    const call = { signal: context.signal, timeoutMs: 5_000 };
    const stored = await readShard(client, name, call);
    if (!stored.ok && stored.failure.kind !== "status")
      return { state, diagnostics: [managementUnreadable(name, access.endpoint, stored.failure)] };
    const found = stored.ok ? stored.value : undefined;
    const meter = await isMeterCurrent(client, name, await programText("meter", context), call);
    if (!meter.ok) return { state, diagnostics: [managementUnreadable(name, access.endpoint, meter.failure)] };
    const marked = await isShardMarked(client, name, call);
    if (!marked.ok) return { state, diagnostics: [managementUnreadable(name, access.endpoint, marked.failure)] };
    const inSync =
      meter.value && marked.value && found !== undefined && canonicalJson(found) === canonicalJson(settingsOf(state, found.api_port));
    return { state: { ...state, in_sync: inSync, platform_version: found?.kit_version ?? state.platform_version } };
  },

  async delete({ prior }, context) {
    const client = clusterClient(context, accessFrom(prior));
    const name = decodeShard(prior).name;
    const refused = await tenantsRefusal(hostOf(prior), "apply", context);
    if (refused.length > 0) return { state: prior, diagnostics: refused };
    if (isLost(name)) {
      const detail = `${lostVariable} declared it lost, so its objects in the management cluster were not deleted.`;
      return { state: null, diagnostics: [warning("shard-left", `Shard ${name} was not removed`, detail)] };
    }
    const removed = await removeMeter(client, name, operationOptions(context, timeoutMs(decodeShard(prior), "delete"), { shard: name }));
    if (!removed.ok) return { state: prior, diagnostics: [failedError(prior, "delete", removed.failure)] };
    for (const key of shardObjects(settingsOf(prior, 0)).map(keyOf).toReversed()) {
      const deleted = await client.delete(key, { signal: context.signal });
      if (!deleted.ok) return { state: prior, diagnostics: [failedError(prior, "delete", deleted.failure)] };
    }
    const unmarked = await markShard(client, name, false, { signal: context.signal });
    return unmarked.ok ? { state: null } : { state: prior, diagnostics: [failedError(prior, "delete", unmarked.failure)] };
  },

  importRefused: "Apply the configuration instead: honest_shard takes over an existing shard of its name, with its clusters.",
});
