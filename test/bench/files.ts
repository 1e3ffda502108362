// Reading the files that users write: the cost of ten times the input, and of a refusal past each kind of limit.
import { join, resolve } from "node:path";
import { type Figures, figures, ratios, word } from "./figures.js";
import { output } from "./process.js";
import { type Section, worst } from "./section.js";
import { table } from "./table.js";

interface Run {
  /** Of the reader alone. */
  readonly cpuMs: number;
  /** Of the process. */
  readonly peakMib: number;
  readonly mib: number;
}

interface Case {
  readonly name: string;
  /** Size of the larger input. */
  readonly mib: number;
  readonly cpuMs: Figures;
  readonly peakMib: Figures;
  /** Divided by those of the smaller input, or for a refusal by those of the largest manifest. */
  readonly cpu: Figures;
  readonly memory: Figures;
}

export interface FileCosts {
  readonly read: readonly Case[];
  readonly refused: readonly Case[];
}

const baseline = "manifest";
const read = [baseline, "manifest, one document", "manifest, JSON", "values", "kubeconfig", "fleet file", "service file"];
const refused = ["too many bytes", "too many tokens", "too deep", "aliases of aliases"];

async function run(name: string, scale: number, signal: AbortSignal): Promise<Run> {
  const args = ["--max-old-space-size=900", "--import", "tsx", join(import.meta.dirname, "files-child.ts"), name, String(scale)];
  return JSON.parse(await output(process.execPath, args, { cwd: resolve(import.meta.dirname, "../.."), signal })) as Run;
}

function caseOf(name: string, runs: readonly Run[], against: readonly Run[]): Case {
  const of = (some: readonly Run[], what: "cpuMs" | "peakMib") => some.map((one) => one[what]);
  return {
    name,
    mib: runs[0]?.mib ?? 0,
    cpuMs: figures(of(runs, "cpuMs")),
    peakMib: figures(of(runs, "peakMib")),
    cpu: ratios(of(runs, "cpuMs"), of(against, "cpuMs")),
    memory: ratios(of(runs, "peakMib"), of(against, "peakMib")),
  };
}

const rows = (cases: readonly Case[]) =>
  cases.map((one) => [one.name, one.mib.toFixed(1), word(one.cpuMs, 0), word(one.cpu, 1), word(one.peakMib, 0), word(one.memory, 1)]);

export const files: Section<FileCosts> = {
  title: "Files",

  async measure({ rounds = 3, say, signal }) {
    const wanted = [...read.flatMap((name) => [1, 10].map((scale) => ({ name, scale }))), ...refused.map((name) => ({ name, scale: 10 }))];
    const runs = new Map<string, readonly Run[]>();
    const of = (name: string, scale: number): readonly Run[] => runs.get(`${name} ${scale}`) ?? [];
    for (let round = 1; round <= rounds; round += 1) {
      for (const { name, scale } of wanted) runs.set(`${name} ${scale}`, [...of(name, scale), await run(name, scale, signal)]);
      say(`round ${round} of ${rounds}`);
    }
    return {
      read: read.map((name) => caseOf(name, of(name, 10), of(name, 1))),
      refused: refused.map((name) => caseOf(name, of(name, 10), of(baseline, 10))),
    };
  },

  limits: (data) => [
    ...worst(
      "ten times a file: largest growth of CPU time and memory",
      data.read.flatMap(({ cpu, memory }) => [cpu, memory]),
      12,
    ),
    ...worst(
      "a file past a limit, CPU time: worst case ÷ a large manifest",
      data.refused.map(({ cpu }) => cpu),
      1,
    ),
    ...worst(
      "any file: peak memory",
      [...data.read, ...data.refused].map(({ peakMib }) => peakMib),
      1_024,
      { unit: " MiB" },
    ),
  ],

  page: (data) =>
    `Each file is read in a new process, at a tenth of the size and at the size shown. CPU time is that of the reader, and memory that of the whole process,
which includes the TypeScript loader.

${table(["file", "MiB", "CPU, ms", "÷ a tenth", "peak, MiB", "÷ a tenth"], rows(data.read))}

${table(["refused for", "MiB", "CPU, ms", "÷ manifest", "peak, MiB", "÷ manifest"], rows(data.refused))}`,
};
