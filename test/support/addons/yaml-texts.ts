// Random YAML in the spellings that go-yaml reads, for comparing our reader with the programs that use it.
import fc from "fast-check";

/** Text that starts after "key:" or "-" at `indent` spaces, and ends with a line break. */
type Node = (indent: number, anchors: Anchors) => string;

interface Anchors {
  readonly all: string[];
  readonly maps: string[];
}

const numberLike = fc
  .tuple(
    fc.constantFrom("", "", "-", "+"),
    fc.constantFrom("0", "1", "7", "9", "0x", "0X", "0o", "0b", "0B", ".", "00", "1e", "_"),
    fc.string({ unit: fc.constantFrom(..."00117899__.eE-f"), minLength: 1, maxLength: 4 }),
  )
  .map((parts) => parts.join(""));

const booleans = ["y", "N", "yes", "No", "ON", "off", "True", "FALSE", "yEs", "tRUE"];
const others = ["12:30", "2020-01-01", "2020-01-01T00:00:00Z", "a b", "a#b", "http://a/b", "-a", "=", "grüße", "1234e567", "__proto__"];
const plain = fc.oneof(numberLike, fc.constantFrom(...booleans, ...others));
const tagged = fc.constantFrom(
  "!!str 10",
  "!!str no",
  '!!int "12"',
  "!!float 3",
  "!!bool yes",
  '!!null ""',
  "!!binary aGk=",
  "!own 5",
  "! 1",
);
const words = fc.array(fc.constantFrom("a", "b: c", "# d", "- e", "{", "]", "é", "1", "", "%"), { minLength: 1, maxLength: 4 });

/** Inside quotes and brackets, a line may have any indentation. */
const gap = fc.constantFrom(" ", " ", "\n", "\n ", "\n\n", "\n      ", "\r\n");

const onlyInDoubleQuotes: readonly string[] = ["\\'", "\\\\'", "\\\n x", "\\\n\nx", " \\\r\n \r\n\n  x", "\\\\\n\nx"];

const quoted = fc
  .tuple(fc.constantFrom("'", '"'), words, gap, fc.constantFrom("", "\\n", "\\u00e9", "\\t", "\\x41", "\\\\", ...onlyInDoubleQuotes))
  .filter(([quote, , , escaped]) => quote === '"' || !onlyInDoubleQuotes.includes(escaped))
  .map(([quote, parts, between, escaped]) => `${quote}${parts.join(between)}${escaped}${quote}`);

const scalar = fc.oneof({ weight: 4, arbitrary: plain }, quoted, tagged, fc.constantFrom("~", "null", "Null"));

/** Keys that differ in text but not in JSON would leave the winner to the order of a Go map. */
const keys = fc.uniqueArray(fc.constantFrom("a", "b", "c", "on", "No", "1.10", "010", "1e6", '"y"', "0x1f", "-.5", "a b", '"<<"'), {
  minLength: 1,
  maxLength: 4,
});

const { flow } = fc.letrec<{ flow: string; item: string }>((tie) => ({
  item: fc.oneof({ maxDepth: 2 }, scalar, tie("flow")),
  flow: fc
    .tuple(fc.option(keys), fc.array(tie("item"), { minLength: 4, maxLength: 4 }), gap, fc.constantFrom("", " ", "\n", ",", " # c\n"))
    .map(([names, items, between, end]) =>
      names ? `{${names.map((name, n) => `${name}: ${items[n]}`).join(`,${between}`)}${end}}` : `[${items.join(`,${between}`)}${end}]`,
    ),
}));

const pad = (indent: number): string => " ".repeat(indent);

const inline = fc.tuple(fc.oneof(scalar, scalar, flow, fc.constant("")), fc.constantFrom("", "", " # comment", "  ")).map(
  ([text, end]) =>
    () =>
      ` ${text}${end}\n`,
);

const block = fc
  .tuple(
    fc.constantFrom("|", ">", "|-", ">-", "|+", "|2", "|1", ">1-"),
    words,
    fc.constantFrom("", " ", "\t"),
    fc.option(fc.nat(4), { freq: 2 }),
  )
  .map(
    ([header, lines, extra, lastSpaces]): Node =>
      (indent) =>
        ` ${header}\n${["first", ...lines.map((line) => line && extra + line)].map((line) => `${pad(indent + 2)}${line}\n`).join("")}${lastSpaces === null ? "" : `${pad(indent + lastSpaces)}\n`}`,
  );

const pick = (names: readonly string[], n: number): string => `*${names[n % names.length]}`;

const alias = fc.nat().map(
  (n): Node =>
    (_, { all }) =>
      ` ${pick(all, n)}\n`,
);

const merge = fc.array(fc.nat(), { minLength: 1, maxLength: 2 }).map(
  (picks): Node =>
    (_, { maps }) =>
      picks.length === 1 ? ` ${pick(maps, picks[0] ?? 0)}\n` : ` [${picks.map((n) => pick(maps, n))}]\n`,
);

function mapping(entries: readonly (readonly [string, Node])[], anchor: string | null): Node {
  return (indent, anchors) => {
    const lines = entries.map(([key, node]) => `${pad(indent + 2)}${key}:${node(indent + 2, anchors)}`);
    if (anchor === null) return `\n${lines.join("")}`;
    const name = `${anchor}${anchors.all.length}`;
    anchors.all.push(name);
    anchors.maps.push(name);
    return ` &${name}\n${lines.join("")}`;
  };
}

const { map } = fc.letrec<{ node: Node; map: Node; list: Node }>((tie) => ({
  node: fc.oneof({ maxDepth: 3 }, inline, inline, block, alias, tie("map"), tie("list")),
  list: fc.array(tie("node"), { minLength: 1, maxLength: 3 }).map(
    (items): Node =>
      (indent, anchors) =>
        `\n${items.map((item) => `${pad(indent + 1)}-${item(indent + 1, anchors)}`).join("")}`,
  ),
  map: fc
    .tuple(
      keys,
      fc.array(tie("node"), { minLength: 5, maxLength: 5 }),
      fc.option(merge, { freq: 2 }),
      fc.nat(4),
      fc.option(fc.constant("m")),
    )
    .map(([names, nodes, merged, position, anchor]) => {
      // the first key may come twice
      const entries = [...names, ...names.slice(0, position % 2)].map((name, n): [string, Node] => [name, nodes[n] as Node]);
      if (merged) entries.splice(position, 0, ["<<", merged]);
      return mapping(entries, anchor);
    }),
}));

/** Documents with the keys `base` and `spec`. */
export const yamlTexts = (seed: number, count: number): readonly string[] =>
  fc
    .sample(map, { seed, numRuns: count })
    .map((node) => `base: &base {a: &one 1, b: 2}\nspec:${node(0, { all: ["base", "one"], maps: ["base"] })}`);
