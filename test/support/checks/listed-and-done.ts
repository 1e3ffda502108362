// What a plan of managed resources lists, and what the logs of its apply tell that was done: the two have to be the same.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { PlanJson } from "../programs/terraform.js";

interface Line {
  readonly name: string;
  readonly action: string;
}

export interface Listed {
  /** "create cp/a/machine" of cluster and groups, without what stays, sorted. */
  readonly blocks: readonly string[];
  readonly steps: readonly string[];
}

export function listedIn({ resource_changes = [] }: PlanJson): Listed {
  const after = resource_changes
    .filter(({ change }) => change.actions.join() !== "no-op")
    .map(({ change }) => (change.after ?? {}) as { readonly blocks?: readonly Line[]; readonly steps?: readonly string[] });
  const changed = after.flatMap(({ blocks = [] }) => blocks.filter(({ action }) => action !== "no-op"));
  return {
    blocks: changed.map(({ action, name }) => `${action} ${name}`).sort(),
    steps: after.flatMap(({ steps = [] }) => steps),
  };
}

/** Logs of managed resources, by file. */
export type Logs = ReadonlyMap<string, string>;

/** `dir`: where terraform runs. */
export function logsIn(dir: string): Logs {
  const notes = join(dir, ".terraform", "honest-paas");
  const files = (existsSync(notes) ? readdirSync(notes) : []).filter((name) => name.endsWith(".log"));
  return new Map(files.map((name) => [name, readFileSync(join(notes, name), "utf8")]));
}

/** The lines of `blocks` that were done between two looks, sorted. */
export const doneBetween = (before: Logs, after: Logs): readonly string[] =>
  [...after].flatMap(([name, text]) => doneIn(text.slice(before.get(name)?.length ?? 0))).sort();

/** Of a log: "replace cp/a/machine (openstack_compute_instance_v2) is done". What was deleted and made is replaced. */
function doneIn(log: string): readonly string[] {
  const did = new Map<string, string>();
  for (const [, action = "", name = ""] of log.matchAll(/(create|update|replace|delete) (\S+) \(\w+\) is done$/gm)) {
    const before = did.get(name);
    const both = before !== undefined && [before, action].some((one) => one === "replace" || one === "create") && before !== action;
    did.set(name, both && [before, action].includes("replace") ? "replace" : action);
  }
  return [...did].map(([name, action]) => `${action} ${name}`);
}
