// Writes charges as CSV in the FinOps Open Cost and Usage Specification (FOCUS), version 1.2.
import type { Charge } from "./charges.js";
import { type Decimal, formatDecimal } from "./decimal.js";
import { monthOf, timestamp } from "./period.js";

export interface FocusOptions {
  /** The operator's name: provider, publisher and issuer of the invoice. */
  readonly provider: string;
  /** Of a closed invoice. */
  readonly invoiceId?: string;
  /** The keys of `UsageRecord.extra` to write. Each starts with "x_". */
  readonly customColumns?: readonly string[];
}

type Cell = string | number | Decimal | undefined;

/**
 * RFC 4180 quoting. A spreadsheet evaluates a cell that starts like a formula even if it is quoted, so such text gets a leading
 * apostrophe. Text that starts with an apostrophe gets one too, so that removing the first always gives the original.
 */
export function csvText(text: string): string {
  const inert = /^(?:['\t\r\n]|\s*[=+\-@＝＋－＠])/.test(text) ? `'${text}` : text;
  return /[",;\t\r\n]|^\s|\s$/.test(inert) ? `"${inert.replaceAll('"', '""')}"` : inert;
}

// Decimals always have a point, so that a reader that guesses types takes no column of money for integers.
const csvCell = (cell: Cell): string =>
  typeof cell === "string" ? csvText(cell) : typeof cell === "bigint" ? formatDecimal(cell, 1) : String(cell ?? "");

type Column = (charge: Charge, options: FocusOptions) => Cell;

const ofUsage =
  (cell: (charge: Extract<Charge, { kind: "usage" }>) => Cell): Column =>
  (charge) =>
    charge.kind === "usage" ? cell(charge) : undefined;
const none: Column = () => undefined;
const cost: Column = (charge) => charge.cost;
const provider: Column = (_, options) => options.provider;
const price = ofUsage((charge) => charge.price);
const quantity = ofUsage((charge) => charge.quantity);
const unit = ofUsage(({ meter }) => meter.unit);

const columns: Readonly<Record<string, Column>> = {
  BilledCost: cost,
  BillingAccountId: ({ resource }) => resource.account.id,
  BillingAccountName: ({ resource }) => resource.account.name,
  BillingCurrency: ({ currency }) => currency,
  BillingPeriodEnd: ({ period }) => timestamp(monthOf(period.start).end),
  BillingPeriodStart: ({ period }) => timestamp(monthOf(period.start).start),
  ChargeCategory: ({ kind }) => (kind === "usage" ? "Usage" : "Credit"),
  ChargeClass: none,
  ChargeDescription: ({ meter }) => meter.description,
  ChargeFrequency: ({ kind }) => (kind === "usage" ? "Usage-Based" : "One-Time"),
  ChargePeriodEnd: ({ period }) => timestamp(period.end),
  ChargePeriodStart: ({ period }) => timestamp(period.start),
  // The rules for ConsumedQuantity refer to this column, and the validator fails them without it.
  CommitmentDiscountStatus: none,
  ConsumedQuantity: quantity,
  ConsumedUnit: unit,
  ContractedCost: cost,
  ContractedUnitPrice: price,
  EffectiveCost: cost,
  InvoiceId: (_, { invoiceId }) => invoiceId,
  InvoiceIssuerName: provider,
  ListCost: cost,
  ListUnitPrice: price,
  PricingCategory: ofUsage(() => "Standard"),
  PricingCurrency: ({ currency }) => currency,
  PricingCurrencyContractedUnitPrice: price,
  PricingCurrencyEffectiveCost: cost,
  PricingCurrencyListUnitPrice: price,
  PricingQuantity: quantity,
  PricingUnit: unit,
  ProviderName: provider,
  PublisherName: provider,
  RegionId: ({ resource }) => resource.region,
  RegionName: ({ resource }) => resource.region,
  ResourceId: ({ resource }) => resource.id,
  ResourceName: ({ resource }) => resource.name,
  ResourceType: ({ resource }) => resource.type,
  ServiceCategory: ({ meter }) => meter.category[0],
  ServiceName: ({ meter }) => meter.service,
  ServiceSubcategory: ({ meter }) => meter.category[1],
  SkuId: ofUsage(({ meter }) => meter.id),
  SkuMeter: ofUsage(({ meter }) => meter.description),
  SkuPriceDetails: none,
  SkuPriceId: ofUsage(({ meter, pricedFrom }) => `${meter.id}@${timestamp(pricedFrom)}`),
  SubAccountId: ({ resource }) => resource.subAccount?.id,
  SubAccountName: ({ resource }) => resource.subAccount?.name,
  Tags: ({ resource: { tags = {} } }) => (Object.keys(tags).length > 0 ? JSON.stringify(tags) : undefined),
};

/** The header, then one row for each charge. Each string ends with its line break. */
export function* focusCsv(charges: Iterable<Charge>, options: FocusOptions): Generator<string> {
  const { customColumns = [] } = options;
  const written: Readonly<Record<string, Column>> = {
    ...columns,
    ...Object.fromEntries(customColumns.map((name) => [name, ofUsage(({ extra }) => extra?.[name])])),
  };
  const cells = Object.values(written);
  yield `${Object.keys(written).map(csvText).join(",")}\r\n`;
  for (const charge of charges) yield `${cells.map((cell) => csvCell(cell(charge, options))).join(",")}\r\n`;
}
