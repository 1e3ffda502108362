// honest-paas usage: what hosted control planes used in a month, and what it costs.
import { existsSync } from "node:fs";
import { resolve } from "node:path";
import { UserError } from "../../base/user-error.js";
import { pricingIn, targetIn } from "../../cluster/hosted/usage/attributes.js";
import { readUsage } from "../../cluster/hosted/usage/read.js";
import { focusCsv } from "../../fleet/billing/focus.js";
import { hostedColumns } from "../../fleet/billing/hosted.js";
import { monthOf, type Period, parseMonth, timestamp } from "../../fleet/billing/period.js";
import { parsePricing } from "../../fleet/billing/prices.js";
import { containsStack, stackFolder } from "../../terraform/runner/state.js";
import { type Command, type FlagValues, first, has, type Io } from "../command.js";
import { fleetFlag, readFleet } from "../fleet/file.js";
import { type StoredShard, shardsIn, withManagement } from "../fleet/shards.js";
import { chargesIn, type ShardUsage, usageLines } from "./table.js";

const formats = new Map([
  ["table", "table"],
  ["focus", "focus"],
  ["csv", "focus"],
]);

function foldersOf(flags: FlagValues, io: Io): readonly string[] {
  if (flags.stack && flags.fleet) throw new UserError("--stack and --fleet cannot be used together.");
  if (flags.stack) return [...new Set(flags.stack.map((folder) => stackFolder(resolve(io.cwd, folder))))];
  const isFleet = has(flags, "fleet") || existsSync(resolve(io.cwd, "fleet.yaml")) || !containsStack(io.cwd);
  return isFleet ? readFleet(flags, io).shards : [stackFolder(io.cwd)];
}

async function usageOf(shard: StoredShard, month: Period, flags: FlagValues, { signal }: Io): Promise<ShardUsage> {
  const target = targetIn(shard.attributes) ?? undefined;
  const onlyTarget = has(flags, "from-target");
  if (onlyTarget && !target) throw new UserError(`--from-target needs a backup_target, and shard "${shard.name}" has none.`);
  // The cluster has this month and the previous one, so the bucket need not be reachable for those.
  const isArchived = month.end < monthOf(Date.now()).start;
  const source = { shard: shard.name, signal, target: onlyTarget || isArchived ? target : undefined };
  const usage = await (onlyTarget ? readUsage(source, month) : withManagement(shard, (client) => readUsage({ ...source, client }, month)));
  const accounts = flags.account;
  return {
    usage: usage.filter(({ account }) => accounts?.includes(account) ?? true),
    pricing: parsePricing(pricingIn(shard.attributes), `pricing of shard "${shard.name}"`),
  };
}

function writeFocus(shards: readonly ShardUsage[], month: Period, provider: string, io: Io): void {
  // A missing price must stop the command before it has written half a file.
  for (const _ of chargesIn(shards, month));
  let chunk = "";
  for (const line of focusCsv(chargesIn(shards, month), { provider, customColumns: hostedColumns })) {
    chunk += line;
    if (chunk.length < 1 << 16) continue;
    io.out(chunk);
    chunk = "";
  }
  io.out(chunk);
}

async function run(flags: FlagValues, io: Io): Promise<number> {
  const format = formats.get(first(flags, "format")?.trim().toLowerCase() ?? "table");
  if (format === undefined) throw new UserError(`--format is "${first(flags, "format")}". Allowed: table, focus.`);
  const given = first(flags, "month");
  const month = given === undefined ? monthOf(Date.now()) : parseMonth(given);
  const shards: ShardUsage[] = [];
  const unpriced: string[] = [];
  for (const shard of await shardsIn(foldersOf(flags, io), io)) {
    const found = await usageOf(shard, month, flags, io);
    shards.push(found);
    if (found.pricing.length === 0 && found.usage.length > 0) unpriced.push(`"${shard.name}"`);
  }
  const noPrices = `No pricing is set on shard ${unpriced.join(", ")}`;
  if (format === "focus") {
    if (unpriced.length > 0) throw new UserError(`${noPrices}, and FOCUS needs costs. Set pricing and apply; it covers past usage too.`);
    writeFocus(shards, month, first(flags, "provider") ?? "honest-paas", io);
  } else if (shards.some(({ usage }) => usage.length > 0)) {
    io.out(`${usageLines(shards, month, unpriced.length === 0).join("\n")}\n`);
    if (unpriced.length > 0) io.say(`${noPrices}, so no costs are shown.`);
  } else io.out(`No usage in ${timestamp(month.start).slice(0, 7)}.\n`);
  return 0;
}

export const usage: Command = {
  name: "usage",
  summary: "Show what hosted control planes used in a month and what it costs, as a table or as FOCUS 1.2 CSV.",
  details: [
    "Reads the prices from the shards' Terraform states, and the usage from their management clusters and backup targets. The current month is up to five minutes behind.",
    "A cluster's monthly cap counts over all shards that it ran in, so pass all of them.",
  ],
  flags: [
    { ...fleetFlag, help: "The fleet file that lists the shards. Default: fleet.yaml, if it exists." },
    {
      name: "stack",
      value: "FOLDER",
      many: true,
      help: "A stack with shards, instead of a fleet file. Can be repeated. Default: this folder.",
    },
    { name: "month", value: "YYYY-MM", help: "The calendar month, in UTC. Default: the current one." },
    { name: "format", value: "FORMAT", help: "table, or focus for CSV with a row for each cluster, hour and meter. Default: table." },
    { name: "account", value: "NAME", many: true, help: "Only clusters with this control_plane.hosted.account. Can be repeated." },
    { name: "provider", value: "NAME", help: "Your name as provider and invoice issuer in the CSV. Default: honest-paas." },
    { name: "from-target", help: "Read only the closed days in the backup target, for when a management cluster is lost." },
  ],
  run,
};
