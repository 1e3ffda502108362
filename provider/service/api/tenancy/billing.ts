// Usage, invoices and the FOCUS export.
import { Type } from "@sinclair/typebox";
import { monthOf, type Period, parseMonth } from "../../../fleet/billing/period.js";
import { dailyUsage } from "../../billing/daily.js";
import { findInvoice, focusExport, listInvoices, monthName } from "../../billing/invoices.js";
import { Refusal } from "../../core/errors.js";
import type { Database } from "../../store/database.js";
import type { Identity } from "../../tenancy/identity.js";
import { inProject, wide } from "../access.js";
import { raw, route } from "../route.js";
import { nullable, object, Time } from "../schemas.js";
import { auditWide, listOf } from "./shared.js";

const tag = "Usage";
const billing = wide("read-billing");
const Month = Type.String({ pattern: "^[2-9][0-9]{3}-(0[1-9]|1[0-2])$", description: 'In UTC, such as "2026-12".' });
const InMonth = object({ month: Type.Optional(Month) });
const Amount = Type.String({ description: "An exact decimal number." });
const Unpriced = Type.Array(Type.String(), { description: "Meters that were used but have no price. They keep the invoice open." });
const priced = { project: Type.String(), meter: Type.String(), unit: Type.String(), quantity: Amount, cost: Amount };

const Usage = object(
  {
    month: Month,
    currency: nullable(Type.String()),
    total: Amount,
    unpriced: Unpriced,
    items: Type.Array(object({ day: Type.String({ format: "date" }), cluster: nullable(Type.String()), ...priced })),
  },
  { title: "Usage" },
);

const Invoice = object(
  {
    month: Month,
    currency: Type.String(),
    total: Amount,
    unpriced: Unpriced,
    closed_at: nullable(Time),
    number: nullable(Type.String({ description: "An open invoice has none, and still changes." })),
    amount_due: Type.String({ description: "The total, rounded to the currency's smallest unit." }),
    lines: Type.Array(object({ ...priced, description: Type.String() })),
  },
  { title: "Invoice" },
);

async function usageOf(db: Database, { organization }: Identity, given: string | undefined, only: { projectId?: string } = {}) {
  const now = new Date();
  const month = given === undefined ? monthOf(now.getTime()) : parseMonth(given);
  return { month: monthName(month), ...(await dailyUsage(db, { organization, month, now, ...only })) };
}

async function ofMonth<T>(given: string, find: (month: Period, now: Date) => Promise<T | undefined>): Promise<T> {
  const found = await find(parseMonth(given), new Date());
  if (found === undefined) throw new Refusal("not-found", `There is no invoice for ${given}: it has not begun, or no prices apply in it.`);
  return found;
}

export const billingRoutes = [
  route({
    id: "DescribeProjectUsage",
    method: "GET",
    path: "/projects/{project}/usage",
    tag,
    summary: "Show the project's usage and cost in a month, by day, cluster and meter",
    access: inProject("read"),
    query: InMonth,
    answer: Usage,
    handle: ({ who, query, service }) => usageOf(service.db, who.identity, query.month, { projectId: who.project.id }),
  }),
  route({
    id: "DescribeUsage",
    method: "GET",
    path: "/organization/usage",
    tag,
    summary: "Show the usage and cost of all projects in a month, by day, cluster and meter",
    access: billing,
    query: InMonth,
    answer: Usage,
    handle: ({ who, query, service }) => usageOf(service.db, who, query.month),
  }),
  route({
    id: "ListInvoices",
    method: "GET",
    path: "/organization/invoices",
    tag,
    summary: "List the invoices, newest first",
    access: billing,
    answer: listOf(Invoice),
    handle: async ({ who, service }) => ({ items: await listInvoices(service.db, who.organization, new Date()) }),
  }),
  route({
    id: "DescribeInvoice",
    method: "GET",
    path: "/organization/invoices/{month}",
    tag,
    summary: "Show the invoice of a month",
    access: billing,
    params: { month: Month },
    answer: Invoice,
    handle: ({ who, params, service }) => ofMonth(params.month, (month, now) => findInvoice(service.db, who.organization, month, now)),
  }),
  route({
    id: "ExportInvoice",
    method: "GET",
    path: "/organization/invoices/{month}/focus",
    tag,
    summary: "Export the charges of an invoice",
    access: billing,
    params: { month: Month },
    answer: raw("text/csv", "FOCUS 1.2. The column BilledCost adds up to the invoice's total."),
    async handle(request) {
      const { who, params, service } = request;
      const csv = await ofMonth(params.month, (month, now) => focusExport(service.db, who.organization, month, now));
      await auditWide(service.db, request, params.month);
      const file = `${who.organization.name}-${params.month}.csv`;
      return new Response(csv, { headers: { "content-disposition": `attachment; filename="${file}"` } });
    },
  }),
] as const;
