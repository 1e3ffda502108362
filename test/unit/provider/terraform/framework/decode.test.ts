import { describe, expect, it } from "vitest";
import { decoder, unset } from "../../../../../provider/terraform/framework/decode.js";
import { proposePlan } from "../../../../../provider/terraform/framework/plan.js";
import { BigDecimal, unknown } from "../../../../../provider/terraform/framework/value.js";

const description = "";
const attributes = {
  name: { type: "string", required: true, description },
  zone: { type: "string", optional: true, description },
  port: { type: "number", default: 6443, description },
  seconds: { type: "number", optional: true, fallback: 600, description },
  labels: { type: { map: "string" }, optional: true, description },
  flags: { type: { map: { list: "string" } }, optional: true, description },
  backup: {
    optional: true,
    fallback: {},
    description,
    nested: { mode: "single", attributes: { keep: { type: "number", optional: true, fallback: 8, description } } },
  },
  restore: {
    optional: true,
    description,
    nested: { mode: "single", attributes: { url: { type: "string", required: true, description } } },
  },
  workers: { optional: true, description, nested: { mode: "map", attributes: { id: { type: "string", required: true, description } } } },
} as const;

const decode = decoder(attributes);
const nothing = unset(attributes);
const defaults = { name: "", zone: null, port: 6443, seconds: 600, labels: {}, flags: {}, backup: { keep: 8 }, restore: null, workers: {} };

describe("decoding by declaration", () => {
  it.each([null, unknown])("takes %o as unset", (value) => {
    expect(decode(Object.fromEntries(Object.keys(attributes).map((name) => [name, value])) as typeof nothing)).toEqual(defaults);
  });

  it("keeps values that are set, even 0 and an empty text", () => {
    const set = { zone: "", port: 0, seconds: 0, backup: { keep: 0 }, restore: { url: "u" } };
    expect(decode({ ...nothing, ...set })).toEqual({ ...defaults, ...set });
  });

  it("leaves out unset elements at every depth", () => {
    const decoded = decode({
      ...nothing,
      labels: { a: "1", b: null, c: unknown },
      flags: { a: ["1", null, unknown], b: null },
      workers: { a: { id: "1" }, b: unknown },
    });
    expect(decoded).toEqual({ ...defaults, labels: { a: "1" }, flags: { a: ["1"] }, workers: { a: { id: "1" } } });
  });

  it("treats __proto__ as a key", () => {
    expect(Object.entries(decode({ ...nothing, labels: JSON.parse('{"__proto__":"a"}') }).labels)).toEqual([["__proto__", "a"]]);
  });

  it("rounds a number that a double cannot hold", () => {
    expect(decode({ ...nothing, port: new BigDecimal("0.10000000000000000000001") }).port).toBe(0.1);
  });

  it("plans a default, but not a fallback", () => {
    const planned = proposePlan({ version: 0, description, attributes }, { ...nothing, name: "a" }, null);
    expect(planned).toMatchObject({ port: 6443, seconds: null, backup: null });
  });
});
