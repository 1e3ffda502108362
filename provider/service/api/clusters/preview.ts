// What a draft would do, found by making its changes in a transaction that is rolled back.
import { type Static, Type } from "@sinclair/typebox";
import { pricingAt } from "../../billing/prices.js";
import type { Change } from "../../clusters/change.js";
import { projectFootprint } from "../../clusters/quota.js";
import type { Caller } from "../../clusters/scope.js";
import type { Service } from "../../clusters/service.js";
import { rehearse } from "../../clusters/transact.js";
import { parsedOrNull, validateCluster } from "../../clusters/validate.js";
import { quotaNames } from "../../core/project.js";
import { footprintOf } from "../../core/quota.js";
import type { Snapshot } from "../../core/reconcile.js";
import type { Answer } from "../route.js";
import { nullable, object, oneOf } from "../schemas.js";
import { changedPicture, Picture } from "./picture.js";
import { ClusterSpec, type Draft } from "./specs.js";
import { stage } from "./stage.js";
import { Cost, clusterSpecView, costOf, typeNameIn } from "./views.js";

export const Preview = object(
  {
    spec: ClusterSpec,
    picture: Picture,
    cost: object({ before: nullable(Cost), after: nullable(Cost) }, { description: "null without prices, and before a new cluster." }),
    quota: Type.Array(object({ name: oneOf(quotaNames), before: Type.Number(), after: Type.Number(), limit: nullable(Type.Number()) }), {
      description: "The project's use, once the change has finished.",
    }),
    over_quota: nullable(Type.String({ description: "Why the quota of the project or of the organization refuses the draft." })),
  },
  { title: "Preview" },
);
export type Preview = Answer<Static<typeof Preview>>;

export async function snapshotIn(change: Change, name: string): Promise<Snapshot> {
  const cluster = await change.cluster(name);
  return { cluster, parts: await change.parts(cluster) };
}

export interface Rehearsal {
  readonly preview: Preview;
  readonly snapshot: Snapshot;
  readonly shard: string;
}

export const rehearseDraft = ({ db, webhook }: Service, caller: Caller, draft: Draft): Promise<Rehearsal> =>
  rehearse(db, caller, async (change, overQuota) => {
    const { project, transaction: tx } = change;
    const old = draft.create ? null : await snapshotIn(change, draft.name);
    const used = await projectFootprint(tx, project);
    await stage(change, webhook, draft);
    const snapshot = await snapshotIn(change, draft.name);
    const before = old && parsedOrNull(old.cluster, old.parts);
    const after = validateCluster(snapshot.cluster, snapshot.parts);
    const had = old ? [old.cluster, ...old.parts] : [];
    const has = [snapshot.cluster, ...snapshot.parts];
    const finished = has.filter(({ status }) => status !== "DELETING").map((one) => ({ ...one, applied: null }));
    const less = footprintOf(had, project.settings);
    const more = footprintOf(finished, project.settings);
    const pricing = await pricingAt(tx, new Date());
    const { shard } = await tx.selectFrom("clusters").select("shard").where("id", "=", snapshot.cluster.id).executeTakeFirstOrThrow();
    const preview = {
      spec: clusterSpecView(project, snapshot.cluster, after),
      picture: changedPicture(before && { spec: before, resources: had }, { spec: after, resources: has }, typeNameIn(project)),
      cost: { before: costOf(before, pricing), after: costOf(after, pricing) },
      quota: quotaNames.map((name) => ({
        name,
        before: used[name],
        after: used[name] - less[name] + more[name],
        limit: project.quota[name] ?? null,
      })),
      over_quota: await overQuota(),
    };
    return { preview, snapshot, shard };
  });
