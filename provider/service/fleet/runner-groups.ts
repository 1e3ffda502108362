// What the operator can do with a runner group.

import { sql } from "kysely";
import semver from "semver";
import { lockPlacement } from "../clusters/placement.js";
import { invalid, Refusal } from "../core/errors.js";
import { audit } from "../store/audit.js";
import type { Database } from "../store/database.js";

async function findRunnerGroup(db: Database, name: string) {
  const all = await db.selectFrom("shards").selectAll().orderBy("name").execute();
  const found = all.find((shard) => shard.name === name);
  if (found) return found;
  throw new Refusal(
    "not-found",
    `There is no shard ${JSON.stringify(name.slice(0, 70))}. Allowed: ${all.map((one) => one.name).join(", ")}.`,
  );
}

/** Gives the runner group to the runners of this release of honest-paas. Those of any other stop working. */
export const acceptRelease = (db: Database, actor: string, shard: string, given: string): Promise<void> =>
  db.transaction().execute(async (tx) => {
    const release = semver.valid(given);
    if (!release) throw invalid("release", `got ${JSON.stringify(given.slice(0, 40))}. Allowed: a version of honest-paas, such as 0.2.0.`);
    await findRunnerGroup(tx, shard);
    await tx.updateTable("shards").set({ release, candidate: null }).where("name", "=", shard).execute();
    await audit(tx, { projectId: null, actor, operation: "AcceptRelease", target: `${shard}/${release}` });
  });

/** Moves up to `count` idle clusters, as far as the other group has room. Returns how many moved. Nothing changes in the clusters. */
export const moveClusters = (db: Database, actor: string, from: string, to: string, count: number): Promise<number> =>
  db.transaction().execute(async (tx) => {
    await lockPlacement(tx);
    const source = await findRunnerGroup(tx, from);
    const target = await findRunnerGroup(tx, to);
    if (from === to) throw new Refusal("conflict", `The clusters are already in shard ${to}.`);
    if (source.release !== target.release) {
      const [a, b] = [source, target].map(({ name, release }) => `${name} ${release ? `has release ${release}` : "never had a runner"}`);
      throw new Refusal("conflict", `Shard ${a}, and ${b}. Both need runners of the same release of honest-paas.`);
    }
    const held = (shard: string) => sql`from clusters c where c.shard = ${shard} and c.detached_at is null
      and exists (select from resources r where r.id = c.id)`;
    const { rows } = await sql`with idle as materialized (
        select c.id ${held(from)} and (c.lease_until is null or c.lease_until < now())
          and not exists (select from resources r where r.cluster_id = c.id and r.generation > r.settled_generation)
        limit greatest(0, least(${count}::int, ${target.capacity}::int - (select count(*) ${held(to)}))) for no key update skip locked)
      update clusters c set shard = ${to} from idle where c.id = idle.id returning c.id`.execute(tx);
    await audit(tx, { projectId: null, actor, operation: "MoveClusters", target: `${from}/${to}/${rows.length}` });
    return rows.length;
  });
