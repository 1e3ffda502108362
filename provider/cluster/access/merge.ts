// Which entries a merge writes into a kubeconfig, and which it must not overwrite.
import { isDeepStrictEqual } from "node:util";
import { shellWord } from "../../base/shell.js";
import { UserError } from "../../base/user-error.js";
import type { Kubeconfig } from "./render.js";
import { initialize, isMapping, type Mapping, type ParsedYaml, parseYaml, setValue, updateValue, valueAt } from "./yaml-edit.js";

const kinds = ["cluster", "user", "context"] as const;
type Kind = (typeof kinds)[number];

export interface ConfigFile {
  readonly path: string;
  readonly yaml: ParsedYaml;
}

interface Entry {
  readonly path: string;
  readonly name: string;
  readonly body: unknown;
}

/** Settings that users add to an entry and that a merge keeps. */
const userSettings: Readonly<Record<Kind, readonly string[]>> = {
  cluster: ["proxy-url", "disable-compression", "extensions"],
  user: ["as", "as-uid", "as-groups", "as-user-extra", "extensions"],
  context: ["namespace", "extensions"],
};

function listOf(config: unknown, kind: Kind): readonly unknown[] {
  const list = valueAt(config, [`${kind}s`]) ?? [];
  if (!Array.isArray(list)) throw new UserError(`"${kind}s" is not a list. Correct it, or set KUBECONFIG to another file.`);
  return list;
}

export function parseKubeconfig(text: string): ParsedYaml {
  const yaml = parseYaml(text);
  const { data } = yaml;
  if (data !== null && (!isMapping(data) || (data.kind || "Config") !== "Config" || (data.apiVersion || "v1") !== "v1"))
    throw new UserError("it is not a kubeconfig (a mapping with apiVersion v1 and kind Config). Set KUBECONFIG to another file.");
  for (const kind of kinds) listOf(data, kind);
  return yaml;
}

const nameOf = (item: unknown): string => String(valueAt(item, ["name"]));
const addedBody = (added: Kubeconfig, kind: Kind): Mapping => valueAt(listOf(added, kind), [0, kind]) as Mapping;

/** In kubectl's order: of entries with one name, that of the first file counts. */
const entriesOf = (files: readonly ConfigFile[], kind: Kind): readonly Entry[] =>
  files.flatMap(({ path, yaml }) => listOf(yaml.data, kind).map((item) => ({ path, name: nameOf(item), body: valueAt(item, [kind]) })));

const existingEntry = (files: readonly ConfigFile[], added: Kubeconfig, kind: Kind): Entry | undefined =>
  entriesOf(files, kind).find(({ name }) => name === nameOf(listOf(added, kind)[0]));

/** The stack that a user entry of this CLI takes its credentials from. */
function stackOf(user: unknown, cluster: string): unknown {
  const args = valueAt(user, ["exec", "args"]);
  if (!Array.isArray(args) || args[1] !== "credential" || args[args.indexOf("--cluster") + 1] !== cluster) return undefined;
  return args[args.indexOf("--stack") + 1];
}

/** A bundle holds two CAs during a rotation. */
function authoritiesOf(cluster: unknown): readonly string[] {
  const bundle = Buffer.from(String(valueAt(cluster, ["certificate-authority-data"]) ?? ""), "base64").toString();
  return bundle
    .replace(/\s/g, "")
    .split("-----ENDCERTIFICATE-----")
    .filter((pem) => pem !== "");
}

/** The same CA is the same cluster. A recreated cluster has a new CA and is recognized by its stack, or else by its address. */
function isSameCluster(files: readonly ConfigFile[], old: Entry, added: Kubeconfig, stack: string): boolean {
  const cluster = addedBody(added, "cluster");
  if (authoritiesOf(old.body).some((pem) => authoritiesOf(cluster).includes(pem))) return true;
  const stacks = entriesOf(files, "user").flatMap(({ path, body }) => (path === old.path ? (stackOf(body, old.name) ?? []) : []));
  return stacks.length > 0 ? stacks.includes(stack) : valueAt(old.body, ["server"]) === cluster.server;
}

function refuseConflicts(files: readonly ConfigFile[], added: Kubeconfig, stack: string): void {
  const name = added["current-context"];
  const [cluster, user, context] = kinds.map((kind) => existingEntry(files, added, kind));
  const sameCluster = cluster !== undefined && isSameCluster(files, cluster, added, stack);
  const foreign: Readonly<Record<Kind, Entry | undefined>> = {
    cluster: sameCluster ? undefined : cluster,
    user: sameCluster || stackOf(user?.body, name) === stack ? undefined : user,
    context: (valueAt(context?.body, ["cluster"]) || name) === name ? undefined : context,
  };
  const found = kinds.flatMap((kind) => (foreign[kind] ? [{ kind, ...foreign[kind] }] : []));
  if (found.length === 0) return;
  const entries = found.map((entry) => `${entry.kind} "${entry.name}" in ${entry.path}`).join(", ");
  const commands = found.map((entry) => `kubectl config delete-${entry.kind} ${shellWord(entry.name)}`).join("; ");
  throw new UserError(
    `another cluster uses the same names: ${entries}. Rename these entries, or set KUBECONFIG to another file. If they are obsolete, run: ${commands}.`,
  );
}

/** The user's variables stay as they are; ours are appended unless the user has set them. */
function mergedEnv(old: unknown, added: unknown): unknown {
  if (!Array.isArray(added)) return old;
  const kept: readonly unknown[] = Array.isArray(old) ? old : [];
  return [...kept, ...added.filter((variable) => !kept.some((one) => nameOf(one) === nameOf(variable)))];
}

function mergedBody(added: Kubeconfig, kind: Kind, old: unknown): Mapping {
  const body = addedBody(added, kind);
  const kept = Object.entries(isMapping(old) ? old : {}).filter(([key]) => userSettings[kind].includes(key));
  // such as the credentials of the state's backend
  const env = stackOf(old, added["current-context"]) === undefined ? undefined : valueAt(old, ["exec", "env"]);
  const exec = env !== undefined && isMapping(body.exec) ? { exec: { ...body.exec, env: mergedEnv(env, body.exec.env) } } : {};
  return { ...body, ...Object.fromEntries(kept), ...exec };
}

function putEntry(yaml: ParsedYaml, kind: Kind, name: string, body: Mapping): ParsedYaml {
  const list = listOf(yaml.data, kind);
  const key = `${kind}s`;
  const index = list.findIndex((item) => nameOf(item) === name);
  if (index >= 0) return updateValue(yaml, [key, index], kind, body);
  const item = { name, [kind]: body };
  return list.length === 0 ? setValue(yaml, [], key, [item]) : setValue(yaml, [key], list.length, item);
}

export interface Merged {
  readonly text: string;
  /** The entries that existed and now have other values. */
  readonly updated: readonly string[];
}

/** The new text of `target`. It hides entries of the same names in `others`, the later files of KUBECONFIG, so these count too. */
export function mergeKubeconfig(target: ConfigFile, others: readonly ConfigFile[], added: Kubeconfig, stack: string): Merged {
  const files = [target, ...others];
  refuseConflicts(files, added, stack);
  const header = { apiVersion: added.apiVersion, kind: added.kind };
  let yaml = target.yaml.data === null ? initialize(target.yaml, header) : target.yaml;
  for (const [key, value] of Object.entries(header)) yaml = setValue(yaml, [], key, value);
  const updated: string[] = [];
  for (const kind of kinds) {
    const old = existingEntry(files, added, kind);
    const body = mergedBody(added, kind, old?.body);
    if (old && !isDeepStrictEqual(old.body, body)) updated.push(`${kind} "${old.name}"`);
    yaml = putEntry(yaml, kind, nameOf(listOf(added, kind)[0]), body);
  }
  return { text: setValue(yaml, [], "current-context", added["current-context"]).text, updated };
}
