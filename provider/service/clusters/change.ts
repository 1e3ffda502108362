// All that a request can write, inside its transaction.

import { randomUUID } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { sql, type Updateable } from "kysely";
import { retagUsage } from "../billing/intervals.js";
import type { SpecChange } from "../core/bounds.js";
import { addressOf } from "../core/configuration.js";
import { Refusal } from "../core/errors.js";
import { checkComposed } from "../core/json.js";
import { type Config, isBusy, type Kind, kindNames, type Resource, type Tags, type Update } from "../core/model.js";
import { newSlug } from "../core/names.js";
import type { Database } from "../store/database.js";
import type { Tables } from "../store/schema.js";
import { admit, operatorSpec } from "./admission.js";
import { limitCreates } from "./limits.js";
import { lockPlacement, type Placement, place } from "./placement.js";
import { Scope } from "./scope.js";

export interface NewResource {
  readonly kind: Kind;
  readonly name: string;
  readonly config: Config;
  readonly tags: Tags;
}

export type UpdateRequest = Pick<Update, "type" | "params">;

const mostParts: Readonly<Record<Kind, number>> = { cluster: 0, "node-group": 30, addon: 30, "identity-provider": 10, "access-entry": 200 };

/** The Terraform AWS provider repeats a request whose refusal says "in progress". */
export function requireIdle(resource: Resource): void {
  if (!isBusy(resource)) return;
  const what = `${kindNames[resource.kind]} ${resource.name}`;
  throw new Refusal("conflict", `The ${what} is ${resource.status}: an operation is in progress. Try again when it has finished.`);
}

export class Change extends Scope {
  /** The clusters that need a run. */
  readonly touched = new Set<string>();
  /** Set by `remove`. */
  removesOnly = false;
  /** The resources of a plan that is being applied. New ones get the same random names again. */
  planned: readonly Resource[] = [];

  /** The service or its operator makes the change, so the tenants' bounds do not apply. */
  unbounded = false;
  /** The transaction will be rolled back. */
  rehearsed = false;

  /** For writes outside the clusters' tables. */
  get transaction(): Database {
    return this.db;
  }

  /** Also takes the cluster's row lock, under which a runner records its results. */
  override async findCluster(name: string): Promise<Resource | undefined> {
    const named = this.resources().select("id").where("kind", "=", "cluster").where("name", "=", name);
    await this.db.selectFrom("clusters").select("id").where("id", "=", named).forNoKeyUpdate().execute();
    return super.findCluster(name);
  }

  /** `complete` adds the settings that depend on the cluster's place. */
  async createCluster(wanted: NewResource, complete: (placement: Placement) => Config): Promise<Resource> {
    if (await this.findCluster(wanted.name)) throw new Refusal("conflict", `Cluster already exists with name: ${wanted.name}.`);
    const { id = randomUUID(), slug } = this.planned.find(({ kind }) => kind === "cluster") ?? {};
    await limitCreates(this.db, this.project);
    if (!this.rehearsed) await lockPlacement(this.db);
    const placement = await place(this.db, this.project, id, () => slug ?? newSlug(wanted.name), wanted.tags);
    return this.insert(id, id, placement.slug, { ...wanted, config: complete(placement) });
  }

  async createPart(cluster: Resource, wanted: NewResource): Promise<Resource> {
    const { kind, name } = wanted;
    if (cluster.applied === null || cluster.status === "DELETING")
      throw new Refusal(
        "invalid-request",
        `Cluster ${cluster.name} is ${cluster.status}, so no ${kindNames[kind]} can be added. It must be ACTIVE or UPDATING.`,
      );
    const names = await this.names(cluster, kind, { after: "", limit: mostParts[kind] });
    if (names.includes(name)) throw new Refusal("conflict", `The ${kindNames[kind]} ${name} already exists in cluster ${cluster.name}.`);
    if (names.length >= mostParts[kind])
      throw new Refusal(
        "quota",
        `Cluster ${cluster.name} has ${names.length} of kind ${kindNames[kind]}, which is the limit. Delete one first.`,
      );
    return this.insert(
      randomUUID(),
      cluster.id,
      this.planned.find((one) => one.kind === kind && one.name === name)?.slug ?? newSlug(name),
      wanted,
    );
  }

  private admitted(kind: Kind, config: Config, from: Omit<SpecChange, "after">): Config {
    return this.unbounded ? config : { ...config, spec: admit(this, kind, { ...from, after: config.spec }) };
  }

  private async insert(id: string, clusterId: string, slug: string, wanted: NewResource): Promise<Resource> {
    const { kind, name, tags } = wanted;
    const config = this.admitted(kind, wanted.config, { before: operatorSpec(this.project.settings, kind, tags), isNew: true });
    const runs = addressOf({ kind, name, slug }) !== null;
    if (runs) this.touched.add(clusterId);
    checkComposed(config.spec, "spec", this.project.settings);
    const text = JSON.stringify(config);
    return this.db
      .insertInto("resources")
      .values({
        id,
        project_id: this.project.id,
        cluster_id: clusterId,
        kind,
        name,
        slug,
        config: text,
        tags: JSON.stringify(tags),
        applied: runs ? null : text,
        status: runs ? "CREATING" : "ACTIVE",
        generation: runs ? 1 : 0,
        settled_generation: 0,
      })
      .returningAll()
      .executeTakeFirstOrThrow();
  }

  private write(resource: Resource, values: Updateable<Tables["resources"]>): Promise<Resource> {
    return this.db
      .updateTable("resources")
      .set({ ...values, modified_at: sql<Date>`now()` })
      .where("id", "=", resource.id)
      .where("project_id", "=", this.project.id)
      .returningAll()
      .executeTakeFirstOrThrow();
  }

  /** Asks for a run without changing the status. */
  rerun(resource: Resource, values: Updateable<Tables["resources"]> = {}): Promise<Resource> {
    this.touched.add(resource.cluster_id);
    return this.write(resource, { ...values, generation: resource.generation + 1, excluded: false });
  }

  /** Changes values that Terraform does not see. */
  record(resource: Resource, recorded: Config["recorded"]): Promise<Resource> {
    const applied = resource.applied && JSON.stringify({ ...resource.applied, recorded });
    return this.write(resource, { config: JSON.stringify({ ...resource.config, recorded }), applied });
  }

  async tag(resource: Resource, tags: Tags): Promise<Resource> {
    const tagged = await this.write(resource, { tags: JSON.stringify(tags) });
    await retagUsage(this.db, resource.cluster_id);
    return tagged;
  }

  /** Starts an update. One that changes nothing for Terraform succeeds at once, unless `force` is set. */
  async revise(resource: Resource, wanted: Config, { type, params }: UpdateRequest, force = false): Promise<Update> {
    // The operator must be able to correct an update that is held back.
    if (!this.unbounded || resource.status !== "UPDATING") requireIdle(resource);
    const config = this.admitted(resource.kind, wanted, { before: resource.config.spec, isNew: false });
    checkComposed(config.spec, "spec", resource.config.spec);
    const same = !force && isDeepStrictEqual(JSON.parse(JSON.stringify(config.spec)), (resource.applied ?? resource.config).spec);
    // A failed update may have changed part of the resource, so asking for the old values needs a run too.
    const atOnce = addressOf(resource) === null || (same && resource.status !== "UPDATE_FAILED");
    if (!atOnce && resource.applied === null)
      throw new Refusal(
        "invalid-request",
        `The ${kindNames[resource.kind]} ${resource.name} failed to create. Delete it and create it again.`,
      );
    const { generation } = await (atOnce
      ? this.record(resource, config.recorded)
      : this.rerun(resource, { config: JSON.stringify(config), status: "UPDATING" }));
    const status = atOnce ? "Successful" : "InProgress";
    return this.db
      .insertInto("updates")
      .values({ id: randomUUID(), resource_id: resource.id, generation, type, params: JSON.stringify(params), status })
      .returningAll()
      .executeTakeFirstOrThrow();
  }

  /** Allowed in any status, and repeating it changes nothing. Returns the resource as DELETING. */
  async remove(resource: Resource, config: Config = resource.config): Promise<Resource> {
    this.removesOnly = true;
    if (resource.status === "DELETING") return resource;
    if (addressOf(resource) === null) {
      await this.db.deleteFrom("resources").where("id", "=", resource.id).where("project_id", "=", this.project.id).execute();
      return { ...resource, status: "DELETING" };
    }
    await this.db
      .updateTable("updates")
      .set({ status: "Cancelled" })
      .where("resource_id", "=", resource.id)
      .where("status", "=", "InProgress")
      .execute();
    return this.rerun(resource, { status: "DELETING", config: JSON.stringify(config) });
  }
}
