import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import fc from "fast-check";
import { afterAll, describe, expect, it } from "vitest";
import { InvalidDocument } from "../../../../../provider/base/yaml/error.js";
import { readDocuments, readFirstDocument, readSettings, readYamlFile } from "../../../../../provider/base/yaml/read.js";

const most = 1_000_000;

describe("manifests and values", () => {
  it.each([
    ["yes", true],
    ["off", false],
    ["0644", 420],
    ["0x10", 16],
    ["1_000", 1000],
    ["1.10", 1.1],
    ["12:30", "12:30"],
    ["2020-01-01", "2020-01-01"],
    ["1234e567", "1234e567"],
    ['"yes"', "yes"],
    ["~", null],
    ["012345678901234567891", 12345678901234567891n],
    ["+123_456789012345678901", 123456789012345678901n],
    ["09007199254740993", 9007199254740993n],
    ["[-, -]", ["-", "-"]],
    ['"a\\\'b\\\n\nc"', "a'b\nc"],
    ["|2\n    a\n   \n", "  a\n \n"],
    ["!!binary aGk=", "hi"],
    ["'{\n\"b\": 1\n}'", '{ "b": 1 }'],
    ["[b,\nc]", ["b", "c"]],
    ["{ <<: { b: 1 }, c: 2, c: 3 }", { b: 1, c: 3 }],
    ["{ b: 1, <<: [{ b: 2 }, { b: 3 }] }", { b: 2 }],
    ["[&x 1, &y [*x], &x 2, *y, *x]", [1, [1], 2, [1], 2]],
  ])("reads %j as kubectl does", (text, value) => {
    expect(readDocuments(`a: ${text}`, most)).toEqual([{ line: 1, value: { a: value } }]);
  });

  it("gives each JSON object in a row its line", () => {
    expect(readDocuments('{"a":\n"}"}{}\n\n{"b":1}', most).map(({ line }) => line)).toEqual([1, 2, 4]);
  });

  it.each([
    ["a: 1\nb: [secret", "line 2 is not valid YAML"],
    ["a:\n\tb: secret", "line 2 is not valid YAML (indent with spaces"],
    ["a: 'secret\n---\nb: c'", "is not valid YAML"],
    ["  a: 1\nsecret: 2", "line 2 is not valid YAML"],
    ['{"a": 1} secret', "line 1 is not valid YAML"],
    ["a: *secret", "line 1 has an alias that cannot be resolved"],
    ["a: &secret 1\n---\nb: *secret", "line 3 has an alias that cannot be resolved"],
    ["a: &secret [*secret]", "has an alias inside its own anchor"],
    ["<<: secret", "neither a map nor a list of maps"],
    ["a: {{ secret }}", "has a map or a list as a key"],
    ["~: secret", "has null as a key"],
    ["a: !!int secret", "does not fit its tag !!int"],
    ["a: !!binary secret", "is not base64"],
    ["a: !!binary secret//", "is not UTF-8 text"],
    ["s\0e\0", "as UTF-16 has"],
  ])("refuses %j without quoting it", (text, message) => {
    expect(() => readDocuments(text, most)).toThrow(message);
    expect(() => readDocuments(text, most)).not.toThrow("secret");
  });

  it("has only its own error for any text", () => {
    const unit = fc.constantFrom(
      ..."\n\n  \t\r:-?,[]{}#'\"|>%\\a1\ufeff\x02\x18\x1f",
      ": ",
      "- ",
      "&a ",
      "*a",
      "<<: ",
      "!!",
      "---\n",
      "...\n",
    );
    const reading = (text: string): void => {
      try {
        readDocuments(text, most);
      } catch (cause) {
        expect(cause).toBeInstanceOf(InvalidDocument);
      }
    };
    fc.assert(fc.property(fc.string({ unit, maxLength: 16 }), reading), { seed: 1, numRuns: 5000 });
  });
});

describe("limits", () => {
  it("counts each alias as the text of its anchor, over all documents", () => {
    const text = "a: &a 12345\nb: *a\n---\n".repeat(2);
    expect(readDocuments(text, text.length + 10)).toHaveLength(2);
    expect(() => readDocuments(text, text.length + 9)).toThrow("line 5 has an alias that expands the text past the limit of 53 characters");
  });

  it("counts aliases of aliases", () => {
    const doubling = Array.from({ length: 60 }, (_, n) => `k${n + 1}: &k${n + 1} [*k${n}, *k${n}]\n`);
    expect(() => readDocuments(`k0: &k0 []\n${doubling.join("")}`, most)).toThrow("past the limit of 1,000,000 characters");
  });

  it.each(["{}", "--- 1\n"])("refuses more than 100,000 documents of %j", (document) =>
    expect(() => readDocuments(document.repeat(100_001), 16 * most)).toThrow("past the limit of 100,000 documents"),
  );

  it("counts the tokens of JSON too", () =>
    expect(() => readDocuments(`{"a":[${"{},".repeat(500_000)}{}]}`, 16 * most)).toThrow("past the limit of 1,500,000 YAML tokens"));

  const lists = (levels: number, inner = ""): string => `${"[".repeat(levels)}${inner}${"]".repeat(levels)}`;

  it("takes 500 levels", () => expect(readDocuments(lists(500, "a"), most)).toHaveLength(1));

  it.each([
    ["brackets", lists(501)],
    ["open brackets", "[".repeat(most)],
    ["dashes", "- ".repeat(100_000)],
    ["JSON", `{"a":${lists(500)}}`],
    ["an alias", `a: &a ${lists(300)}\nb: ${lists(300, "*a")}`],
  ])("refuses more levels of %s", (_, text) => expect(() => readDocuments(text, most)).toThrow("deeper than the limit of 500 levels"));
});

describe("kubeconfigs", () => {
  it("ignores what follows the first document", () => expect(readFirstDocument("a: no\n---\n[", most).data).toEqual({ a: false }));
  it("does not ignore the rest of that document", () => expect(() => readFirstDocument("[a]\n]", most)).toThrow("line 2"));
});

describe("settings files", () => {
  it.each([
    ["", null],
    ["---\nzones: [no, 010, true]\n---\n", { zones: ["no", 10, true] }],
    ["%YAML 1.1\n---\na: no", { a: false }],
    ["1.10: a\nnull: b", { "1.10": "a", null: "b" }],
    ["a: &a {b: 1, c: 1}\nd: {b: 2, <<: *a}", { a: { b: 1, c: 1 }, d: { b: 2, c: 1 } }],
    [`[&a 1${", *a".repeat(200)}]`, Array(201).fill(1)],
  ])("reads case %#", (text, value) => expect(readSettings(text, "f", most)).toEqual(value));

  it.each([
    ["a: 1\na: 2", "In f, line 2 is not valid YAML (duplicate key)."],
    ["a: 1\n---\nb: 2", "In f, line 3 starts a second document."],
    ["a: *b", "In f, line 1 has an alias that cannot be resolved"],
  ])("refuses %j", (text, message) => expect(() => readSettings(text, "f", most)).toThrow(message));
});

describe("files", () => {
  const dir = mkdtempSync(join(tmpdir(), "hp-yaml-"));
  afterAll(() => rmSync(dir, { recursive: true }));
  function read(bytes: Buffer): unknown {
    writeFileSync(join(dir, "f"), bytes);
    return readSettings(readYamlFile(join(dir, "f"), "fleet", "f"), "f", most);
  }

  it("reads UTF-16", () => expect(read(Buffer.from("\ufeffa: kühl", "utf16le"))).toEqual({ a: "kühl" }));
  it("takes comments in another encoding", () => expect(read(Buffer.from("a: 1 # kühl", "latin1"))).toEqual({ a: 1 }));

  it.each([
    ["Windows-1252, Latin-1 or another legacy encoding, from line 2", Buffer.from("a: 1\nb: kühl", "latin1")],
    ["Windows-1252", Buffer.from("|\n# kühl", "latin1")],
    ["UTF-16 without that mark", Buffer.from("a: 1", "utf16le")],
    ["UTF-32", Buffer.from("fffe000061000000", "hex")],
    ["gzip data", Buffer.from("1f8b0800", "hex")],
  ])("names %s", (encoding, bytes) => expect(() => read(bytes)).toThrow(`it looks like ${encoding}`));

  it("names a file that is missing", () => expect(() => readYamlFile(join(dir, "none"), "fleet", "f")).toThrow("f cannot be read: ENOENT"));
});

it.each([
  ["```yaml\na: 1\n```\n", "remove the Markdown code fence"],
  ["a:\u00a01\nb: 2\n", "a no-break space"],
])("names what was pasted along in %j", (text, cause) => expect(() => readDocuments(text, 1000)).toThrow(cause));
