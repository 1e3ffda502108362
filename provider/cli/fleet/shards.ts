// Finds shards in Terraform states, and reads them from their management clusters.

import { canonicalCertificates, canonicalPrivateKey } from "../../../constructs/spec/content/pem.js";
import { inParallel } from "../../base/parallel.js";
import { UserError } from "../../base/user-error.js";
import type { KubeClient } from "../../clients/kube/client.js";
import { clientOf } from "../../cluster/access/client.js";
import { type ShardSurvey, surveyShard } from "../../cluster/hosted/shard/survey.js";
import { record, string } from "../../cluster/lifecycle/facts/node-status.js";
import type { State } from "../../terraform/runner/state.js";
import type { Io } from "../command.js";
import { pullState } from "../state.js";

export interface StoredShard {
  readonly name: string;
  readonly folder: string;
  /** Of its honest_shard. */
  readonly attributes: Readonly<Record<string, unknown>>;
}

export const instancesOf = (state: State, type: string): readonly Readonly<Record<string, unknown>>[] =>
  state.resources
    .filter((resource) => resource.mode === "managed" && resource.type === type)
    .flatMap(({ instances }) => instances.flatMap(({ deposed, attributes }) => (deposed === undefined && attributes ? [attributes] : [])));

/** In the order of the folders. */
export async function shardsIn(folders: readonly string[], { env }: Pick<Io, "env">): Promise<readonly StoredShard[]> {
  if (folders.length === 0) throw new UserError("The fleet file lists no shards. Add the folders of their stacks under shards.");
  const found = await inParallel(folders, 4, async (folder) => {
    const all = instancesOf(await pullState(folder, env), "honest_shard");
    if (all.length === 0) throw new UserError(`The state of ${folder} has no honest_shard. Apply that stack, or name the shard's stack.`);
    return all.map((attributes) => ({ name: String(attributes.name), folder, attributes }));
  });
  const shards = found.flat();
  for (const shard of shards) {
    const twin = shards.find((other) => other !== shard && other.name === shard.name);
    if (twin)
      throw new UserError(`Two shards are named "${shard.name}", in ${shard.folder} and ${twin.folder}. Names must be unique in a fleet.`);
  }
  return shards;
}

export async function withManagement<T>({ name, attributes }: StoredShard, work: (client: KubeClient) => Promise<T>): Promise<T> {
  const access = record(attributes.access);
  const client = clientOf({
    cluster: name,
    endpoint: String(access.endpoint),
    caBundle: canonicalCertificates(String(access.ca_bundle)),
    clientCaCert: canonicalCertificates(String(access.client_ca_cert)),
    clientCaKey: canonicalPrivateKey(String(access.client_ca_key)),
    serverName: string(access.server_name),
  });
  try {
    return await work(client);
  } finally {
    await client.close();
  }
}

export interface Surveys {
  readonly read: readonly ShardSurvey[];
  readonly unread: readonly { readonly shard: string; readonly error: string }[];
}

/** One unreachable management cluster does not hide the others. */
export async function surveyShards(shards: readonly StoredShard[], signal: AbortSignal): Promise<Surveys> {
  const found = await inParallel(shards, 4, (shard) =>
    withManagement(shard, (client) => surveyShard(client, shard.name, signal)).catch((cause: unknown) => {
      if (!(cause instanceof UserError) || signal.aborted) throw cause;
      return { shard: shard.name, error: cause.message };
    }),
  );
  return { read: found.filter((one) => "settings" in one), unread: found.filter((one) => "error" in one) };
}
