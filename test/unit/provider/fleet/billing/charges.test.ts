import { expect, it } from "vitest";
import { chargesOf } from "../../../../../provider/fleet/billing/charges.js";
import { formatDecimal, parseDecimal, quantityOf, roundDecimal } from "../../../../../provider/fleet/billing/decimal.js";
import { csvText, focusCsv } from "../../../../../provider/fleet/billing/focus.js";
import { type HostedHour, hostedRecords } from "../../../../../provider/fleet/billing/hosted.js";
import { parseMonth } from "../../../../../provider/fleet/billing/period.js";
import { parsePricing } from "../../../../../provider/fleet/billing/prices.js";

const prices = {
  currency: "EUR",
  base_hour: "0.1",
  cpu_core_hour: "0.2",
  memory_gib_hour: "0.01",
  disk_gib_hour: "0.001",
  dedicated_member_hour: "0.5",
};
const january = { valid_from: "2026-01-01", ...prices };
/** One member with 1 GiB of memory and 10 GiB of disk. */
const hour = (cores: number): HostedHour => ({
  seconds: 3600,
  free_seconds: 0,
  gap_seconds: 0,
  member_seconds: 3600,
  cpu_milliseconds: cores * 3_600_000,
  memory_byte_seconds: 3600 * 2 ** 30,
  disk_mib_seconds: 3600 * 10_240,
});
const charges = (cores: Readonly<Record<string, number>>, pricing: readonly object[] = [january]) => {
  const hours = Object.fromEntries(Object.entries(cores).map(([at, used]) => [`2026-${at}:00:00Z`, hour(used)]));
  const records = hostedRecords({ shard: "one", uid: "u", cluster: "shop", account: "acme", hours });
  return [...chargesOf([{ records, pricing: parsePricing(pricing) }], parseMonth("2026-11"))];
};

it.each([
  ["use below the cap", { "11-01T00": 1 }, [january], "0.32"],
  ["use above the cap, with disks apart", { "11-01T00": 9 }, [january], "0.51"],
  ["a busy hour within an idle month", { "11-01T00": 3, "11-02T00": 0 }, [january], "0.84"],
  ["only the hours of the month", { "10-31T23": 1, "11-30T23": 1, "12-01T00": 1 }, [january], "0.32"],
  [
    "a change of prices",
    { "11-15T07": 1, "11-15T08": 1 },
    [{ ...prices, valid_from: "2026-11-15T09:00:00+01:00", base_hour: 0 }, january],
    "0.54",
  ],
  [
    "a change of the cap",
    { "11-14T23": 9, "11-15T00": 9 },
    [january, { ...prices, valid_from: "2026-11-15", dedicated_member_hour: "1" }],
    "1.52",
  ],
])("bills %s", (_, cores, pricing, total) => {
  expect(formatDecimal(charges(cores, pricing).reduce((sum, { cost }) => sum + cost, 0n))).toBe(total);
});

it("names the hour that has no price", () => {
  expect(() => charges({ "11-01T00": 1 }, [{ ...prices, valid_from: "2026-11-02" }])).toThrow(
    /No price for base_hour at 2026-11-01T00:00:00Z.*"shop"/,
  );
});

it.each([
  [{ valid_from: "2026-02-30" }, "pricing[1].valid_from"],
  [{ valid_from: "2026-02-01T08:30:00Z" }, "a date or a full hour"],
  [{ valid_from: "2026-01-01T00:00Z" }, "different from that of every other entry"],
  [{ currency: "€" }, 'ISO 4217 code, such as "EUR"; got "€"'],
  [{ base_hour: "0,5" }, "pricing[1].base_hour"],
  [{ base_hour: "-1" }, "0 or more"],
  [{ base_hour: "0.0000000001" }, "at most 9 places"],
])("refuses the pricing %j", (wrong, message) => {
  expect(() => parsePricing([january, { ...prices, valid_from: "2026-02-01", ...wrong }])).toThrow(message);
});

it("accepts ordinary spellings of prices", () => {
  const [list] = parsePricing([{ valid_from: new Date("2026-01-01"), currency: "eur", a: 1e-7, b: " .50 ", c: "2.0000000000" }]);
  expect([list?.currency, ...[...(list?.prices.values() ?? [])].map((price) => formatDecimal(price))]).toEqual([
    "EUR",
    "0.0000001",
    "0.5",
    "2",
  ]);
});

it("rounds quantities down and totals half away from zero", () => {
  expect(formatDecimal(quantityOf(2, 3))).toBe("0.666666");
  expect(["0.005", "-0.005", "-0.004"].map((text) => formatDecimal(roundDecimal(parseDecimal(text) ?? 0n, 2), 2))).toEqual([
    "0.01",
    "-0.01",
    "0.00",
  ]);
});

it("writes the cap as one negative Credit row for the month, and ends periods exclusively", () => {
  const [head = [], ...rows] = [...focusCsv(charges({ "11-30T23": 9 }), { provider: "Example" })].map((line) => line.trimEnd().split(","));
  const shown = ["ChargeCategory", "BilledCost", "ChargePeriodStart", "ChargePeriodEnd"];
  expect(rows.slice(-2).map((row) => shown.map((name) => row[head.indexOf(name)]))).toEqual([
    ["Usage", "0.01", "2026-11-30T23:00:00Z", "2026-12-01T00:00:00Z"],
    ["Credit", "-1.41", "2026-11-01T00:00:00Z", "2026-12-01T00:00:00Z"],
  ]);
});

it.each([
  ["Müller", "Müller"],
  ['a,"b"\r\nc', '"a,""b""\r\nc"'],
  ["=1+1", "'=1+1"],
  [" @SUM(A1)", "' @SUM(A1)"],
  ["-2", "'-2"],
  ["a;=1", '"a;=1"'],
  ["'quoted", "''quoted"],
])("keeps %j text in CSV", (text, cell) => {
  expect(csvText(text)).toBe(cell);
});
