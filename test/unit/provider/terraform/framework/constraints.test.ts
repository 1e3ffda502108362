import { describe, expect, it } from "vitest";
import { loadProvider } from "../../../../../provider/provider.js";
import { constraintProblems } from "../../../../../provider/terraform/framework/constraints.js";
import type { Attributes } from "../../../../../provider/terraform/framework/schema.js";
import { BigDecimal, type ObjectValue, unknown } from "../../../../../provider/terraform/framework/value.js";

const description = "";
const port = { type: "number", optional: true, range: { min: 1, max: 65_535 }, description } as const;
const attributes: Attributes = {
  port,
  share: { type: "number", optional: true, range: { min: 0, max: 1, fractions: true, why: "a fraction" }, description },
  days: { type: { list: "string" }, optional: true, choices: ["monday", "friday"], description },
  listeners: { optional: true, description, nested: { mode: "map", attributes: { port } } },
  source: {
    optional: true,
    sensitive: true,
    invalid: { code: "invalid-source", summary: "Invalid source" },
    description,
    nested: {
      mode: "single",
      attributes: { url: { type: "string", required: true, format: { allowed: "a URL", accepts: URL.canParse }, description } },
    },
  },
};

describe("declared constraints", () => {
  it.each<[ObjectValue, string, unknown]>([
    [{ port: 0 }, "port is 0; it must be a whole number from 1 to 65535.", ["port"]],
    [{ port: 1.5 }, "port is 1.5; it must be a whole number from 1 to 65535.", ["port"]],
    [{ port: new BigDecimal("1e400") }, "port is 1e400; it must be a whole number from 1 to 65535.", ["port"]],
    [{ share: 2 }, "share is 2; it must be a number from 0 to 1 (a fraction).", ["share"]],
    [{ days: ["monday", "noon", unknown] }, 'days has "noon"; it must be one of monday, friday.', ["days"]],
    [
      { listeners: { a: { port: 0 } } },
      "listeners.a.port is 0; it must be a whole number from 1 to 65535.",
      ["listeners", { key: "a" }, "port"],
    ],
  ])("rejects %j", (config, detail, path) => {
    expect(constraintProblems(attributes, config)).toMatchObject([{ severity: "error", code: "invalid-value", detail, path }]);
  });

  it.each<ObjectValue>([
    { port: 1, share: 0.5, days: [] },
    { port: 65_535 },
    { port: unknown, days: unknown, listeners: { a: unknown }, source: null },
  ])("accepts %j", (config) => {
    expect(constraintProblems(attributes, config)).toEqual([]);
  });

  it("takes secrecy and the error's code from the enclosing attribute", () => {
    expect(constraintProblems(attributes, { source: { url: "secret" } })).toMatchObject([
      { code: "invalid-source", summary: "Invalid source", detail: "source.url must be a URL." },
    ]);
  });

  it("hold for every default and fallback of the provider", async () => {
    const { resources, dataSources, ephemeralResources } = await loadProvider();
    const unsetValues = (declared: Attributes): ObjectValue =>
      Object.fromEntries(
        Object.entries(declared).map(([name, one]) => [
          name,
          one.nested?.mode === "single" ? unsetValues(one.nested.attributes) : (one.default ?? one.fallback ?? null),
        ]),
      );
    for (const { name, schema } of [...resources, ...dataSources, ...ephemeralResources])
      expect(constraintProblems(schema.attributes, unsetValues(schema.attributes)), name).toEqual([]);
  });
});
