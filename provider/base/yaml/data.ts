// Turns a syntax tree into JSON data: scalars, tags, aliases and merge keys.
import { isUtf8 } from "node:buffer";
import { type Alias, isAlias, isMap, isScalar, type Pair, type ParsedNode, type Scalar } from "yaml";
import { isRecord } from "../json.js";
import { InvalidDocument } from "./error.js";
import type { Dialect, Plain } from "./scalars.js";
import { type SyntaxTree, tooDeep, yamlLimits } from "./syntax.js";

export interface DataRules {
  readonly dialect: Dialect;
  /** Whether numbers and booleans without a tag stay as they were typed. @default false */
  readonly asTyped?: boolean;
  /** Otherwise the last value of a repeated key counts. */
  readonly uniqueKeys: boolean;
  /** Called with the characters that an alias stands for. It throws to stop the conversion. */
  readonly onAlias: (characters: number, line: number) => void;
}

interface Anchored {
  readonly node: ParsedNode;
  readonly value: unknown;
  /** With the aliases inside it written out. */
  readonly characters: number;
  readonly levels: number;
}

type Entry = Pair<ParsedNode, ParsedNode | null>;

const standardTag = "tag:yaml.org,2002:";

const fitsTag: Readonly<Record<string, (value: Plain) => boolean>> = {
  [`${standardTag}null`]: (value) => value === null,
  [`${standardTag}bool`]: (value) => typeof value === "boolean",
  [`${standardTag}int`]: (value) => typeof value === "bigint" || Number.isInteger(value),
  [`${standardTag}float`]: (value) => typeof value === "number" || typeof value === "bigint",
};

const isPlain = (node: Scalar): boolean => node.tag === undefined && (node.type === "PLAIN" || node.type === undefined);

const isMergeKey = (node: ParsedNode): boolean =>
  isScalar(node) && node.value === "<<" && (isPlain(node) || node.tag === `${standardTag}merge`);

/** An alias shares the value of its anchor, so its size is known without being built. */
class Conversion {
  /** null while the anchored node is being read. */
  private readonly anchors = new Map<string, Anchored | null>();
  private aliasedCharacters = 0;
  private deepest = 0;

  constructor(
    private readonly tree: SyntaxTree,
    private readonly rules: DataRules,
  ) {}

  value(node: ParsedNode | null, depth: number): unknown {
    if (node === null) return null;
    if (isAlias(node)) return this.alias(node, depth).value;
    if (node.anchor === undefined) return this.content(node, depth);
    const { aliasedCharacters, deepest } = this;
    this.anchors.set(node.anchor, null);
    this.deepest = depth;
    const value = this.content(node, depth);
    const characters = node.range[1] - node.range[0] + this.aliasedCharacters - aliasedCharacters;
    // A node inside may have taken the name, and the later one counts.
    if (this.anchors.get(node.anchor) === null) this.anchors.set(node.anchor, { node, value, characters, levels: this.deepest - depth });
    this.deepest = Math.max(this.deepest, deepest);
    return value;
  }

  private problem(node: ParsedNode, what: string): InvalidDocument {
    return new InvalidDocument(`line ${this.tree.lineOf(node.range[0])} ${what}`);
  }

  private reach(depth: number, node: ParsedNode): void {
    if (depth > yamlLimits.depth) throw tooDeep(this.tree.lineOf(node.range[0]));
    this.deepest = Math.max(this.deepest, depth);
  }

  private alias(node: Alias.Parsed, depth: number): Anchored {
    const anchored = this.anchors.get(node.source);
    if (anchored === null) throw this.problem(node, "has an alias inside its own anchor");
    if (anchored === undefined)
      throw this.problem(node, 'has an alias that cannot be resolved (define its anchor above it, or put a value with "*" in quotes)');
    this.reach(depth + anchored.levels, node);
    this.aliasedCharacters += anchored.characters;
    this.rules.onAlias(anchored.characters, this.tree.lineOf(node.range[0]));
    return anchored;
  }

  private content(node: Exclude<ParsedNode, Alias.Parsed>, depth: number): unknown {
    if (isScalar(node)) return this.scalar(node);
    this.reach(depth + 1, node);
    return isMap(node) ? this.mapping(node.items, depth + 1) : node.items.map((item) => this.value(item, depth + 1));
  }

  private scalar(node: Scalar.Parsed): Plain {
    const text = this.tree.textOf(node);
    if (isPlain(node)) return this.plain(text);
    if (node.tag === `${standardTag}binary`) return this.binary(node, text.replace(/\s/g, ""));
    const fits = node.tag?.startsWith(standardTag) ? fitsTag[node.tag] : undefined;
    if (!fits) return text;
    const value = this.rules.dialect.value(text);
    if (!fits(value)) throw this.problem(node, `has a value that does not fit its tag ${node.tag?.replace(standardTag, "!!")}`);
    return value;
  }

  private plain(text: string): Plain {
    const value = this.rules.dialect.value(text);
    return this.rules.asTyped && value !== null ? text : value;
  }

  private binary(node: ParsedNode, base64: string): string {
    if (base64.length % 4 !== 0 || !/^[A-Za-z\d+/]*={0,2}$/.test(base64)) throw this.problem(node, "has !!binary data that is not base64");
    const bytes = Buffer.from(base64, "base64");
    // kubectl would replace these bytes in silence
    if (!isUtf8(bytes)) throw this.problem(node, "has !!binary data that is not UTF-8 text (remove the tag, and use a field for base64)");
    return bytes.toString();
  }

  private key(node: ParsedNode, depth: number): string {
    const value = this.value(node, depth);
    const source = isAlias(node) ? this.anchors.get(node.source)?.node : node;
    const key = isScalar(source) && isPlain(source) ? this.rules.dialect.key(String(source.value)) : value;
    if (typeof key !== "object") return String(key);
    throw this.problem(node, `has ${key === null ? "null" : "a map or a list"} as a key (put the key, or a value with "{{", in quotes)`);
  }

  /** Of several maps, the first one wins. */
  private merged({ key, value }: Entry, depth: number): ReadonlyMap<string, unknown> {
    const given = this.value(value, depth - 1);
    const maps: readonly unknown[] = Array.isArray(given) ? given : [given];
    if (!maps.every(isRecord)) throw this.problem(key, "has a merge key whose value is neither a map nor a list of maps");
    return new Map([...maps].reverse().flatMap((map) => Object.entries(map)));
  }

  private mapping(entries: readonly Entry[], depth: number): Readonly<Record<string, unknown>> {
    const { dialect, uniqueKeys } = this.rules;
    const all = new Map<string, unknown>();
    const written = new Set<string>();
    for (const entry of entries) {
      if (isMergeKey(entry.key)) {
        for (const [key, value] of this.merged(entry, depth)) if (dialect.mergeOverrides || !all.has(key)) all.set(key, value);
        continue;
      }
      const key = this.key(entry.key, depth);
      if (uniqueKeys && written.has(key)) throw this.problem(entry.key, "is not valid YAML (duplicate key)");
      written.add(key);
      all.set(key, this.value(entry.value, depth));
    }
    return Object.fromEntries(all);
  }
}

/** @throws InvalidDocument */
export const dataOf = (tree: SyntaxTree, rules: DataRules): unknown => new Conversion(tree, rules).value(tree.document.contents, 0);
