// What keeps files readable: no way round the types or the formatter, and no leftovers of work.
import { expect, it } from "vitest";
import { sources } from "./sources.js";

const code = sources(["constructs", "provider", "examples", "test", "cloud-init"], /\.(tsx?|mjs|py|sh)$/).filter(
  ({ path }) => !/\/gen\//.test(path),
);
// this file names what it looks for
const others = code.filter(({ path }) => !path.startsWith("test/unit/repository/"));

it.each([
  ["any", /(?::|\bas|<|\|)\s*any\b(?!\w)/],
  // TypeScript does not check a spread object for unknown properties
  ["spread of an object literal", /\.\.\.\(?\{/],
  ["declaration of several variables from an array literal", /\b(const|let) \[[^\]]*\] = \[(?!\.\.\.|.*\]\.\w+\()/],
  ["ts-ignore", /@ts-(ignore|nocheck)/],
  ["a switched-off lint rule without a reason", /biome-ignore [^:]+:\s*$/m],
  ["a catch that hides everything", /catch\s*(\([^)]*\))?\s*\{\s*\}/],
])("has no %s", (_what, pattern) => {
  const found = others
    .filter(({ path }) => /\.tsx?$/.test(path))
    .flatMap(({ path, text }) =>
      text
        .split("\n")
        .map((line, i) => ({ line: line.replace(/"(?:[^"\\]|\\.)*"|\/\/.*$|^\s*\*.*$/g, ""), at: `${path}:${i + 1}` }))
        .filter(({ line }) => pattern.test(line))
        .map(({ at }) => at),
    );
  expect(found).toEqual([]);
});

it("has no leftovers of work in code and documents", () => {
  const leftover = /\b(TODO|FIXME|XXX)\b|\bHACK\b(?!\/)|not implemented|lorem ipsum/i;
  const documents = sources(["docs"], /\.md$/);
  const found = [...others, ...documents].filter(({ text }) => leftover.test(text)).map(({ path }) => path);
  expect(found).toEqual([]);
});

// provider/clients/kube/time-limit.ts says why
it("joins no signals in a way that lets a limit of time be forgotten", () => {
  const forgetful = /AbortSignal\.any\(/;
  expect(others.filter(({ text }) => forgetful.test(text)).map(({ path }) => path)).toEqual([]);
});

it("has no test that is switched off without a reason or left alone", () => {
  const lonely = /\b(it|test|describe)\.(only|todo)\b|\b(it|test|describe)\.skip\(/;
  expect(others.filter(({ path, text }) => path.startsWith("test/") && lonely.test(text)).map(({ path }) => path)).toEqual([]);
});
