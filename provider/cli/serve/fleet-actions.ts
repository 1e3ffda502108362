// What the operator's commands for runner groups, rollouts and exports do.
import { existsSync, mkdirSync, readdirSync, writeFileSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { systemClock } from "../../base/clock.js";
import { UserError } from "../../base/user-error.js";
import { detachCluster, type Export, exportCluster, unfinishedPart } from "../../service/fleet/leave.js";
import { clusterAt } from "../../service/fleet/operations.js";
import { findSnapshot, ownChange } from "../../service/fleet/own-change.js";
import { findRollout, policyBounds, type Steering, startRollout, steerRollout } from "../../service/fleet/rollouts.js";
import { acceptRelease, moveClusters } from "../../service/fleet/runner-groups.js";
import { rolloutView, rolloutViews, runnerGroupViews, troubledClusters } from "../../service/fleet/views.js";
import type { Store } from "../../service/server/start.js";
import { audit } from "../../service/store/audit.js";
import type { Database } from "../../service/store/database.js";
import { durationIn, type FlagValues, first, has, type Io, wholeNumber } from "../command.js";
import { actor, clusterActions } from "./cluster-actions.js";
import { required } from "./settings.js";

function table(rows: readonly (readonly unknown[])[]): string {
  const cells = rows.map((row) => row.map(String));
  const width = (column: number): number => Math.max(...cells.map((row) => row[column]?.length ?? 0));
  const lines = cells.map((row) => row.map((cell, column) => cell.padEnd(width(column))).join("  "));
  return lines.map((line) => `${line.trimEnd()}\n`).join("");
}

/** A tenant can write parts of a message, such as a Node's name. */
const oneLine = (text: string): string => text.replace(/\p{Cc}+/gu, " ");

function rolloutText({ id, version, settings, status, message, waves, problems }: Awaited<ReturnType<typeof rolloutView>>): string {
  const rows = waves.map(({ shard, stage, clusters, updated, updating, failed }) => [shard, stage, clusters, updated, updating, failed]);
  return [
    `Rollout ${id} of ${version ?? (settings ? "the settings" : "the release")} is ${status}. ${message}\n`,
    table([["SHARD", "WAVE", "CLUSTERS", "UPDATED", "UPDATING", "FAILED"], ...rows]),
    ...problems.map((one) => `${one.state} ${one.cluster}: ${oneLine(one.message)}\n`),
  ].join("");
}

async function status({ db }: Store, flags: FlagValues, io: Io): Promise<void> {
  const shards = await runnerGroupViews(db);
  const rollouts = await rolloutViews(db);
  const issues = await troubledClusters(db);
  if (has(flags, "json")) return io.out(`${JSON.stringify({ shards, rollouts, issues }, null, 2)}\n`);
  const rows = shards.map((one) => [
    one.name,
    one.release ?? "-",
    one.runners,
    `${one.clusters}/${one.capacity}`,
    one.pending,
    one.unhealthy,
    one.drifted,
    Object.entries(one.versions)
      .map(([version, count]) => `${version} (${count})`)
      .join(", "),
  ]);
  io.out(table([["SHARD", "RELEASE", "RUNNERS", "CLUSTERS", "PENDING", "UNHEALTHY", "DRIFTED", "KUBERNETES"], ...rows]));
  for (const { name, candidate } of shards) {
    if (candidate) io.out(`\nRelease ${candidate.release} waits for shard ${name}; ${candidate.passed} clusters have passed.\n`);
    for (const { cluster, changes } of candidate?.blockers ?? []) io.out(`${cluster}: ${oneLine(changes.join("; "))}\n`);
  }
  for (const rollout of rollouts.filter((one) => !["finished", "cancelled"].includes(one.status))) io.out(`\n${rolloutText(rollout)}`);
  const lines = issues.map((one) => `${one.name}: ${oneLine([...one.issues.map(({ message }) => message), ...one.drift].join("; "))}\n`);
  if (lines.length > 0) io.out(`\n${lines.join("")}`);
}

const show = async (db: Database, id: string, io: Io): Promise<void> =>
  io.out(rolloutText(await rolloutView(db, await findRollout(db, id))));

const steer =
  (verb: Steering) =>
  async ({ db }: Store, flags: FlagValues, io: Io): Promise<void> => {
    const id = required(flags, "id");
    await steerRollout(db, actor, id, verb, has(flags, "skip-failed"));
    await show(db, id, io);
  };

const leave =
  (operation: "ExportCluster" | "DetachCluster") =>
  async ({ db, vault }: Store, flags: FlagValues, io: Io): Promise<void> => {
    const path = required(flags, "cluster");
    const folder = resolve(io.cwd, required(flags, "out"));
    if (existsSync(folder) && readdirSync(folder).length > 0)
      throw new UserError(`--out is ${folder}, which is not empty. Choose a new folder.`);
    const id = await clusterAt(db, path);
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    const isBusy = async (): Promise<boolean> => {
      const snapshot = await findSnapshot(db, id);
      return snapshot !== undefined && (await unfinishedPart(db, snapshot)) !== undefined;
    };
    if (await isBusy()) io.say("Waiting for the cluster's changes to finish. Ctrl-C stops waiting.");
    while (!io.signal.aborted && (await isBusy())) await systemClock.sleep(1_000, io.signal);
    io.signal.throwIfAborted();
    const exported: Export | undefined = await db.transaction().execute((tx) =>
      ownChange(tx, id, operation, async (change, { cluster }) => {
        await audit(tx, { projectId: cluster.project_id, actor, operation, target: cluster.name });
        return (operation === "DetachCluster" ? detachCluster : exportCluster)(change, vault, cluster);
      }),
    );
    if (!exported) throw new UserError(`Cluster ${path} was deleted meanwhile.`);
    for (const [name, text] of Object.entries(exported.files)) {
      mkdirSync(dirname(join(folder, name)), { recursive: true, mode: 0o700 });
      writeFileSync(join(folder, name), text, { mode: 0o600, flag: "wx" });
    }
    for (const note of exported.notes) io.say(`note: ${note}`);
    io.say(`Wrote ${Object.keys(exported.files).join(", ")} to ${folder}.`);
  };

export const fleetActions = {
  status,
  async startRollout({ db }, flags, io) {
    if (["version", "release", "settings"].filter((name) => has(flags, name)).length !== 1)
      throw new UserError("Give either --version with a Kubernetes patch, or --release, or --settings.");
    const id = await startRollout(db, actor, {
      version: first(flags, "version")?.trim().replace(/^v/, "") ?? null,
      settings: has(flags, "settings"),
      shards: flags.shard,
      soak: durationIn("s", flags, "soak", policyBounds.soak),
      parallel: wholeNumber(flags, "max-parallel", policyBounds.parallel),
      failures: wholeNumber(flags, "max-failures", policyBounds.failures),
    });
    await show(db, id, io);
  },
  pauseRollout: steer("pause"),
  resumeRollout: steer("resume"),
  cancelRollout: steer("cancel"),
  async acceptRelease({ db }, flags, io) {
    const name = required(flags, "name");
    const release = required(flags, "release");
    await acceptRelease(db, actor, name, release);
    io.say(`Shard ${name} belongs to release ${release}.`);
  },
  async moveClusters({ db }, flags, io) {
    const count = wholeNumber(flags, "count", { min: 1, max: 500, otherwise: 500 });
    io.say(`Clusters moved: ${await moveClusters(db, actor, required(flags, "from"), required(flags, "to"), count)}.`);
  },
  ...clusterActions,
  exportCluster: leave("ExportCluster"),
  detachCluster: leave("DetachCluster"),
} satisfies Record<string, (store: Store, flags: FlagValues, io: Io) => Promise<void>>;
