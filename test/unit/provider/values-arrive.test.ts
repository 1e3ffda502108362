// A value arrives as typed, or is refused by name. test/acceptance/addons/like-helm.long.test.ts follows values to a real API server.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import fc from "fast-check";
import { afterAll, expect, it } from "vitest";
import { exactJson, parseExactJson } from "../../../provider/base/exact-json.js";
import { readFleet } from "../../../provider/cli/fleet/file.js";
import { parseValues } from "../../../provider/clients/helm/values.js";
import { parseManifest } from "../../../provider/clients/kube/manifest.js";
import { isBuiltInText, podShape } from "../../../provider/cluster/addons/catalogue/manifest.js";
import { readValues } from "../../../provider/cluster/addons/catalogue/values.js";
import { prepare } from "../../../provider/cluster/addons/prepare.js";
import { formatDecimal, parseDecimal } from "../../../provider/fleet/billing/decimal.js";
import { parsePricing } from "../../../provider/fleet/billing/prices.js";
import { checkComposed } from "../../../provider/service/core/json.js";
import { parseDeclaration } from "../../../provider/service/tenancy/declaration.js";
import { forAll } from "../../support/checks/for-all.js";
import { textLikeScalars, wholeNumbers } from "../../support/fixtures/scalars.js";

const cwd = mkdtempSync(join(tmpdir(), "hp-values-"));
afterAll(() => rmSync(cwd, { recursive: true }));

it("keeps the digits of a manifest's whole numbers, in YAML and JSON, and in the stored rendering", () =>
  forAll(wholeNumbers, (number) => {
    const json = `{"apiVersion":"v1","kind":"APIService","metadata":{"name":"a"},"spec":{"__proto__":[${number}],"isLosslessNumber":true}}`;
    for (const text of [json, `# YAML\n${json}`]) {
      const stored = exactJson(prepare({ objects: parseManifest(text), hooks: [] }, "a", null));
      expect(exactJson(parseExactJson(stored))).toContain(`"spec":{"__proto__":[${number}],"isLosslessNumber":true}`);
    }
  }));

it.each([`1${"23".repeat(100)}`, "7".repeat(400), "1e999"])("keeps a number beyond 100 digits, as a number or as text", (number) => {
  const json = `{"apiVersion":"v1","kind":"APIService","metadata":{"name":"a"},"spec":[${number}]}`;
  for (const text of [json, `${json}\n${json.replace('"a"', '"b"')}`, `# YAML\n${json}`])
    expect(exactJson(parseExactJson(exactJson(parseManifest(text))))).toMatch(new RegExp(`"spec":\\["?${number}"?\\]`));
});

it("keeps the spelling of a built-in addon's values in JSON objects in a row", () =>
  expect(parseValues('{"image": 1.30}\n{"nodeSelector": {"a": 1e3}}', isBuiltInText)).toEqual({
    image: "1.30",
    nodeSelector: { a: "1e3" },
  }));

it("names a chart value that Helm would round, and does not show it", () =>
  forAll(wholeNumbers, (number) => {
    const read = () => JSON.stringify(parseValues(`a: {b: [${number}]}`));
    if (String(Number(number)) === String(number)) expect(read()).toBe(`{"a":{"b":[${number}]}}`);
    else expect(read).toThrow(/^a\.b\.0 is a whole number beyond 2\^53, which would be rounded \(put it in quotes\)$/);
  }));

it("keeps the text values of a built-in addon, and converts the others", () =>
  forAll(textLikeScalars, (text) => {
    const given = `{image: ${text}, nodeSelector: {a: ${text}}, replicas: 0x2, debug: yes, tolerations: [{tolerationSeconds: 010}]}`;
    expect(readValues("a", { ...podShape, replicas: "count", debug: "boolean" }, parseValues(given, isBuiltInText))).toEqual({
      image: text,
      nodeSelector: { a: text },
      replicas: 2,
      debug: true,
      tolerations: [{ tolerationSeconds: 8 }],
    });
  }));

const project = (fields: string): string =>
  `organizations: {acme: {projects: {web: {cluster: {iaas: {local: {}}}, zones: [a], ${fields}}}}}`;
const declared = (fields: string) => parseDeclaration(project(fields), "f").organizations?.acme?.projects.web;

it("keeps the text fields of the service file, in its own fields and in those of the spec", () =>
  forAll(
    textLikeScalars,
    (text) =>
      expect(
        declared(
          `node_group: {labels: {cluster: &a ${text}}, drain_timeout_sec: 060}, offerings: {a: {description: *a, cluster: {control_plane: {component_flags: {kubelet.a: *a}}}}}`,
        ),
      ).toMatchObject({
        node_group: { labels: { cluster: text }, drain_timeout_sec: 60 },
        offerings: { a: { description: text, cluster: { control_plane: { component_flags: { "kubelet.a": text } } } } },
      }),
    40,
  ));

it("refuses by name what the database or Terraform would change in the service file", () => {
  expect(() => declared("quota: {clusters: 9007199254740993}")).toThrow("web.quota.clusters: must be integer");
  expect(() => declared('default_offering: "a\\0"')).toThrow("web.default_offering: must be valid Unicode");
  expect(() => declared('offerings: {a: {cluster: {tags: {b: "e\\u0301"}}}}')).toThrow(
    /cluster\.tags\.b: must be in Unicode's composed form/,
  );
});

it("lets a request keep decomposed text that is stored already", () => {
  const spec = { configuration_values: "password: e\u0301" };
  expect(() => checkComposed(spec, "spec")).toThrow(/^spec\.configuration_values: /);
  expect(() => checkComposed({ ...spec, addon_version: "2" }, "spec", spec)).not.toThrow();
});

it("keeps every digit of a price", () =>
  forAll(
    fc.stringMatching(/^[0-9]{1,20}\.[0-9]{1,9}$/),
    (price) => {
      const file = `billing: {provider: a, prices: [{valid_from: 2026-01-01, currency: EUR, base_hour: ${price}}]}`;
      const stored = JSON.parse(JSON.stringify(parseDeclaration(file, "f").billing?.prices));
      expect(formatDecimal(parsePricing(stored)[0]?.prices.get("base_hour") ?? -1n)).toBe(formatDecimal(parseDecimal(price) ?? 0n));
    },
    60,
  ));

it("keeps the folders and variables of the fleet file", () =>
  forAll(
    textLikeScalars.filter((text) => /^\d/.test(text)),
    (text) => {
      mkdirSync(join(cwd, text), { recursive: true });
      writeFileSync(join(cwd, text, "main.tf"), "");
      writeFileSync(join(cwd, "fleet.yaml"), `clusters: [{stack: ${text}, canary: True, vars: {a: ${text}, b: [${text}, 7, true]}}]`);
      const [{ name = "", canary = false, planArgs = [] } = {}] = readFleet({}, { cwd }).clusters;
      expect([name, canary, planArgs[0], planArgs[1]?.replace(`"${text}"`, text)]).toEqual([
        text,
        true,
        `-var=a=${text}`,
        `-var=b=[${text},7,true]`,
      ]);
    },
  ));
