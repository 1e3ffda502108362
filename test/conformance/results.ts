// Sums ginkgo's JSON reports. A resumed run adds reports; a test's result is that of its last attempt.
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { exists } from "../../provider/clients/mirror/cache.js";

/** The fields that are read of ginkgo's types.SpecReport. */
export interface SpecReport {
  readonly ContainerHierarchyTexts: readonly string[] | null;
  readonly LeafNodeType: string;
  readonly LeafNodeText: string;
  readonly State: string;
  readonly Failure?: { readonly Message?: string };
}

export interface Result {
  readonly state: "passed" | "failed" | "not run";
  readonly reason: string;
  /** An earlier attempt failed. */
  readonly retried: boolean;
}

export type Results = ReadonlyMap<string, Result>;

const failedStates = ["failed", "panicked", "timedout", "aborted"];

/** The text that ginkgo matches --focus against, without the suite's name. */
export const nameOf = (spec: SpecReport): string => [...(spec.ContainerHierarchyTexts ?? []), spec.LeafNodeText].filter(Boolean).join(" ");

const reasonOf = (spec: SpecReport): string => (spec.Failure?.Message ?? "").replace(/\s+/g, " ").trim().slice(0, 300);

export async function readReport(path: string): Promise<readonly SpecReport[]> {
  const suites = JSON.parse(await readFile(path, "utf8")) as readonly { readonly SpecReports: readonly SpecReport[] | null }[];
  return suites.flatMap((suite) => suite.SpecReports ?? []);
}

/** `specs` in the order of the runs. */
export function sumResults(specs: readonly SpecReport[]): Results {
  const results = new Map<string, Result>();
  for (const spec of specs) {
    if (spec.LeafNodeType !== "It") continue;
    const before = results.get(nameOf(spec));
    const state = spec.State === "passed" ? "passed" : failedStates.includes(spec.State) ? "failed" : "not run";
    // a report also lists, as skipped, every test that its run did not select
    if (state === "not run" && before && (before.state !== "not run" || reasonOf(spec) === "")) continue;
    results.set(nameOf(spec), { state, reason: reasonOf(spec), retried: before?.state === "failed" });
  }
  return results;
}

/** Failures outside any test, such as a setup that found no ready node. */
export const suiteFailures = (specs: readonly SpecReport[]): readonly string[] => [
  ...new Set(
    specs
      .filter((spec) => spec.LeafNodeType !== "It" && failedStates.includes(spec.State))
      .map((spec) => `${spec.LeafNodeType}: ${reasonOf(spec)}`),
  ),
];

/** Sums the reports of a folder in the order of their names, which begin with the time of their run. */
export async function readResults(folder: string, warn: (line: string) => void): Promise<Results> {
  const files = (await exists(folder)) ? (await readdir(folder)).filter((name) => name.endsWith(".json")).sort() : [];
  const reports: (readonly SpecReport[])[] = [];
  for (const file of files) {
    try {
      reports.push(await readReport(join(folder, file)));
    } catch (cause) {
      if (!(cause instanceof SyntaxError)) throw cause;
      warn(`Ignoring the incomplete report ${join(folder, file)}.`);
    }
  }
  return sumResults(reports.flat());
}

export const notPassed = (names: readonly string[], results: Results): readonly string[] =>
  names.filter((name) => results.get(name)?.state !== "passed");

/** Names every failed test and every selected test that did not run; the last line counts `all` tests. */
export function formatSummary(all: readonly string[], selected: readonly string[], results: Results): string {
  const inState = (names: readonly string[], state: Result["state"]): readonly string[] =>
    names.filter((name) => (results.get(name)?.state ?? "not run") === state);
  const section = (title: string, names: readonly string[]): readonly string[] => {
    const rows = names.flatMap((name) => [`  ${name}`, ...(results.get(name)?.reason ? [`    ${results.get(name)?.reason}`] : [])]);
    return rows.length > 0 ? [`${title}:`, ...rows] : [];
  };
  const passed = inState(all, "passed");
  const failed = inState(all, "failed");
  const retried = passed.filter((name) => results.get(name)?.retried);
  return [
    ...section("Passed after an earlier failure", retried),
    ...section("Not run", inState(selected, "not run")),
    ...section("Failed", failed),
    `${passed.length} passed, ${failed.length} failed, ${inState(all, "not run").length} not run, of ${all.length} conformance tests`,
  ].join("\n");
}
