// Counts what projects use, and holds a change to the quotas of its project and its organization.
import type { Project, Quota } from "../core/project.js";
import { checkQuota, type Footprint, footprintOf, sumOf } from "../core/quota.js";
import type { Database } from "../store/database.js";

export async function projectFootprint(db: Database, { id, settings }: Pick<Project, "id" | "settings">): Promise<Footprint> {
  const counted = db.selectFrom("resources").select(["cluster_id", "kind", "config", "applied"]).where("project_id", "=", id);
  const resources = await counted.where("kind", "in", ["cluster", "node-group"]).execute();
  const addresses = await db.selectFrom("addresses").select("name").where("project_id", "=", id).execute();
  return sumOf([footprintOf(resources, settings), { addresses: addresses.length }]);
}

/** By project id. */
export async function footprints(db: Database, organizationId: string): Promise<ReadonlyMap<string, Footprint>> {
  const all = new Map<string, Footprint>();
  for (const project of await db.selectFrom("projects").select(["id", "settings"]).where("organization_id", "=", organizationId).execute())
    all.set(project.id, await projectFootprint(db, project));
  return all;
}

/** Takes the organization's row lock if it has a quota, so that changes in its projects take turns. Call it before a project's lock. */
export async function lockQuota(tx: Database, organizationId: string): Promise<Quota> {
  const limited = tx.selectFrom("organizations").select("quota").where("id", "=", organizationId);
  return (
    (
      await limited
        .where("quota", "!=", "{}" as Quota)
        .forNoKeyUpdate()
        .executeTakeFirst()
    )?.quota ?? {}
  );
}

/** Call it before the change, and the function that it returns afterwards. */
export async function watchQuota(tx: Database, project: Project, ofOrganization: Quota): Promise<() => Promise<void>> {
  const shared = Object.keys(ofOrganization).length > 0;
  if (!shared && Object.keys(project.quota).length === 0) return async () => undefined;
  const all = shared ? await footprints(tx, project.organization_id) : new Map<string, Footprint>();
  const before = all.get(project.id) ?? (await projectFootprint(tx, project));
  const others = [...all].flatMap(([id, footprint]) => (id === project.id ? [] : [{ ...footprint, unsized: [] }]));
  return async () => {
    const after = await projectFootprint(tx, project);
    checkQuota("project", project.quota, before, after);
    checkQuota("organization", ofOrganization, sumOf([before, ...others]), sumOf([after, ...others]));
  };
}
