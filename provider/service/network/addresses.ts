// Floating addresses: public addresses of a project, which outlive the clusters whose endpoint they are.
import { sql } from "kysely";
import type { Json } from "../../base/json.js";
import { invalid, Refusal } from "../core/errors.js";
import type { Tags } from "../core/model.js";
import { isLocal, type Project } from "../core/project.js";
import type { Database } from "../store/database.js";
import { activeNetwork, requestRun } from "./networks.js";
import { hasAddresses } from "./stack.js";

const addressTag = "honest-paas/address";

/** Above the ports that local clusters choose by themselves, and below those of outgoing connections. */
const firstPort = 30_000;
const lastPort = 32_767;

export const listAddresses = (db: Database, projectId: string) =>
  db
    .selectFrom("addresses as a")
    .leftJoin("resources as r", "r.id", "a.cluster_id")
    .selectAll("a")
    .select("r.name as cluster")
    .where("a.project_id", "=", projectId)
    .orderBy("a.name");

async function freePort(tx: Database): Promise<number> {
  // All local projects share the Docker host's ports.
  await sql`select pg_advisory_xact_lock(hashtext('honest-paas/ports'))`.execute(tx);
  const { rows } = await sql<{ port: number }>`
    select port from generate_series(${firstPort}::int, ${lastPort}::int) port
    where port not in (select local_port from addresses where local_port is not null) order by random() limit 1`.execute(tx);
  if (!rows[0]) throw new Refusal("quota", "The local cloud has no free port for another address. Release one first.");
  return rows[0].port;
}

export async function reserveAddress(tx: Database, project: Project, name: string): Promise<void> {
  const network = await activeNetwork(tx, project);
  if (!hasAddresses(network))
    throw new Refusal("invalid-request", "The project's cloud cannot give a load balancer an address that was reserved before.");
  if (await listAddresses(tx, project.id).where("a.name", "=", name).executeTakeFirst())
    throw new Refusal("conflict", `The address ${name} already exists.`);
  const local_port = isLocal(network.settings.cluster) ? await freePort(tx) : null;
  await tx.insertInto("addresses").values({ project_id: project.id, name, status: "CREATING", local_port }).execute();
  await requestRun(tx, network);
}

export async function releaseAddress(tx: Database, project: Project, name: string): Promise<void> {
  const address = await listAddresses(tx, project.id).where("a.name", "=", name).executeTakeFirst();
  if (!address) throw new Refusal("not-found", `The project has no address ${JSON.stringify(name)}.`);
  if (address.cluster_id !== null)
    throw new Refusal(
      "conflict",
      `The address ${name} is the endpoint of ${address.cluster ?? "a detached cluster"}. Delete the cluster first.`,
    );
  const network = await activeNetwork(tx, project);
  await tx.updateTable("addresses").set({ status: "DELETING" }).where("project_id", "=", project.id).where("name", "=", name).execute();
  await requestRun(tx, network);
}

/** Binds the address that a new cluster's tags name, and returns the arguments of honest_cluster that use it. */
export async function bindAddress(tx: Database, project: Project, clusterId: string, tags: Tags): Promise<Json> {
  const name = tags[addressTag];
  if (name === undefined) return {};
  const free = await listAddresses(tx, project.id).where("a.status", "=", "ACTIVE").where("a.cluster_id", "is", null).execute();
  const address = free.find((one) => one.name === name);
  if (!address) {
    const allowed = free.map((one) => one.name).join(", ") || "none; reserve one first";
    throw invalid(
      `tags.${addressTag}`,
      `got ${JSON.stringify(name.slice(0, 70))}. Allowed, the active addresses without a cluster: ${allowed}.`,
    );
  }
  await tx.updateTable("addresses").set({ cluster_id: clusterId }).where("project_id", "=", project.id).where("name", "=", name).execute();
  if (address.local_port !== null) return { iaas: { local: { published_port: address.local_port } } };
  const named = (project.settings.cluster.access as { readonly cert_names?: readonly string[] } | undefined)?.cert_names ?? [];
  return { vpc_config: { endpoint_public_addresses: address.cloud_ids }, access: { cert_names: [...named, ...address.ips] } };
}
