// What honest_cluster tells of a cluster of which nothing is known yet but its spec.
import { describe, expect, it } from "vitest";
import type { Change } from "../../../../../provider/composite/change.js";
import { evaluateCluster } from "../../../../../provider/composite/evaluate.js";
import { parseSpec } from "../../../../../provider/composite/input.js";
import type { Plan } from "../../../../../provider/composite/plan.js";
import { clusterValues, plannedValues } from "../../../../../provider/resources/composite/cluster-values.js";
import { type ObjectValue, unknown } from "../../../../../provider/terraform/framework/value.js";
import { clusterOn, inputOf, type Want } from "../../../../support/fixtures/cloud-specs.js";

function valuesOf(cloud: "local" | "aws", want: Want = {}) {
  const { node_groups: _, ...input } = inputOf(cloud, want);
  const { spec, problems } = parseSpec(input);
  if (!spec) throw new Error(JSON.stringify(problems));
  return clusterValues({ ...evaluateCluster(spec) }, input, () => undefined);
}

describe("access for people", () => {
  it("has the name that a certificate is checked against where the cloud chooses the address", () => {
    expect(valuesOf("aws", { public: true }).admin_access).toMatchObject({ server_name: "api.demo.honest.internal" });
    expect(valuesOf("local").admin_access).toMatchObject({ server_name: null });
  });
});

describe("the handle of groups", () => {
  it("is there for a cluster that has no room for one more machine, or a name that is as long as it gets", () => {
    const zones = ["eu-central-1a", "eu-central-1b", "eu-central-1c"];
    const full = {
      subnets: Object.fromEntries(zones.map((zone, n) => [zone, { cidr: `10.98.0.${n * 32}/27` }])),
      egress: "none",
      address_offset: 25,
    };
    const handle = (want: Want) => (valuesOf("aws", want).handle as { readonly spec: string }).spec;
    expect(handle({ network: full })).toContain("10.98.0.32/27");
    expect(handle({ name: "a-cluster-whose-name-takes-all-it-has-00" })).toContain("a-cluster-whose-name");
  });
});

describe("the access that a managed cluster tells", () => {
  const valuesOn = (cloud: "openstack" | "local", wanted = {}) =>
    clusterValues(evaluateCluster(clusterOn(cloud, wanted).spec), inputOf(cloud, wanted), () => unknown);

  it("names what the API's certificate is checked against where only the cloud knows the address", () => {
    expect(valuesOn("openstack", { public: true }).admin_access).toMatchObject({
      endpoint: unknown,
      server_name: "api.demo.honest.internal",
    });
  });

  it("names nothing where the endpoint's host is in the certificate", () => {
    expect(valuesOn("local").admin_access).toMatchObject({ server_name: null });
  });
});

describe("what the plan says of the trust of a living cluster", () => {
  const pki = { born: true, bundle: "old", generation: 0 };
  const planOf = (planned: ObjectValue, prior: ObjectValue = pki): Plan => ({
    changes: [{ name: "pki", deposed: false, planned, prior: { attributes: prior } } as unknown as Change],
    read: new Map(),
    diagnostics: [],
  });
  const planned = (now: Plan, last = now) => plannedValues({ now, last })("pki");

  it("is known as long as no later round of the apply moves it", () => {
    expect(planned(planOf({ ...pki, bundle: "longer leaves" }))).toEqual({ ...pki, bundle: "longer leaves" });
  });

  it("is not known when documents follow a rotation, at once or with a later round", () => {
    const followed = { born: true, bundle: "new", generation: 1 };
    const open = { born: true, bundle: unknown, generation: unknown };
    expect(planned(planOf(pki), planOf(followed))).toEqual(open);
    expect(planned(planOf(followed))).toEqual(open);
    expect(planned(planOf(followed, followed))).toEqual(followed);
  });

  it("leaves `born` unknown until the cluster is bootstrapped", () => {
    expect(planned(planOf({ ...pki, born: false }))).toEqual({ ...pki, born: unknown });
  });
});
