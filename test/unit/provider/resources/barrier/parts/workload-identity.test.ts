import { expect, it } from "vitest";
import type { PartPlan } from "../../../../../../provider/resources/barrier/parts/part.js";
import { workloadIdentity } from "../../../../../../provider/resources/barrier/parts/workload-identity.js";
import { type ObjectValue, unknown, type Value } from "../../../../../../provider/terraform/framework/value.js";
import { objectsOfPart } from "../../../../../support/fixtures/barrier-parts.js";

const a = "https://a.example.com";
const b = "https://b.example.com";
const three = { version: "1.36.3", members: { a: "", b: "", c: "" } };

function codes(before: Value, after: Value, cluster: ObjectValue = three): readonly unknown[] {
  const proposed = { ...cluster, workload_identity: after };
  const plan = workloadIdentity.plan?.(
    { prior: { ...cluster, workload_identity: before }, config: proposed, proposed },
    undefined as never,
  ) as PartPlan;
  return (plan?.diagnostics ?? []).map(({ code }) => code);
}

it("warns of nothing if each step keeps all tokens valid", () => {
  const steps: readonly Value[] = [
    null,
    { additional_issuers: [a] },
    { issuer_url: a },
    { issuer_url: a, additional_issuers: [b] },
    { issuer_url: b, additional_issuers: [a] },
    { additional_issuers: [b] },
    null,
  ];
  expect(steps.slice(1).flatMap((step, index) => codes(steps[index] ?? null, step))).toEqual([]);
});

it("warns of a step that some API server would reject tokens in", () => {
  expect(codes(null, { issuer_url: a })).toEqual(["issuer-not-accepted-yet"]);
  expect(codes(null, { issuer_url: a }, { ...three, members: { a: "" } })).toEqual([]);
  expect(codes({ issuer_url: a }, null)).toEqual(["issuer-dropped"]);
  expect(codes({ issuer_url: a }, { issuer_url: unknown })).toEqual([]);
});

it("installs no policy on Kubernetes 1.35, and says so", async () => {
  const on = { issuer_url: a };
  expect(codes(on, on, { ...three, version: "1.35.8" })).toEqual(["role-injection-unavailable"]);
  const counts = ["1.35.8", "1.36.3"].map(
    async (version) => (await objectsOfPart(workloadIdentity, { version, workload_identity: on })).length,
  );
  expect(await Promise.all(counts)).toEqual([0, 2]);
});
