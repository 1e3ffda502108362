// The graph rules of control planes, over what each mapping makes: what a wrong edge would do is told beside each.
import { describe, expect, it } from "vitest";
import { unhonoured } from "../../../../constructs/iaas/capabilities.js";
import { refsIn } from "../../../../constructs/iaas/resource.js";
import { cases, clouds, clusterOn, type Skips, theirs, type Want } from "../../../support/fixtures/cloud-specs.js";
import { cloudFixtures } from "../../../support/fixtures/clouds.js";

describe.each(cases)("the graph of a cluster on $title", ({ cloud, want }) => {
  const { resources, blueprint } = clusterOn(cloud, want);
  const direct = new Map(
    resources.map(({ name, args, dependsOn, lifecycle }) => [
      name,
      new Set([...refsIn(args), ...(dependsOn ?? []), ...(lifecycle?.replaceTriggeredBy ?? []).map(({ resource }) => resource)]),
    ]),
  );
  const all = (name: string, seen = new Set<string>()): ReadonlySet<string> => {
    for (const next of direct.get(name) ?? []) {
      if (seen.has(next)) continue;
      seen.add(next);
      all(next, seen);
    }
    return seen;
  };
  const inControlPlane = (name: string): boolean => name.startsWith("cp/");

  it("has no cycle", () => {
    for (const name of direct.keys()) expect(all(name).has(name), name).toBe(false);
  });

  it("has a barrier that depends on every other resource, and on which nothing depends: its destroy is the first", () => {
    expect([...(direct.get("barrier") ?? [])].sort()).toEqual(
      [...direct.keys()].filter((name) => name !== "barrier" && name !== "shared/state").sort(),
    );
    for (const name of direct.keys()) expect(direct.get(name)?.has("barrier"), name).toBe(false);
  });

  it("has control-plane memberships depend on every block between here and the API: their destroy still needs it", () => {
    const way = blueprint.blocks
      .filter(({ kind, id }) => ["network", "subnet", "firewall", "balancer"].includes(kind) || id.startsWith("endpoint/"))
      .flatMap(({ id }) => [...direct.keys()].filter((name) => name === id || (name.startsWith(`${id}-`) && !inControlPlane(name))));
    for (const { id } of blueprint.controlPlanes)
      for (const block of way) expect(all(`${id}/node`).has(block), `${id}/node → ${block}`).toBe(true);
  });

  it("has every membership depend on all of its own machine, attachments too: a node leaves before its disk does", () => {
    const members = [...blueprint.controlPlanes, ...blueprint.groups.flatMap(({ workers }) => workers)];
    for (const { id, machine } of members)
      for (const name of [...direct.keys()].filter((other) => other === machine || other.startsWith(`${machine}-`)))
        expect(all(`${id}/node`).has(name), `${id}/node → ${name}`).toBe(true);
  });

  it("lets no control plane depend on the machine of another: one is replaced at a time", () => {
    for (const { id } of blueprint.controlPlanes)
      for (const name of [...direct.keys()].filter((other) => other.startsWith(`${id}/`)))
        for (const other of all(name)) expect(!inControlPlane(other) || other.startsWith(`${id}/`), `${name} → ${other}`).toBe(true);
  });

  it("lets nothing that is created before it is destroyed depend on the control plane, not even through others", () => {
    const early = resources.filter(({ lifecycle }) => lifecycle?.createBeforeDestroy).map(({ name }) => name);
    expect(early.length).toBeGreaterThan(0);
    for (const name of early)
      for (const other of all(name)) expect(inControlPlane(other) || other === "barrier", `${name} → ${other}`).toBe(false);
  });

  it("has no create_before_destroy resource that depends on a load balancer member: old and new would both be registered", () => {
    const members = resources
      .filter(({ type }) => /(lb_member_v2|target_group_attachment|balancer_target)$/.test(type))
      .map(({ name }) => name);
    const early = resources.filter(({ lifecycle }) => lifecycle?.createBeforeDestroy).map(({ name }) => name);
    for (const name of early) for (const member of members) expect(all(name).has(member), `${name} → ${member}`).toBe(false);
    expect(members.length > 0).toBe(cloudFixtures[cloud].balancerMembers);
  });

  it("builds the load balancer from fixed addresses: neither it nor the network depends on a machine", () => {
    const before = [...direct.keys()].filter((name) => /^(endpoint|network|subnet|firewall|shared)(\/|-|$)/.test(name));
    const machines = blueprint.blocks.filter(({ kind }) => kind === "machine").map(({ id }) => id);
    for (const name of before) for (const machine of machines) expect(all(name).has(machine), `${name} → ${machine}`).toBe(false);
  });

  it("has trust know the endpoint by an address: pki depends on no machine", () => {
    for (const other of all("pki")) expect(inControlPlane(other) || other.startsWith("group/"), other).toBe(false);
  });
});

// Terraform takes away what the spec no longer has before it changes what referred to it, and clouds refuse to delete what is
// in use: both wait for each other. What is created before it is destroyed goes last instead.
const nothingGoes: Skips = {
  local: "has neither groups of rules nor a public side",
  preview: "null_resources are never in use",
};
function changes(cloud: (typeof clouds)[number]): readonly (readonly [string, Want, Want])[] {
  const groups = { security_group_ids: [theirs(cloud, "group")] };
  const all: readonly (readonly [string, Want, Want])[] = [
    ["rules are left to the user's groups", { network: groups }, { network: { ...groups, firewall: "own" } }],
    ["the endpoint is public no more", { public: true }, {}],
    ["machines call out no more", { public: true }, { public: true, network: { egress: "none" } }],
  ];
  // what the cloud refuses is never made: Hetzner's firewalls stay
  return all.filter(([, , to]) => unhonoured(clusterOn(cloud, to).spec, clusterOn(cloud, to).mapping).length === 0);
}
describe.each(clouds)("a change in place on %s", (cloud) => {
  const rows = nothingGoes[cloud] === undefined ? changes(cloud) : [];
  it.skipIf(rows.length === 0)("is one of these", () => expect(rows.length).toBeGreaterThan(1));
  it.each(rows)("%s: what goes is let go of first", (_, from, to) => {
    const before = clusterOn(cloud, from);
    const after = clusterOn(cloud, to);
    const gone = before.vendors.filter(({ name }) => !after.byName.has(name));
    const stay = before.vendors.filter(({ name }) => after.byName.has(name));
    for (const { name, lifecycle } of gone)
      for (const other of stay.filter(({ args }) => refsIn(args).includes(name)))
        expect(lifecycle?.createBeforeDestroy, `${other.name} refers to ${name}`).toBe(true);
  });
});
