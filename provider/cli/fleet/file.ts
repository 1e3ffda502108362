// The fleet file: the stacks of shards and of clusters, and the rules of a rollout.

import { existsSync, readdirSync, realpathSync, statSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import { toMilliseconds } from "../../../constructs/spec/duration.js";
import { isRecord } from "../../base/json.js";
import { UserError } from "../../base/user-error.js";
import { charactersOf, readSettings, readYamlFile } from "../../base/yaml/read.js";
import type { IsText } from "../../base/yaml/text-fields.js";
import { defaultRolloutPolicy, type RolloutPolicy } from "../../fleet/waves.js";
import { containsStack, stackFolder } from "../../terraform/runner/state.js";
import { type Flag, type FlagValues, first, type Io } from "../command.js";

export interface FleetStack {
  /** Its path relative to the fleet file. */
  readonly name: string;
  readonly folder: string;
  readonly canary: boolean;
  /** -var and -var-file arguments. */
  readonly planArgs: readonly string[];
}

export interface Fleet {
  /** Folders of stacks with honest_shard resources, in the order of a rollout. */
  readonly shards: readonly string[];
  readonly clusters: readonly FleetStack[];
  readonly policy: RolloutPolicy;
}

const defaultFile = "fleet.yaml";
export const fleetFlag: Flag = { name: "fleet", value: "FILE", help: `The fleet file, in YAML or JSON. Default: ${defaultFile}.` };

const invalid = (where: string, got: unknown, allowed: string): UserError =>
  new UserError(`${where} is ${JSON.stringify(got) ?? "missing"}. Allowed: ${allowed}.`);

function fields(value: unknown, where: string, allowed?: readonly string[]): Readonly<Record<string, unknown>> {
  const given = value ?? {};
  if (!isRecord(given)) throw invalid(where, value, `a mapping${allowed ? ` with ${allowed.join(", ")}` : ""}`);
  const unknown = allowed && Object.keys(given).find((key) => !allowed.includes(key));
  if (allowed && unknown !== undefined) throw new UserError(`${where} has the unknown key "${unknown}". Allowed: ${allowed.join(", ")}.`);
  return given;
}

/** One item may stand without a list. */
const listOf = (value: unknown): readonly unknown[] =>
  value === undefined || value === null ? [] : Array.isArray(value) ? value : [value];

function pathIn(value: unknown, where: string, root: string): string {
  if (typeof value !== "string" || value === "") throw invalid(where, value, "a path");
  return resolve(root, value);
}

const isStackFolder = (path: string): boolean => statSync(path, { throwIfNoEntry: false })?.isDirectory() === true && containsStack(path);

/** "FOLDER/*" stands for every stack directly in that folder. */
function foldersOf(value: unknown, where: string, root: string): readonly string[] {
  const path = pathIn(value, where, root);
  const parent = dirname(path);
  const below = (): readonly string[] => (statSync(parent, { throwIfNoEntry: false })?.isDirectory() ? readdirSync(parent).sort() : []);
  const found = (basename(path) === "*" ? below().map((name) => join(parent, name)) : [path]).filter(isStackFolder);
  if (found.length > 0) return found;
  throw invalid(
    where,
    value,
    'a folder with .tf files or with cdktf.out, relative to the fleet file, or "FOLDER/*" for all such folders in it',
  );
}

function stacksOf(entry: unknown, where: string, root: string): readonly FleetStack[] {
  const {
    stack,
    canary = false,
    var_files,
    vars,
  } = isRecord(entry) ? fields(entry, where, ["stack", "canary", "var_files", "vars"]) : { stack: entry };
  if (typeof canary !== "boolean") throw invalid(`${where}.canary`, canary, "true or false");
  const files = listOf(var_files).map((file, index) => {
    const path = pathIn(file, `${where}.var_files[${index}]`, root);
    if (!existsSync(path)) throw invalid(`${where}.var_files[${index}]`, file, "an existing file, relative to the fleet file");
    return `-var-file=${path}`;
  });
  const assignments = Object.entries(fields(vars, `${where}.vars`)).map(
    ([name, value]) => `-var=${name}=${typeof value === "string" ? value : JSON.stringify(value).replace(/([$%])\{/g, "$1$1{")}`,
  );
  return foldersOf(stack, isRecord(entry) ? `${where}.stack` : where, root).map((path) => ({
    name: relative(root, path) || ".",
    // without symlinks, as the kernel reports the working directory of a running Terraform
    folder: realpathSync(stackFolder(path)),
    canary,
    planArgs: [...files, ...assignments],
  }));
}

function policyOf(value: unknown, where: string): RolloutPolicy {
  const given = fields(value, where, ["soak", "percent", "max_parallel", "max_failures", "max_availability_drop"]);
  const number = (key: string, min: number, max: number, kind: "a whole number" | "a percentage"): number | undefined => {
    if (given[key] === undefined) return undefined;
    const text = String(given[key]).trim();
    const fits = (kind === "a percentage" ? /^\d+(\.\d+)? ?%?$/ : /^\d+$/).test(text);
    const parsed = Number.parseFloat(text);
    if (!fits || parsed < min || parsed > max) throw invalid(`${where}.${key}`, given[key], `${kind} from ${min} to ${max}`);
    return parsed;
  };
  const usual = defaultRolloutPolicy;
  const soakMs = given.soak === undefined ? usual.soakMs : String(given.soak) === "0" ? 0 : toMilliseconds(String(given.soak));
  if (soakMs === undefined) throw invalid(`${where}.soak`, given.soak, 'a duration, such as "10m" or "2h"');
  return {
    soakMs,
    percent: number("percent", 0, 100, "a percentage") ?? usual.percent,
    maxParallel: number("max_parallel", 1, 100, "a whole number") ?? usual.maxParallel,
    maxFailures: number("max_failures", 0, 10_000, "a whole number") ?? usual.maxFailures,
    maxAvailabilityDrop: (number("max_availability_drop", 0, 100, "a percentage") ?? usual.maxAvailabilityDrop * 100) / 100,
  };
}

/** A folder may be called 007. A variable such as 1.30 goes to Terraform as text, which converts it if the variable is a number. */
const isText: IsText = (path, value, typed) =>
  path.includes("vars") ? typeof value === "number" && String(value) !== typed : path[0] !== "rollout" && path.at(-1) !== "canary";

export function readFleet(flags: FlagValues, { cwd }: Pick<Io, "cwd">): Fleet {
  const file = first(flags, "fleet") ?? defaultFile;
  const path = resolve(cwd, file);
  if (!existsSync(path)) throw new UserError(`Fleet file ${path} does not exist. Pass --fleet FILE; docs/guides/shards.md has the format.`);
  const data = readSettings(readYamlFile(path, "fleet", file), file, charactersOf("fleet"), isText);
  const { shards, clusters, rollout } = fields(data, file, ["shards", "clusters", "rollout"]);
  const root = dirname(path);
  const stacks = listOf(clusters).flatMap((entry, index) => stacksOf(entry, `${file}: clusters[${index}]`, root));
  // The first entry of a stack counts, so one with settings can precede a "*" that matches it too.
  const unique = new Map<string, FleetStack>();
  for (const stack of stacks) if (!unique.has(stack.folder)) unique.set(stack.folder, stack);
  return {
    shards: [...new Set(listOf(shards).flatMap((entry, index) => foldersOf(entry, `${file}: shards[${index}]`, root).map(stackFolder)))],
    clusters: [...unique.values()],
    policy: policyOf(rollout, `${file}: rollout`),
  };
}
