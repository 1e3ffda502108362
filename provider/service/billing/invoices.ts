// Invoices. One is computed on request while its month is open, and stored when it closes. The database refuses to change a stored one.
import { promisify } from "node:util";
import { gunzip, gzip } from "node:zlib";
import type { Charge, Named } from "../../fleet/billing/charges.js";
import { type Decimal, formatDecimal, roundDecimal } from "../../fleet/billing/decimal.js";
import { focusCsv } from "../../fleet/billing/focus.js";
import { hostedColumns } from "../../fleet/billing/hosted.js";
import { hourMs, monthOf, type Period, timestamp } from "../../fleet/billing/period.js";
import type { Log } from "../core/log.js";
import { audit } from "../store/audit.js";
import type { Database } from "../store/database.js";
import type { InvoiceSummary } from "../store/tenancy-tables.js";
import { type Billing, readBilling } from "./prices.js";
import { monthUsage } from "./usage.js";

const pack = promisify(gzip);
const unpack = promisify(gunzip);

/** A month closes this long after its end, so that the last hours of hosted control planes have arrived. */
const graceMs = 48 * hourMs;

export const monthName = ({ start }: Period): string => timestamp(start).slice(0, 7);

export interface Invoice extends InvoiceSummary {
  readonly month: string;
  /** Both are null while it is open. */
  readonly number: string | null;
  readonly closed_at: string | null;
  readonly unpriced: readonly string[];
}

function summaryOf(charges: readonly Charge[], currency: string): InvoiceSummary {
  const sums = new Map<string, { readonly first: Charge; readonly quantity: Decimal; readonly cost: Decimal }>();
  for (const charge of charges) {
    const key = JSON.stringify([charge.resource.subAccount?.name, charge.meter.id]);
    const { first = charge, quantity = 0n, cost = 0n } = sums.get(key) ?? {};
    sums.set(key, { first, quantity: quantity + (charge.kind === "usage" ? charge.quantity : 0n), cost: cost + charge.cost });
  }
  const lines = [...sums].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, line]) => line);
  const total = lines.reduce((sum, { cost }) => sum + cost, 0n);
  const places = new Intl.NumberFormat("en", { style: "currency", currency }).resolvedOptions().maximumFractionDigits ?? 2;
  return {
    currency,
    total: formatDecimal(total),
    amount_due: formatDecimal(roundDecimal(total, places), places),
    lines: lines.map(({ first: { resource, meter }, quantity, cost }) => ({
      project: resource.subAccount?.name ?? "",
      meter: meter.id,
      description: meter.description,
      unit: meter.unit,
      quantity: formatDecimal(quantity),
      cost: formatDecimal(cost),
    })),
  };
}

/** undefined if no prices apply in the month, or it has not begun. */
async function draftOf(db: Database, { provider, lists }: Billing, organization: Named, month: Period, now: Date) {
  const [first] = lists;
  if (!first || first.validFrom >= month.end || month.start > now.getTime()) return undefined;
  const { charges, unpriced } = await monthUsage(db, { organization, month, now }, lists);
  const csv = (invoiceId?: string): string =>
    [...focusCsv(charges, { provider, customColumns: hostedColumns, ...(invoiceId ? { invoiceId } : {}) })].join("");
  return { summary: summaryOf(charges, first.currency), unpriced, csv };
}

const stored = (db: Database, { id }: Named) => db.selectFrom("invoices").where("organization_id", "=", id);

export async function findInvoice(db: Database, organization: Named, month: Period, now: Date): Promise<Invoice | undefined> {
  const name = monthName(month);
  const row = await stored(db, organization).select(["number", "summary", "closed_at"]).where("month", "=", name).executeTakeFirst();
  if (row) return { ...row.summary, month: name, number: row.number, closed_at: row.closed_at.toISOString(), unpriced: [] };
  const draft = await draftOf(db, await readBilling(db), organization, month, now);
  return draft && { ...draft.summary, month: name, number: null, closed_at: null, unpriced: draft.unpriced };
}

export async function focusExport(db: Database, organization: Named, month: Period, now: Date): Promise<string | undefined> {
  const row = await stored(db, organization).select("focus").where("month", "=", monthName(month)).executeTakeFirst();
  return row ? (await unpack(row.focus)).toString() : (await draftOf(db, await readBilling(db), organization, month, now))?.csv();
}

/** The months from the organization's first priced usage until `now`, oldest first. */
async function billedMonths(db: Database, { lists: [first] }: Billing, { id }: Named, now: Date): Promise<readonly Period[]> {
  const { since } = await db
    .selectFrom("usage_intervals as u")
    .innerJoin("projects as p", "p.id", "u.project_id")
    .select((row) => row.fn.min("u.started_at").as("since"))
    .where("p.organization_id", "=", id)
    .executeTakeFirstOrThrow();
  const months: Period[] = [];
  if (!first || !since) return months;
  for (let month = monthOf(Math.max(first.validFrom, since.getTime())); month.start <= now.getTime(); month = monthOf(month.end))
    months.push(month);
  return months;
}

/** Newest first. */
export async function listInvoices(db: Database, organization: Named, now: Date): Promise<readonly Invoice[]> {
  const closed = (await stored(db, organization).select("month").execute()).map(({ month }) => Date.parse(month));
  const open = (await billedMonths(db, await readBilling(db), organization, now)).map(({ start }) => start);
  const invoices: Invoice[] = [];
  for (const start of [...new Set([...closed, ...open])].sort((a, b) => b - a))
    invoices.push(...[(await findInvoice(db, organization, monthOf(start), now)) ?? []].flat());
  return invoices;
}

/** Any number of runners may call it at once. A month with a meter that has no price stays open. */
export async function closeInvoices(db: Database, log: Log, now: Date): Promise<void> {
  const billing = await readBilling(db);
  if (billing.lists.length === 0) return;
  for (const organization of await db.selectFrom("organizations").select(["id", "name"]).execute()) {
    const closed = new Set((await stored(db, organization).select("month").execute()).map(({ month }) => month));
    for (const period of await billedMonths(db, billing, organization, now)) {
      const month = monthName(period);
      const draft = !closed.has(month) && period.end + graceMs <= now.getTime() && (await draftOf(db, billing, organization, period, now));
      if (!draft) continue;
      if (draft.unpriced.length > 0) {
        log("warn", "an invoice stays open, because prices are missing", {
          organization: organization.name,
          month,
          meters: draft.unpriced,
        });
        continue;
      }
      const number = `${organization.name}-${month}`;
      const row = { organization_id: organization.id, month, number, closed_at: now, total: draft.summary.total };
      const values = { ...row, summary: JSON.stringify(draft.summary), focus: await pack(draft.csv(number)) };
      await db.transaction().execute(async (tx) => {
        const insert = tx.insertInto("invoices").values(values);
        if (
          await insert
            .onConflict((conflict) => conflict.doNothing())
            .returning("number")
            .executeTakeFirst()
        )
          await audit(tx, {
            projectId: null,
            organizationId: organization.id,
            actor: "service",
            operation: "CloseInvoice",
            target: number,
          });
      });
    }
  }
}
