// Our YAML reader against the real kubectl and Helm, on random documents. HONEST_SEED gives other documents.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { readYamlFile } from "../../../provider/base/yaml/read.js";
import { findHelm } from "../../../provider/clients/helm/program.js";
import { parseValues } from "../../../provider/clients/helm/values.js";
import { parseManifest } from "../../../provider/clients/kube/manifest.js";
import { writeChart } from "../../support/addons/charts.js";
import { yamlTexts } from "../../support/addons/yaml-texts.js";
import { kubectlFolder } from "../../support/programs/kubectl.js";

const dir = mkdtempSync(join(tmpdir(), "hp-yaml-"));
afterAll(() => rmSync(dir, { recursive: true }));

const texts = yamlTexts(Number(process.env.HONEST_SEED ?? 1), 1000);
const file = join(dir, "input.yaml");
const output = (program: string, ...args: string[]): string =>
  execFileSync(program, args, { encoding: "utf8", maxBuffer: 2 ** 28, env: { HOME: dir } });

/** As JSON has it, which knows no negative zero. */
const asJson = (value: unknown): unknown => JSON.parse(JSON.stringify(value));

async function compareWithKubectl(content: string | Buffer, sources: readonly string[]): Promise<void> {
  writeFileSync(file, content);
  const printed = output(join(await kubectlFolder(), "kubectl"), "label", "--local", "--filename", file, "--output=json", "a=b");
  const theirs = printed.split(/^(?=\{)/m).map((text) => JSON.parse(text));
  const ours = parseManifest(readYamlFile(file, "manifest", file));
  expect([ours.length, theirs.length]).toEqual([sources.length, sources.length]);
  for (const [n, source] of sources.entries()) expect(asJson(ours[n]?.spec), source).toEqual(asJson(theirs[n].spec));
}

const object = (text: string): string => `apiVersion: example.org/v1\nkind: Sample\nmetadata: {name: a}\n${text}`;

it("reads random manifests as kubectl does", () => compareWithKubectl(texts.map(object).join("---\n"), texts));

const one = object("spec: {a: grüße, b: 010}\n");
const json = JSON.stringify({ apiVersion: "example.org/v1", kind: "Sample", metadata: { name: "a" }, spec: { a: '}"{😀' } });

it.each<[string, string | Buffer, number]>([
  ["JSON objects in a row", `${json}${json}\n\n ${json}`, 3],
  ["JSON objects between separators", `${json}\n---\n${json}\n`, 2],
  ["separators around the documents", `--- # first\n${one}---\n---\n${one}...\n---\n`, 2],
  ["a byte order mark before each document", `\ufeff${one}---\n\ufeff${one}`, 2],
  ["CRLF", object("spec:\n  a: |\n    b\n    c\n").replaceAll("\n", "\r\n"), 1],
  ["CR", object("spec:\n  a: |\n    b\n    c\n").replaceAll("\n", "\r"), 1],
  ["a block scalar without a last line break", object("spec: |\n  a"), 1],
  ["a comment right after a quote", object('spec: "a"# b\n'), 1],
  ["a dash inside brackets", object("spec: [[-, a], [kubectl, apply, -f, -], [a: b, -], {a: -, b: -}]\n"), 1],
  ["an alias as a key", object("spec:\n  a: &a name\n  *a: |\n    text\n  b: {*a: 1}\n  c:\n    *a:\n      d: 1\n"), 1],
  ["UTF-16LE", Buffer.from(`\ufeff${one}`, "utf16le"), 1],
  ["UTF-16BE", Buffer.from(`\ufeff${one}`, "utf16le").swap16(), 1],
])("reads %s as kubectl does", (name, content, count) => compareWithKubectl(content, Array(count).fill(name)));

it("reads random values as Helm does", async () => {
  const helm = await findHelm({ signal: new AbortController().signal });
  const chart = writeChart(dir, "echo", "1.0.0", { "templates/values.yaml": "values: {{ toJson .Values | b64enc }}\n" });
  // Helm removes a null from a map, but not inside a list.
  const nested = texts.map((text, n) => `case${n}:\n- ${text.trimEnd().replaceAll("\n", "\n  ")}\n`);
  for (let from = 0; from < nested.length; from += 100) {
    const sources = nested.slice(from, from + 100);
    writeFileSync(file, sources.join("---\n"));
    const [, encoded = ""] = /^values: (.*)$/m.exec(output(helm, "template", "echo", chart, "--values", file)) ?? [];
    const theirs = JSON.parse(Buffer.from(encoded, "base64").toString());
    const ours = parseValues(readYamlFile(file, "manifest", file));
    expect(Object.keys(theirs)).toHaveLength(sources.length);
    for (const [n, source] of sources.entries()) expect(asJson(ours[`case${from + n}`]), source).toEqual(asJson(theirs[`case${from + n}`]));
  }
});
