// Gives a new cluster its runner group, its name in the cloud and its addresses.
import { sql } from "kysely";
import { addressAt, parseCidr } from "../../../constructs/spec/cidr.js";
import { parse } from "../../../constructs/spec/parse.js";
import { defaultVersion } from "../../../constructs/spec/version.js";
import type { Json } from "../../base/json.js";
import { Refusal } from "../core/errors.js";
import { merged } from "../core/json.js";
import type { Tags } from "../core/model.js";
import { isLocal, type Project } from "../core/project.js";
import { bindAddress } from "../network/addresses.js";
import { sharedConfig, slotConfig } from "../network/networks.js";
import type { Database } from "../store/database.js";

export interface Placement {
  readonly clusterId: string;
  readonly slug: string;
  /** Arguments of honest_cluster. */
  readonly spec: Json;
  /** On the local cloud, the Docker host's address in the cluster's network. */
  readonly gateway: string | null;
}

async function emptiestRunnerGroup(tx: Database): Promise<string> {
  const { rows } = await sql<{ name: string }>`
    select s.name from shards s left join clusters c on c.shard = s.name and not c.is_network and c.detached_at is null
    group by s.name having count(c.id) < s.capacity order by count(c.id), s.name limit 1`.execute(tx);
  if (!rows[0]) throw new Refusal("quota", "The service has no room for another cluster. Ask the operator to add a shard.");
  return rows[0].name;
}

/** The lowest free slot in a network that the project's clusters share. */
async function freeSlot(tx: Database, project: Project, network: Json): Promise<{ readonly slot: number; readonly config: Json }> {
  const used = await tx.selectFrom("clusters").select("slot").where("project_id", "=", project.id).execute();
  const taken = new Set(used.map(({ slot }) => slot));
  let slot = 0;
  while (taken.has(slot)) slot += 1;
  const config = slotConfig(project, network, slot);
  if (!config)
    throw new Refusal("quota", `The project's network has addresses for ${slot} clusters, and all are in use. Delete one first.`);
  return { slot, config };
}

/** A local cluster's range follows from its slug, and no two Docker networks may overlap. */
async function freeLocalRange(
  tx: Database,
  project: Project,
  nextSlug: () => string,
): Promise<{ readonly slug: string; readonly cidr: string }> {
  const rows = await tx.selectFrom("clusters").select("local_cidr").where("local_cidr", "is not", null).execute();
  for (let attempt = 0; attempt < 100; attempt += 1) {
    const slug = nextSlug();
    const cidr = parse({ version: defaultVersion, ...project.settings.cluster, name: slug }).spec?.vpc_config.cidr;
    if (cidr && !rows.some((row) => row.local_cidr === cidr)) return { slug, cidr };
  }
  throw new Refusal("quota", "The local cloud has no free address range for another cluster. Delete one first.");
}

function gatewayOf(cidr: unknown): string | null {
  const range = typeof cidr === "string" ? parseCidr(cidr) : null;
  return range ? addressAt(range, 1) : null;
}

/** Runner groups and local ranges are shared by all projects, which the project's own lock does not cover. */
export async function lockPlacement(tx: Database): Promise<void> {
  await sql`select pg_advisory_xact_lock(hashtext('honest-paas/placement'))`.execute(tx);
}

/** Inserts the cluster's row. Call it under `lockPlacement`, unless the row is rolled back. */
export async function place(tx: Database, project: Project, id: string, nextSlug: () => string, tags: Tags): Promise<Placement> {
  const network = await sharedConfig(tx, project);
  const local = isLocal(project.settings.cluster);
  const { slot = null, config } = network.network_id === undefined ? {} : await freeSlot(tx, project, network);
  const own = local && slot === null ? await freeLocalRange(tx, project, nextSlug) : null;
  const gateway = local ? gatewayOf(own?.cidr ?? network.cidr) : null;
  await tx
    .insertInto("clusters")
    .values({
      id,
      project_id: project.id,
      shard: await emptiestRunnerGroup(tx),
      slot,
      local_cidr: own?.cidr ?? null,
      local_gateway: gateway,
    })
    .execute();
  const spec = merged(config ? { vpc_config: config } : {}, await bindAddress(tx, project, id, tags));
  return { clusterId: id, slug: own?.slug ?? nextSlug(), spec, gateway };
}
