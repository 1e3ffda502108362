// Plan and apply of one, ten and fifty managed clusters: whether time and memory grow as the number does.
import { join, resolve } from "node:path";
import type { Noted } from "./notes.js";
import { output } from "./process.js";
import type { Section } from "./section.js";
import { table } from "./table.js";

const root = resolve(import.meta.dirname, "../..");
const sizes = [1, 10, 50] as const;

/** In seconds: wall-clock time, and CPU time of the provider's process. */
export interface Spent {
  readonly seconds: number;
  readonly cpu: number;
}

/** Of one process. */
export interface ManagedRun {
  readonly clusters: number;
  /** Number of cloud objects after the apply. */
  readonly objects: number;
  readonly plan: Spent;
  readonly apply: Spent;
  /** The plan after it, which is empty. */
  readonly again: Spent;
  /** Time that the apply was blocked writing the journal and the checkpoint. */
  readonly noted: Noted;
  /** Peak memory of the provider's process, including the fake cloud provider. */
  readonly rssMib: number;
  /** The highest number of cloud provider processes that one command started. */
  readonly mostStarts: number;
}
export interface ManagedClusters {
  readonly runs: readonly ManagedRun[];
}

type Cost = (run: ManagedRun) => number;
type Size = (typeof sizes)[number];

/** What one more cluster costs between two sizes. */
export function slope(runs: readonly ManagedRun[], from: Size, to: Size, cost: Cost): number {
  const [few, many] = [from, to].map((size) => runs.find(({ clusters }) => clusters === size));
  if (!few || !many) throw new Error(`${from} or ${to} clusters were not measured`);
  return (cost(many) - cost(few)) / (to - from);
}

/** Cost of each cluster from ten to fifty by that from one to ten; 1 is a straight line. */
export const bend = (runs: readonly ManagedRun[], cost: Cost): number => slope(runs, 10, 50, cost) / slope(runs, 1, 10, cost);

/** Milliseconds spent on the journal and the checkpoint for each created object. */
const notesPerObject = ({ noted, objects }: ManagedRun): number => (noted.seconds * 1000) / objects;

const word = ({ seconds, cpu }: Spent): string => `${seconds.toFixed(1)} s (${cpu.toFixed(1)} s)`;

const notesOfTen = (runs: readonly ManagedRun[]): number => notesPerObject(runs.find(({ clusters }) => clusters === 10) ?? missing());
const missing = (): never => {
  throw new Error("10 clusters were not measured");
};

export const managedClusters: Section<ManagedClusters> = {
  title: "Many managed clusters",

  async measure({ say, signal }) {
    const runs: ManagedRun[] = [];
    for (const size of sizes) {
      const program = ["--import", "tsx", join(root, "test/bench/managed-child.ts"), String(size)];
      const said = await output(process.execPath, program, { cwd: root, signal });
      const run = JSON.parse(said.trim().split("\n").at(-1) ?? "") as ManagedRun;
      runs.push(run);
      say(`managed: ${size}: plan ${word(run.plan)}, apply ${word(run.apply)}, ${run.rssMib.toFixed(0)} MiB`);
    }
    return { runs };
  },

  limits: ({ runs }) => {
    const limit = (what: string, cost: Cost) => {
      const value = bend(runs, cost);
      return {
        what: `managed clusters, ${what} per added cluster: 10 to 50 ÷ 1 to 10`,
        figure: value.toFixed(2),
        value,
        most: 1.5,
        unit: "",
      };
    };
    const most = Math.max(...runs.map(({ mostStarts }) => mostStarts));
    const memory = slope(runs, 10, 50, ({ rssMib }) => rssMib);
    return [
      limit("CPU time of a plan", ({ plan }) => plan.cpu),
      limit("CPU time of an apply", ({ apply }) => apply.cpu),
      limit("CPU time of an empty plan", ({ again }) => again.cpu),
      // the process's baseline memory hides the first few clusters
      {
        what: "managed clusters, memory per added cluster, 10 to 50",
        figure: `${memory.toFixed(1)} MiB`,
        value: memory,
        most: 5,
        unit: " MiB",
      },
      // fsync is slow on a shared disk; even the fastest cloud needs 100 ms to create an object
      {
        what: "managed clusters, journal and checkpoint time per object, 10 clusters",
        figure: `${notesOfTen(runs).toFixed(1)} ms`,
        value: notesOfTen(runs),
        most: 100,
        unit: " ms",
      },
      { what: "managed clusters, cloud provider starts per provider process", figure: String(most), value: most, most: 1, unit: "" },
    ];
  },

  page: ({ runs }) =>
    `Each cluster has three control plane nodes and two workers on the Hetzner mapping. Terraform is real. The cloud provider is one in-process
fake, shared by all clusters, so API calls are free but every protocol message is encoded and decoded. No machine boots. Each figure is
one run: wall-clock time, and in parentheses the provider's CPU time, to which the budgets apply.

${table(
  ["clusters", "cloud objects", "plan", "apply", "empty plan", "memory"],
  runs.map(({ clusters, objects, plan, apply, again, rssMib }) => [
    String(clusters),
    String(objects),
    word(plan),
    word(apply),
    word(again),
    `${rssMib.toFixed(0)} MiB`,
  ]),
)}

The provider syncs its journal before and after every change, and its checkpoint after it. These blocking writes add the following to an
apply; a real cloud takes from 0.1 s to minutes for each object.

${table(
  ["clusters", "syncs to disk", "journal and checkpoint", "share of the apply", "per object"],
  runs.map((one) => [
    String(one.clusters),
    String(one.noted.syncs),
    `${one.noted.seconds.toFixed(2)} s`,
    `${((100 * one.noted.seconds) / one.apply.seconds).toFixed(0)} %`,
    `${notesPerObject(one).toFixed(1)} ms`,
  ]),
)}`,
};
