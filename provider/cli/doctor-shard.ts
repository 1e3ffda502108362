// honest-paas doctor --shard: checks that a shard's management cluster has what members need.
import { UserError } from "../base/user-error.js";
import { describeFailure } from "../clients/kube/outcome.js";
import { clientOf } from "../cluster/access/client.js";
import { attributesIn, managementAccess } from "../cluster/health/status/hosted.js";
import { checkShard } from "../cluster/hosted/shard/fitness.js";
import { record, string } from "../cluster/lifecycle/facts/node-status.js";
import type { State } from "../terraform/runner/state.js";
import type { Io } from "./command.js";

const marks = { good: "ok", missing: "MISSING", wanted: "UNKNOWN" } as const;

export async function examineShard(state: State, name: string, json: boolean, io: Io): Promise<number> {
  const shards = attributesIn(state, "honest_shard");
  const shard = shards.find((one) => one.name === name);
  if (!shard) throw new UserError(`The state has no shard "${name}". It has: ${shards.map((one) => one.name).join(", ") || "none"}.`);
  const { addresses } = record(shard.gateway);
  const needs = {
    storageClass: string(shard.storage_class),
    nodeSelector: record(shard.node_selector),
    addresses: Array.isArray(addresses) ? addresses.map(String) : [],
  };
  const client = clientOf(managementAccess(name, shard));
  const found = await checkShard(client, needs, { signal: io.signal }).finally(() => client.close());
  if (!found.ok) throw new UserError(`Cannot check shard ${name}: ${describeFailure(found.failure)}.`);
  if (json) io.out(`${JSON.stringify({ format: 1, of: "shard", shard: name, findings: found.value })}\n`);
  else for (const { what, state: verdict, text } of found.value) io.out(`${marks[verdict].padEnd(8)} ${what.padEnd(9)} ${text}\n`);
  return found.value.every((finding) => finding.state === "good") ? 0 : 2;
}
