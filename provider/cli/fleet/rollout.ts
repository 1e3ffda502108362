// honest-paas fleet rollout: flags, confirmation and output.
import { systemClock } from "../../base/clock.js";
import { inParallel } from "../../base/parallel.js";
import { UserError } from "../../base/user-error.js";
import { table } from "../../cluster/health/status/format.js";
import { list } from "../../cluster/lifecycle/rollout/name-list.js";
import { type Command, type FlagValues, has, type Io } from "../command.js";
import { type Fleet, type FleetStack, fleetFlag, readFleet } from "./file.js";
import { type RolloutEvent, rollOut, wavesEvent } from "./rollout-loop.js";
import { shardsIn } from "./shards.js";
import { targetOf } from "./target.js";

const endings = {
  updated: "updated",
  failed: "failed",
  window: "waits for its next maintenance window",
  interrupted: "interrupted",
} as const;
const results = {
  done: "Done",
  halted: "Halted. Nothing was rolled back. Fix or revert the change, then run the same command again",
  waiting: "Stopped at a closed maintenance window. Run the same command again when it is open",
  interrupted: "Paused. Run the same command again to resume",
} as const;

function eventLines(event: RolloutEvent): readonly string[] {
  switch (event.event) {
    case "waves": {
      const rows = event.waves.map(({ shard, stage, clusters }) => [shard, stage, String(clusters.length), list(clusters)]);
      return [...(rows.length > 0 ? table(["SHARD", "WAVE", "COUNT", "STACKS"], rows) : []), `Up to date: ${event.unchanged.length}`];
    }
    case "start":
      return [`${event.stack}: updating (${event.shard}, ${event.stage})`];
    case "end":
      return [`${event.stack}: ${endings[event.result]}`];
    case "wait":
      return [`${event.reason === "soak" ? "soaking" : "waiting for a maintenance window"}${event.until ? ` until ${event.until}` : ""}`];
    case "result":
      return [
        ...event.problems.map(({ stack, reason }) => `! ${stack}: ${reason.replaceAll("\n", "\n  ")}`),
        `${results[event.result]} (${event.updated} updated, ${event.remaining} remaining).`,
      ];
    default:
      return event satisfies never;
  }
}

function stacksOf({ clusters }: Fleet, flags: FlagValues): readonly FleetStack[] {
  if (clusters.length === 0) throw new UserError("The fleet file lists no clusters. Add the folders of their stacks under clusters.");
  const skipped = (flags.skip ?? []).map((name) => name.replace(/^\.\/|\/$/g, ""));
  const unknown = skipped.find((name) => !clusters.some((stack) => stack.name === name));
  if (unknown !== undefined)
    throw new UserError(`--skip is "${unknown}". Allowed: a stack of the fleet file, such as "${clusters[0]?.name}".`);
  return clusters.filter(({ name }) => !skipped.includes(name));
}

async function run(flags: FlagValues, io: Io): Promise<number> {
  const json = has(flags, "json");
  const yes = has(flags, "yes");
  const dryRun = has(flags, "dry-run");
  if (json && !yes && !dryRun)
    throw new UserError("--json cannot prompt for confirmation. Add --yes, or omit --json to confirm interactively.");
  if (io.env.TF_DATA_DIR?.startsWith("/"))
    throw new UserError("TF_DATA_DIR is absolute, so all stacks would share it. Unset it, or make it relative.");
  const fleet = readFleet(flags, io);
  const stacks = stacksOf(fleet, flags);
  const emit = (event: RolloutEvent): void => io.out(`${json ? JSON.stringify(event) : eventLines(event).join("\n")}\n`);
  const shards = fleet.shards.length === 0 ? [] : (await shardsIn(fleet.shards, io)).map(({ name }) => name);
  io.say(`planning ${stacks.length} ${stacks.length === 1 ? "stack" : "stacks"}`);
  const targets = await inParallel(stacks, fleet.policy.maxParallel, (stack) => targetOf(stack, io, has(flags, "allow-destroy")));
  const rollout = { targets, shards, policy: fleet.policy };
  emit(wavesEvent(rollout));
  if (dryRun) {
    const failed = targets.filter(({ state }) => state === "failed");
    for (const { name, reason } of failed) io.say(`! ${name}: ${reason}`);
    return failed.length > 0 ? 1 : targets.some(({ state }) => state === "pending") ? 2 : 0;
  }
  if (
    !yes &&
    targets.some(({ state }) => state === "pending") &&
    (await io.ask?.('Update these stacks? Only "yes" is accepted: '))?.trim() !== "yes"
  ) {
    io.say("Nothing was changed. Confirm in a terminal, or pass --yes.");
    return 2;
  }
  return rollOut({ ...rollout, awaitWindows: !has(flags, "no-wait"), emit, clock: systemClock, signal: io.signal });
}

export const fleetRollout: Command = {
  name: "fleet rollout",
  summary: "Run converge over the clusters of a fleet in waves: a canary, 10 %, the rest, shard by shard.",
  details: [
    "Change the configuration of the clusters first, and run terraform init (and synth) in each stack. Every stack whose plan is not empty is updated.",
    "After each wave the rollout soaks and probes the updated clusters' APIs. It halts if an update fails or availability falls, and rolls nothing back. A cluster is updated only in its maintenance window.",
    "Ctrl-C pauses after the running applies; a second Ctrl-C interrupts Terraform. Run the command again at any time to resume, even after it was killed.",
    "Exit codes: 0 done, 1 halted or failed, 2 stopped with changes remaining, 130 interrupted.",
  ],
  flags: [
    fleetFlag,
    { name: "yes", help: "Skip the confirmation." },
    { name: "dry-run", help: "Plan every stack, show the waves and change nothing." },
    { name: "skip", value: "STACK", many: true, help: "Leave this stack out, named as in the output. Can be repeated." },
    { name: "no-wait", help: "Exit with 2 instead of waiting for a maintenance window." },
    { name: "allow-destroy", help: "Apply destroys that are not part of a rolling update. Without it such a stack counts as failed." },
    { name: "json", help: "Print one JSON object per line instead of text. Requires --yes or --dry-run." },
  ],
  run,
};
