// The docs use the field's standard terms. Names that are part of the interface go in code spans and in the glossary of docs/concepts.md.
import { expect, it } from "vitest";
import { pages, withoutCode } from "./markdown.js";

const standardTerms: readonly (readonly [RegExp, string])[] = [
  [/\b(births?|born|initialMembers?)\b/gi, "bootstrap"],
  [/\bcrank(s|ed|ing)?\b/gi, "reconcile loop"],
  [/\bmend(s|ed|ing)?\b/gi, "repair or fix"],
  [/\b(the stock(?=[.,;:])|ledgers?\b)/gi, "inventory"],
  [/\banew\b/gi, "again or recreate"],
  [/\bways?\s+out\b/gi, "egress"],
  [/\btickets?\b/gi, "bootstrap deadline"],
  [/\bsuccessors?\b/gi, "replacement"],
  [/\bstand-ins?\b/gi, "fake"],
  [/\bthe\s+kit\b/gi, "honest-paas"],
  [/\bsealed\b/gi, "encrypted"],
  [/\bthe\s+keeper\b/gi, "the supervisor"],
  [/\b(hand-over|handed\s+over)\b/gi, "ready"],
];

const exempt = /^test\//;

function privateTerms(markdown: string): readonly string[] {
  // Link targets are file names, and the firewall tables start each row with the rule's name.
  const text = withoutCode(markdown)
    .replace(/\]\([^)]*\)/g, "]")
    .replace(/^\| birth \|/gm, "");
  return standardTerms.flatMap(([pattern, term]) => [...text.matchAll(pattern)].map(([word]) => `"${word}": write ${term}`));
}

it("uses standard terms in the README, the changelog, the docs and the examples", () => {
  const checked = pages.filter(({ path }) => !exempt.test(path));
  expect(checked.flatMap(({ path, text }) => privateTerms(text).map((found) => `${path}: ${found}`))).toEqual([]);
  expect(checked.length).toBeGreaterThan(30);
});

it("reports test runs only in docs/status.md", () => {
  const reportsRun =
    /\b(ha(s|ve)\s+((not|never|only)\s+)?(been\s+tested|run\s+(on|only|against|in|with))|untested|tested\s+(only|against))\b/gi;
  const manual = pages.filter(({ path }) => /^(docs|examples)\//.test(path) && !/^docs\/(status\.md|decisions)/.test(path));
  const found = manual.flatMap(({ path, text }) => [...withoutCode(text).matchAll(reportsRun)].map(([words]) => `${path}: ${words}`));
  expect(found).toEqual([]);
  expect(manual.length).toBeGreaterThan(70);
});

it.each([
  ["The cluster is Born.", ['"Born": write bootstrap']],
  ["It has no way\nout.", ['"way\nout": write egress']],
  ["Set `born`, see [this](made-anew.md), and amend a stock image.", []],
  ["```text\nits ticket ended\n```", []],
])("checks %j", (markdown, found) => {
  expect(privateTerms(markdown)).toEqual(found);
});
