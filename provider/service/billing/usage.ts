// An organization's usage and charges in one month, from the stored intervals and the meters of hosted control planes.
import { type BilledResource, type Charge, chargesOf, type Named, type UsageRecord } from "../../fleet/billing/charges.js";
import { quantityOf } from "../../fleet/billing/decimal.js";
import { hostedRecords } from "../../fleet/billing/hosted.js";
import { hourMs, type Period, timestamp } from "../../fleet/billing/period.js";
import { type PriceList, priceListAt } from "../../fleet/billing/prices.js";
import type { Database } from "../store/database.js";
import { meterOf } from "./metered.js";

const dayMs = 24 * hourMs;

export interface Selection {
  readonly organization: Named;
  /** @default all of its projects */
  readonly projectId?: string;
  readonly month: Period;
  /** Objects that still exist count until then. */
  readonly now: Date;
}

export interface ClusterResource extends BilledResource {
  readonly subAccount: Named;
  /** null for the project's network and addresses. */
  readonly cluster: string | null;
}

export interface MonthUsage {
  /** Their resources are ClusterResources, like those of the charges. */
  readonly records: readonly UsageRecord[];
  readonly charges: readonly Charge[];
  /** Meters that were used while a price list applied that lacks them. They have records, but no charges. */
  readonly unpriced: readonly string[];
}

/** A record of an interval covers a day, or the part of it that has one price. */
const spanEnd = (start: number, lists: readonly PriceList[]): number =>
  Math.min(start - (start % dayMs) + dayMs, ...lists.map(({ validFrom }) => validFrom).filter((from) => from > start));

async function intervalRecords(db: Database, projects: ReadonlyMap<string, Named>, at: Selection, lists: readonly PriceList[]) {
  const { month, now, organization: account } = at;
  const rows = await db
    .selectFrom("usage_intervals")
    .selectAll()
    .where("project_id", "in", [...projects.keys()])
    .where("started_at", "<", new Date(month.end))
    .where((row) => row.or([row("ended_at", "is", null), row("ended_at", ">", new Date(month.start))]))
    .orderBy("id")
    .execute();
  const spans: Period[] = [];
  for (let start = month.start; start < month.end; start = spanEnd(start, lists)) spans.push({ start, end: spanEnd(start, lists) });
  return rows.flatMap((row) => {
    const meter = meterOf(row.meter);
    const resource: ClusterResource = {
      id: `${row.cluster_id}/${row.object}`,
      name: row.name,
      type: meter.service === "Machines" ? "Machine" : meter.description,
      account,
      subAccount: projects.get(row.project_id) as Named,
      tags: row.tags,
      cluster: row.cluster_name,
    };
    return spans.flatMap(({ start, end }): readonly UsageRecord[] => {
      const ms = Math.min(end, (row.ended_at ?? now).getTime()) - Math.max(start, row.started_at.getTime());
      return ms > 0 ? [{ resource, meter, hour: start, quantity: quantityOf(BigInt(ms) * BigInt(row.quantity), hourMs) }] : [];
    });
  });
}

async function meterRecords(db: Database, projects: ReadonlyMap<string, Named>, { month, organization: account }: Selection) {
  const rows = await db
    .selectFrom("hosted_usage as u")
    .innerJoin("billed_clusters as c", "c.id", "u.cluster_id")
    .select(["u.uid", "u.shard", "u.hour", "u.used", "c.project_id", "c.name", "c.tags"])
    .where("c.project_id", "in", [...projects.keys()])
    .where("u.hour", ">=", new Date(month.start))
    .where("u.hour", "<", new Date(month.end))
    .orderBy("u.uid")
    .orderBy("u.hour")
    .orderBy("u.shard")
    .execute();
  return rows.flatMap(({ uid, shard, hour, used, project_id: id, name, tags }) => {
    const owner: Partial<ClusterResource> = { account, subAccount: projects.get(id) as Named, tags, cluster: name };
    return [...hostedRecords({ shard, uid, cluster: name, account: id, hours: { [timestamp(hour.getTime())]: used } }, owner)];
  });
}

/** Usage from before the first price list is free. Without a price for the cap's meter, there is no cap. */
export async function monthUsage(db: Database, selection: Selection, lists: readonly PriceList[]): Promise<MonthUsage> {
  const { organization, projectId, month } = selection;
  const all = await db.selectFrom("projects").select(["id", "name"]).where("organization_id", "=", organization.id).execute();
  // FOCUS wants a string, and readers of CSV take twelve digits for a number.
  const projects = new Map(all.filter(({ id }) => id === (projectId ?? id)).map(({ id, name }) => [id, { id: `project-${id}`, name }]));
  if (projects.size === 0) return { records: [], charges: [], unpriced: [] };
  const daily = await intervalRecords(db, projects, selection, lists);
  const hourly = await meterRecords(db, projects, selection);
  const hasPrice = ({ meter, hour }: UsageRecord): boolean | undefined => priceListAt(lists, hour)?.prices.has(meter.id);
  const charged = (records: readonly UsageRecord[]): Charge[] => [
    ...chargesOf([{ records: records.filter(hasPrice), pricing: lists }], month),
  ];
  const records = [...daily, ...hourly].filter(({ meter }) => meter.cap !== "limit");
  return {
    records,
    charges: [
      ...charged(daily).map((charge) => ({ ...charge, period: { start: charge.period.start, end: spanEnd(charge.period.start, lists) } })),
      ...charged(hourly),
    ],
    unpriced: [...new Set(records.filter((record) => hasPrice(record) === false).map(({ meter }) => meter.id))].sort(),
  };
}
