import { expect, it } from "vitest";
import { listWarnings, typeWarnings } from "../../../../../provider/service/tenancy/price-warnings.js";

const list = { valid_from: "2026-01-01", currency: "eur" };
const billing = (...prices: readonly Record<string, unknown>[]) => ({ provider: "a", prices });
const project = { cluster: { iaas: { local: {} } }, zones: ["a"], instance_types: { large: "local.cpu4.mem4096" } };
const machines = { "machine_hour/local.cpu2.mem2048": 1, "machine_hour/local.cpu4.mem4096": 2 };

it("questions an empty price and an unknown currency", () => {
  expect(listWarnings(billing({ ...list, base_hour: 0 }))).toEqual([]);
  expect(listWarnings(billing({ ...list, currency: "EUO", base_hour: null }))).toEqual([
    expect.stringMatching(/^billing\.prices\[0\]\.currency: "EUO" is not/),
    expect.stringMatching(/^billing\.prices\[0\]\.base_hour: is empty/),
  ]);
});

it("compares the newest list with the cloud's types that the projects offer", () => {
  const old = { ...list, valid_from: "2025-01-01", "machine_hour/gone": 1 };
  expect(typeWarnings(billing({ ...list, ...machines }, old), [project])).toEqual([]);
  expect(typeWarnings(billing({ ...list, "machine_hour/local.cpu2.mem2048": 1, "spot_machine_hour/large": 1 }), [project])).toEqual([
    expect.stringContaining("spot_machine_hour/large names a machine type that no project offers"),
    expect.stringContaining("no price for machine_hour/local.cpu4.mem4096"),
  ]);
});
