// Writes test/bench/results.json and the generated part of docs/internals/performance.md. Sections that did not run keep their last results.

import { readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { addonPlans } from "./addons.js";
import { autoscaling } from "./autoscaling.js";
import { cluster } from "./cluster.js";
import { files } from "./files.js";
import { fleet } from "./fleet.js";
import { growth } from "./growth/section.js";
import { hostedBootstrap } from "./hosted.js";
import { managedClusters } from "./managed.js";
import { managedOpenStack } from "./managed-openstack.js";
import { managerMemory } from "./manager.js";
import { openStack } from "./openstack.js";
import { refusals } from "./refusals.js";
import type { Limit, Section, Taken } from "./section.js";
import { serviceApi } from "./service/api.js";
import { serviceCreate } from "./service/create.js";
import { fullShard } from "./shard.js";
import { start } from "./start.js";
import { synth } from "./synth.js";
import { table } from "./table.js";
import { userData } from "./user-data.js";

const root = resolve(import.meta.dirname, "../..");
export const pageFile = join(root, "docs/internals/performance.md");
export const resultsFile = join(root, "test/bench/results.json");

/** In the order in which they run: the quick ones first. */
export const sections = {
  start,
  "user-data": userData,
  synth,
  refusals,
  files,
  fleet,
  growth,
  managed: managedClusters,
  openstack: openStack,
  "managed-openstack": managedOpenStack,
  addons: addonPlans,
  manager: managerMemory,
  service: serviceApi,
  "service-create": serviceCreate,
  autoscaling,
  hosted: hostedBootstrap,
  shard: fullShard,
  cluster,
} as const;
export type SectionName = keyof typeof sections;
type DataOf<S> = S extends Section<infer T> ? T : never;
export type Results = { readonly [N in SectionName]?: Taken<DataOf<(typeof sections)[N]>> };

export const sectionNames = Object.keys(sections) as readonly SectionName[];

export const readResults = (): Results => JSON.parse(readFileSync(resultsFile, "utf8")) as Results;

/** A section with its data; types cannot follow that the two belong together. */
const entry = (results: Results, name: SectionName) => {
  const taken = results[name];
  return taken === undefined ? undefined : { taken, section: sections[name] as unknown as Section<unknown> };
};

export const limitsOf = (results: Results, name: SectionName): readonly Limit[] => {
  const found = entry(results, name);
  return found ? found.section.limits(found.taken.data) : [];
};

export const holds = ({ value, most }: Limit): boolean => value <= most;

export function render(results: Results): string {
  const limits = sectionNames.flatMap((name) => limitsOf(results, name));
  const summary = table(
    ["Measurement", "Median (range)", "Budget", "Met"],
    limits.map((limit) => [limit.what, limit.figure, `${limit.most}${limit.unit}`, holds(limit) ? "yes" : "**no**"]),
  );
  const parts = sectionNames.flatMap((name) => {
    const found = entry(results, name);
    if (!found) return [`## ${sections[name].title}\n\nNot measured yet: \`npm run bench -- ${name}\`.`];
    const { section, taken } = found;
    return [
      `## ${section.title}\n\n\`npm run bench -- ${name}\` on ${taken.machine}; load average ${taken.load} at the start.\n\n${section.page(taken.data)}`,
    ];
  });
  return [summary, ...parts].join("\n\n");
}

const begin = "<!-- written by npm run bench: begin -->";
const end = "<!-- written by npm run bench: end -->";

/** Replaces the generated part of the page and keeps the text outside the markers. */
export function withGenerated(page: string, generated: string): string {
  const from = page.indexOf(begin);
  const to = page.indexOf(end);
  if (from < 0 || to < from) throw new Error(`docs/internals/performance.md has no lines "${begin}" and "${end}" in this order`);
  return `${page.slice(0, from + begin.length)}\n\n${generated}\n\n${page.slice(to)}`;
}

export function writeResults(results: Results): void {
  const ordered = Object.fromEntries(sectionNames.flatMap((name) => (results[name] ? [[name, results[name]]] : [])));
  const page = withGenerated(readFileSync(pageFile, "utf8"), render(results));
  writeFileSync(resultsFile, `${JSON.stringify(ordered, null, 2)}\n`);
  writeFileSync(pageFile, page);
}
