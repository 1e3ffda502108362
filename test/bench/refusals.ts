// Time and memory of refusing an input that is past the limits, against the synth of a small cluster in the same round.
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Figures, figures, ratios, word } from "./figures.js";
import { output } from "./process.js";
import { type Section, worst } from "./section.js";
import { table } from "./table.js";

interface Run {
  readonly cpuMs: number;
  readonly peakMib: number;
  /** Of the error message. */
  readonly characters: number;
  /** All cases that the child knows; the first is the valid cluster. */
  readonly names: readonly string[];
}

interface Case {
  readonly name: string;
  readonly characters: number;
  readonly cpuMs: Figures;
  readonly peakMib: Figures;
  /** Divided by those of the valid cluster. */
  readonly cpu: Figures;
  readonly memory: Figures;
}

async function run(name: string, signal: AbortSignal): Promise<Run> {
  const folder = mkdtempSync(join(tmpdir(), "honest-bench-"));
  try {
    return JSON.parse(await output(process.execPath, [join(import.meta.dirname, "refusals-child.mjs"), name, folder], { signal })) as Run;
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

export const refusals: Section<readonly Case[]> = {
  title: "Refusals",

  async measure({ rounds = 3, say, signal }) {
    const runs = new Map<string, readonly Run[]>();
    for (let round = 1; round <= rounds; round += 1) {
      const valid = await run("valid", signal);
      for (const name of valid.names) runs.set(name, [...(runs.get(name) ?? []), name === "valid" ? valid : await run(name, signal)]);
      say(`round ${round} of ${rounds}`);
    }
    const of = (name: string, what: "cpuMs" | "peakMib") => (runs.get(name) ?? []).map((one) => one[what]);
    return [...runs].map(([name, [first]]) => ({
      name,
      characters: first?.characters ?? 0,
      cpuMs: figures(of(name, "cpuMs")),
      peakMib: figures(of(name, "peakMib")),
      cpu: ratios(of(name, "cpuMs"), of("valid", "cpuMs")),
      memory: ratios(of(name, "peakMib"), of("valid", "peakMib")),
    }));
  },

  // The goal is 2 s and 200 MB, where a small synth takes 0.6 s and 90 MiB.
  limits: (cases) => [
    ...worst(
      "refusal, CPU time: worst case ÷ a small synth",
      cases.map(({ cpu }) => cpu),
      3,
      { digits: 2 },
    ),
    ...worst(
      "refusal, peak memory: worst case ÷ a small synth",
      cases.map(({ memory }) => memory),
      2,
      { digits: 2 },
    ),
  ],

  page: (cases) =>
    `A CDKTF app whose spec is past the [limits](../reference/limits.md) or full of mistakes, against one with a valid cluster of two nodes. The figures
cover the whole process, including loading CDKTF and building the input.

${table(
  ["input", "CPU, ms", "÷ valid", "peak, MiB", "÷ valid", "error, characters"],
  cases.map((one) => [one.name, word(one.cpuMs, 0), word(one.cpu, 2), word(one.peakMib, 0), word(one.memory, 2), String(one.characters)]),
)}`,
};
