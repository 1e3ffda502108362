// Ten times the workers, groups or clusters: whether synth and plan cost at most twelve times as much.
import type { Limit, Section } from "../section.js";
import { table } from "../table.js";
import { type Cost, type Kind, type PlanCost, type Plans, type SynthCost, withSubject } from "./measure.js";
import { type Dimension, dimensions, shapeOf } from "./shape.js";

/** A measurement of the smaller size, and of ten times that. */
interface Pair<T> {
  readonly size: number;
  readonly few: T;
  readonly many: T;
}
export type Growth = Readonly<Record<Dimension, { readonly synth: Pair<SynthCost> } & Partial<Record<Kind, Pair<Plans>>>>>;

/** The smaller sizes. Plans have lower ones where that is needed to keep the section below five minutes. */
const sizes: Readonly<Record<Dimension, { readonly synth: number } & Partial<Record<Kind, number>>>> = {
  workers: { synth: 100, constructs: 100, plain: 100, managed: 30 },
  groups: { synth: 100, constructs: 20, managed: 20 },
  clusters: { synth: 10, constructs: 3, managed: 5 },
};

const kinds = ["constructs", "plain", "managed"] as const;
const factor = 10;
const budget = 12;

const ratio = <T>({ few, many }: Pair<T>, of: (one: T) => number): number => of(many) / of(few);
const together = ({ provider, terraform }: PlanCost): Cost => ({ cpu: provider.cpu + terraform.cpu, mib: provider.mib + terraform.mib });
const span = ({ size }: Pair<unknown>, dimension: Dimension): string => `${size} to ${factor * size} ${dimension}`;

function limitsOf(growth: Growth, dimension: Dimension): readonly Limit[] {
  const worst = (what: string, ratios: readonly number[]): Limit => {
    const value = Math.max(...ratios);
    return { what, figure: value.toFixed(1), value, most: budget, unit: "" };
  };
  const { synth } = growth[dimension];
  const ofPlans = (["constructs", "managed"] as const).flatMap((kind) => {
    const pair = growth[dimension][kind];
    if (pair === undefined) return [];
    const ratios = (["first", "empty"] as const).flatMap((plan) => [
      ratio(pair, (one) => one[plan].provider.cpu),
      ratio(pair, (one) => together(one[plan]).cpu),
      ratio(pair, (one) => together(one[plan]).mib),
    ]);
    const what = `${span(pair, dimension)}, plans with ${kind === "managed" ? "managed resources" : kind}: largest growth of CPU, memory and state`;
    return [worst(what, [...ratios, ratio(pair, (one) => one.stateMib)])];
  });
  const ofSynth = (["cpu", "mib", "jsonMib"] as const).map((cost) => ratio(synth, (one) => one[cost]));
  return [worst(`${span(synth, dimension)}, synth: largest growth of CPU, memory and JSON`, ofSynth), ...ofPlans];
}

/** "1.2 → 9.6 (8.0)" */
const cell = <T>(pair: Pair<T>, of: (one: T) => number, digits: number): string =>
  `${of(pair.few).toFixed(digits)} → ${of(pair.many).toFixed(digits)} (${ratio(pair, of).toFixed(1)})`;

const planRows = (growth: Growth): readonly (readonly string[])[] =>
  dimensions.flatMap((dimension) =>
    kinds.flatMap((kind) => {
      const pair = growth[dimension][kind];
      if (pair === undefined) return [];
      return (["first", "empty"] as const).map((plan) => [
        span(pair, dimension),
        kind,
        plan,
        kind === "plain" ? "" : cell(pair, (one) => one[plan].provider.cpu, 1),
        cell(pair, (one) => one[plan].terraform.cpu, 1),
        cell(pair, (one) => (kind === "plain" ? one[plan].terraform : together(one[plan])).mib, 0),
        plan === "empty" ? cell(pair, (one) => one.stateMib, 2) : "",
      ]);
    }),
  );

export const growth: Section<Growth> = {
  title: "Large clusters",

  async measure({ say, signal }) {
    async function measured(dimension: Dimension): Promise<Growth[Dimension]> {
      const pair = async <T>(what: string, size: number, use: Parameters<typeof withSubject<T>>[2]): Promise<Pair<T>> => {
        const few = await withSubject(shapeOf(dimension, size), signal, use);
        const many = await withSubject(shapeOf(dimension, factor * size), signal, use);
        say(`${size} and ${factor * size} ${dimension}: ${what}`);
        return { size, few, many };
      };
      const synth = await pair("synth", sizes[dimension].synth, (subject) => subject.synth());
      const plans: Partial<Record<Kind, Pair<Plans>>> = {};
      for (const kind of kinds) {
        const size = sizes[dimension][kind];
        if (size !== undefined) plans[kind] = await pair(`plans, ${kind}`, size, (subject) => subject.plans(kind));
      }
      return { synth, ...plans };
    }
    return { workers: await measured("workers"), groups: await measured("groups"), clusters: await measured("clusters") };
  },

  limits: (data) => dimensions.flatMap((dimension) => limitsOf(data, dimension)),

  page: (data) =>
    `Each figure is one run of each size, with the growth in parentheses. Clusters have three control plane nodes and use the local cloud's mapping.
*Workers* are in one group, *groups* have one worker each, and *clusters* have two workers each and share a stack. Synth adds groups one by one.

${table(
  ["synth", "CPU seconds", "peak memory, MiB", "JSON, MiB"],
  dimensions.map((dimension) => {
    const { synth } = data[dimension];
    return [
      span(synth, dimension),
      cell(synth, (one) => one.cpu, 1),
      cell(synth, (one) => one.mib, 0),
      cell(synth, (one) => one.jsonMib, 2),
    ];
  }),
)}

Terraform and the provider's validation, refresh and plan are real. No machine exists: a table replaces each cluster's list of Nodes, and the
local cloud's resources are fakes. *Plain* is Terraform alone, with as many \`terraform_data\` resources as the constructs create. It shows how far
Terraform itself grows faster than the number of resources. The budgets apply to the provider alone, and to it and Terraform together.

${table(["plan", "resources", "", "provider, CPU seconds", "Terraform, CPU seconds", "peak memory of both, MiB", "state, MiB"], planRows(data))}`,
};
