// The table of honest-paas usage: one row for each cluster. Pure.

import { table } from "../../cluster/health/status/format.js";
import { type Charge, chargesOf } from "../../fleet/billing/charges.js";
import { type Decimal, formatDecimal, quantityOf, roundDecimal } from "../../fleet/billing/decimal.js";
import { type HostedHour, type HostedUsage, hostedRecords } from "../../fleet/billing/hosted.js";
import type { Period } from "../../fleet/billing/period.js";
import type { PriceList } from "../../fleet/billing/prices.js";

export interface ShardUsage {
  readonly usage: readonly HostedUsage[];
  readonly pricing: readonly PriceList[];
}

function* recordsOf(usage: readonly HostedUsage[]): ReturnType<typeof hostedRecords> {
  for (const day of usage) yield* hostedRecords(day);
}

export const chargesIn = (shards: readonly ShardUsage[], month: Period): Iterable<Charge> =>
  chargesOf(
    shards.map(({ usage, pricing }) => ({ records: recordsOf(usage), pricing })),
    month,
  );

const measures: readonly (readonly [title: string, field: keyof HostedHour, perUnit: number])[] = [
  ["HOURS", "seconds", 3600],
  ["FREE", "free_seconds", 3600],
  ["GAPS", "gap_seconds", 3600],
  ["CORE-H", "cpu_milliseconds", 3_600_000],
  ["MEMORY GIB-H", "memory_byte_seconds", 3600 * 2 ** 30],
  ["DISK GIB-H", "disk_mib_seconds", 3600 * 2 ** 10],
];

/** By currency. */
type Money = Map<string, Decimal>;

const shown = (value: Decimal): string => formatDecimal(roundDecimal(value, 2), 2);
const moneyText = (money: Money): string => [...money].map(([currency, amount]) => `${shown(amount)} ${currency}`).join(" + ") || "-";
const add = (money: Money, { currency, cost }: Charge): unknown => money.set(currency, (money.get(currency) ?? 0n) + cost);
/** An account's name may hold line breaks and escape codes. */
const printable = (text: string): string => text.replace(/\p{Cc}/gu, (sign) => `\\u${sign.charCodeAt(0).toString(16).padStart(4, "0")}`);

/** Without `priced` the costs are left out. */
export function usageLines(shards: readonly ShardUsage[], month: Period, priced: boolean): readonly string[] {
  const rows = new Map<string, { cluster: string; account: string; hours: HostedHour[]; credit: Money; cost: Money }>();
  for (const { uid, cluster, account, hours } of shards.flatMap(({ usage }) => usage)) {
    const row = rows.get(`${uid} ${account}`) ?? { cluster, account, hours: [] as HostedHour[], credit: new Map(), cost: new Map() };
    row.hours.push(...Object.values(hours));
    rows.set(`${uid} ${account}`, row);
  }
  const total: Money = new Map();
  for (const charge of priced ? chargesIn(shards, month) : []) {
    const row = rows.get(`${charge.resource.id} ${charge.resource.account.id}`);
    if (row && charge.kind === "credit") add(row.credit, charge);
    if (row) add(row.cost, charge);
    add(total, charge);
  }
  const body = [...rows.values()]
    .sort((a, b) => (`${a.account} ${a.cluster}` < `${b.account} ${b.cluster}` ? -1 : 1))
    .map(({ cluster, account, hours, credit, cost }) => [
      printable(account),
      cluster,
      ...measures.map(([, field, perUnit]) =>
        shown(
          quantityOf(
            hours.reduce((sum, hour) => sum + BigInt(hour[field]), 0n),
            perUnit,
          ),
        ),
      ),
      moneyText(credit),
      moneyText(cost),
    ]);
  const lines = table(["ACCOUNT", "CLUSTER", ...measures.map(([title]) => title), "CAP CREDIT", "COST"], body);
  return priced ? [...lines, "", `Total: ${moneyText(total)}`] : lines;
}
