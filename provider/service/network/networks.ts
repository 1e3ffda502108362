// Creates and deletes a project's network, and gives a new cluster its place in it.
import { randomUUID } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { formatCidr, parseCidr } from "../../../constructs/spec/cidr.js";
import type { Json } from "../../base/json.js";
import { Refusal } from "../core/errors.js";
import { objectAt } from "../core/model.js";
import { newSlug } from "../core/names.js";
import { isLocal, type Project } from "../core/project.js";
import type { Database } from "../store/database.js";
import { enqueueReconcile } from "../store/queue.js";
import type { Network } from "../store/tenancy-tables.js";

export const findNetwork = (db: Database, projectId: string): Promise<Network | undefined> =>
  db.selectFrom("networks").selectAll().where("project_id", "=", projectId).executeTakeFirst();

/** Takes the lock under which a runner records its results. */
async function lockNetwork(tx: Database, projectId: string): Promise<Network | undefined> {
  await tx
    .selectFrom("clusters")
    .select("id")
    .where("project_id", "=", projectId)
    .where("is_network", "=", true)
    .forNoKeyUpdate()
    .execute();
  return findNetwork(tx, projectId);
}

export async function requestRun(tx: Database, { id }: Pick<Network, "id">): Promise<void> {
  await tx
    .updateTable("networks")
    .set((row) => ({ generation: row("generation", "+", 1) }))
    .where("id", "=", id)
    .execute();
  await enqueueReconcile(tx, id);
}

const clustersOf = (tx: Database, projectId: string) =>
  tx.selectFrom("clusters").select("id").where("project_id", "=", projectId).where("is_network", "=", false);

/** Does nothing if it exists as declared. Call it under the project's lock. */
export async function createNetwork(
  tx: Database,
  { id: projectId, name, settings }: Pick<Project, "id" | "name" | "settings">,
): Promise<void> {
  const { network, cluster } = settings;
  const existing = await lockNetwork(tx, projectId);
  if (existing && !isDeepStrictEqual(existing.settings.network, network))
    throw new Refusal(
      "conflict",
      `The network of project ${name} exists as ${JSON.stringify(existing.settings.network)}, and cannot be changed. Declare it so, or delete it first.`,
    );
  if (existing || !network) return;
  if (await clustersOf(tx, projectId).where("slot", "is not", null).executeTakeFirst())
    throw new Refusal("conflict", `Project ${name} has clusters in another shared network. Delete them before it gets its own.`);
  const local_cidr = isLocal(cluster) ? network.cidr : null;
  if (await tx.selectFrom("clusters").select("id").where("local_cidr", "=", local_cidr).executeTakeFirst())
    throw new Refusal("conflict", `The range ${local_cidr} of project ${name} is in use on the local cloud. Choose another network.cidr.`);
  // A runner group without room may have no runner yet.
  const shard = await tx.selectFrom("shards").select("name").orderBy("capacity", "desc").orderBy("name").executeTakeFirstOrThrow();
  const id = randomUUID();
  await tx.insertInto("clusters").values({ id, project_id: projectId, shard: shard.name, local_cidr, is_network: true }).execute();
  await tx
    .insertInto("networks")
    .values({ id, project_id: projectId, slug: newSlug(name), settings: JSON.stringify({ cluster, network }), status: "CREATING" })
    .execute();
  await requestRun(tx, { id });
}

export async function deleteNetwork(tx: Database, projectId: string): Promise<void> {
  const network = await lockNetwork(tx, projectId);
  if (!network) throw new Refusal("not-found", "The project has no network.");
  // A detached cluster keeps its row, and still runs in the network.
  if (await clustersOf(tx, projectId).where("slot", "is not", null).executeTakeFirst())
    throw new Refusal("conflict", "The network has clusters. Delete them first. A network with a detached cluster cannot be deleted.");
  if (await tx.selectFrom("addresses").select("name").where("project_id", "=", projectId).executeTakeFirst())
    throw new Refusal("conflict", "The network has floating addresses. Release them first.");
  await tx.updateTable("networks").set({ status: "DELETING" }).where("id", "=", network.id).execute();
  await requestRun(tx, network);
}

export async function activeNetwork(tx: Database, { id, settings }: Project): Promise<Network> {
  const network = await lockNetwork(tx, id);
  if (network?.status === "ACTIVE") return network;
  if (!settings.network) throw new Refusal("invalid-request", "The project has no network of its own. Ask the operator to declare one.");
  if (!network) throw new Refusal("invalid-request", "The project's network was deleted. Create it again with PUT on its path in /api/v1.");
  const why = network.issues[0] ? ` Its last run failed: ${network.issues[0].message}` : "";
  throw new Refusal("conflict", `The project's network is ${network.status}: an operation is in progress. Try again later.${why}`);
}

/** The `vpc_config` that the project's clusters share; `network_id` is set if they share a network. */
export const sharedConfig = async (tx: Database, project: Project): Promise<Json> =>
  project.settings.network ? ((await activeNetwork(tx, project)).vpc_config ?? {}) : objectAt(project.settings.cluster, "vpc_config");

/** A cluster has six fixed addresses. */
const slotSize = 8;

/** The `vpc_config` of the cluster in a slot of a shared network; null if the network is too small for it. */
export function slotConfig({ settings }: Project, shared: Json, slot: number): Json | null {
  const own = settings.network ? shared : {};
  const range = parseCidr(String(shared.cidr));
  if (settings.network && range && Object.hasOwn(objectAt(settings.cluster, "iaas"), "hcloud"))
    return (slot + 1) * 256 > range.size ? null : { ...own, cidr: formatCidr({ base: range.base + slot * 256, prefix: 24, size: 256 }) };
  const offset = (typeof shared.address_offset === "number" ? shared.address_offset : 10) + slot * slotSize;
  const ranges = [shared.cidr, ...Object.values(objectAt(shared, "subnets")).map((subnet) => (subnet as Json).cidr)];
  // Workers use the upper half of the range.
  const room = Math.min(...ranges.map((cidr) => 2 ** (32 - Number(String(cidr).split("/")[1])))) / 2;
  return offset + slotSize > room ? null : { ...own, address_offset: offset };
}
