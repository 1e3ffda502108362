// Reads the files of a Terraform configuration, as Terraform and OpenTofu select and merge them.

import { readdirSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Environment } from "../../base/environment.js";
import { readInput } from "../../base/read-input.js";
import { variableOptions } from "./command-line.js";
import { parseHcl } from "./hcl.js";
import { type Block, type Body, type Expression, text } from "./syntax.js";

export interface Files {
  /** The root module's directory. All other paths are relative to it. */
  readonly root: string;
  readonly env: Environment;
  /** Terraform's command line. */
  readonly args: () => readonly string[];
  readonly parseYaml: (source: string) => unknown;
  /** Called for each file or expression that cannot be read. It is left out. */
  readonly skipped: (cause: unknown) => void;
}

export function attempt<T>(files: Files, read: () => T): T | null {
  try {
    return read();
  } catch (cause) {
    files.skipped(cause);
    return null;
  }
}

export function readText({ root }: Files, file: string): string {
  const path = resolve(root, file);
  // reading a pipe would block, or take the input that is meant for Terraform
  if (!statSync(path).isFile()) throw new TypeError(`${file} is not a regular file`);
  return readInput(path, "configuration")
    .toString()
    .replace(/^\uFEFF/, "");
}

const namesIn = (files: Files, directory: string): readonly string[] =>
  attempt(files, () => readdirSync(resolve(files.root, directory)).sort()) ?? [];

/** In JSON, each level of a block is an object or a list of objects. */
const entriesOf = (data: unknown): readonly (readonly [string, unknown])[] =>
  [data].flat().flatMap((one: unknown) => (typeof one === "object" && one !== null ? Object.entries(one) : []));

const jsonAttributes = (data: unknown, file: string, templates: boolean): ReadonlyMap<string, Expression> =>
  new Map(entriesOf(data).map(([name, value]) => [name, { kind: "data", data: value, file, templates }]));

const labelCounts: Readonly<Record<string, number>> = { resource: 2, data: 2, ephemeral: 2, module: 1, variable: 1, output: 1, locals: 0 };

function jsonBlocks(data: unknown, file: string): readonly Block[] {
  const below = (type: string, labels: readonly string[], value: unknown): readonly Block[] =>
    labels.length === labelCounts[type]
      ? [{ type, labels, attributes: jsonAttributes(value, file, true) }]
      : entriesOf(value).flatMap(([label, inner]) => below(type, [...labels, label], inner));
  return entriesOf(data).flatMap(([type, value]) => (Object.hasOwn(labelCounts, type) ? below(type, [], value) : []));
}

function readBody(files: Files, file: string): Body | null {
  return attempt(files, () => {
    const source = readText(files, file);
    if (!file.endsWith(".json")) return parseHcl(source, file);
    const data: unknown = JSON.parse(source);
    return { attributes: jsonAttributes(data, file, false), blocks: jsonBlocks(data, file) };
  });
}

const isOverride = (name: string): boolean => /(^|_)override\.(tf|tofu)(\.json)?$/.test(name);

/** The blocks of a module by address ("resource.honest_cluster.prod"). All locals are in one block, "locals". */
export function readModule(files: Files, directory: string): ReadonlyMap<string, Block> {
  const names = namesIn(files, directory).filter((name) => /^[^.].*\.(tf|tofu)(\.json)?$/.test(name));
  const blocks = new Map<string, Block & { readonly attributes: Map<string, Expression> }>();
  for (const name of [...names.filter((one) => !isOverride(one)), ...names.filter(isOverride)])
    for (const block of readBody(files, join(directory, name))?.blocks ?? []) {
      const address = [block.type, ...block.labels].join(".");
      const merged = blocks.get(address) ?? { ...block, attributes: new Map() };
      for (const [key, value] of block.attributes) merged.attributes.set(key, value);
      blocks.set(address, merged);
    }
  return blocks;
}

type Assignment = readonly [string, Expression];

/** Only objects and lists are HCL; any other value is a string. `source` names the place in messages. */
function assignment(files: Files, name: string, value: string, source: string): Assignment {
  const body = /^\s*[[{]/.test(value) ? attempt(files, () => parseHcl(`x = (${value}\n)`, source)) : null;
  return [name, body?.attributes.get("x") ?? text(value)];
}

/** The values of root variables, with Terraform's precedence. */
export function readVariableValues(files: Files): ReadonlyMap<string, Expression> {
  const inFile = (name: string): readonly Assignment[] => [...(readBody(files, name)?.attributes ?? [])];
  const names = namesIn(files, ".");
  return new Map([
    ...Object.entries(files.env).flatMap(([name, value = ""]) =>
      name.startsWith("TF_VAR_") ? [assignment(files, name.slice("TF_VAR_".length), value, name)] : [],
    ),
    ...[/^terraform\.tfvars(\.json)?$/, /\.auto\.tfvars(\.json)?$/].flatMap((form) =>
      names.filter((name) => form.test(name)).flatMap(inFile),
    ),
    ...variableOptions(files.args()).flatMap(({ option, value }) => {
      if (option === "var-file") return inFile(value);
      const [name = ""] = value.split("=", 1);
      return [assignment(files, name, value.slice(name.length + 1), `-var ${name}`)];
    }),
  ]);
}

/** The directory of each installed module by its key ("network.subnets"), from the manifest that `terraform init` writes. */
export function readModuleDirectories(files: Files): ReadonlyMap<string, string> {
  const file = join(files.env.TF_DATA_DIR || ".terraform", "modules", "modules.json");
  type Manifest = { readonly Modules: readonly { readonly Key: string; readonly Dir: string }[] };
  const read = () => (JSON.parse(readText(files, file)) as Manifest).Modules.map(({ Key, Dir }) => [Key, Dir] as const);
  return new Map(attempt(files, read) ?? []);
}
