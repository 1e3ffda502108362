import { describe, expect, it } from "vitest";
import { firewallRows } from "../../../../../constructs/blueprint/firewall.js";
import { placeholderRule } from "../../../../../constructs/iaas/hcloud/firewall.js";
import { ref } from "../../../../../constructs/iaas/resource.js";
import { atControlPlanes, type HcloudOver, hcloudResources, hcloudSpec } from "../../../../support/fixtures/hcloud.js";

const rules = (role: string, over: HcloudOver = {}) => hcloudResources(over).get(`shared/firewall/${role}`)?.args.rule;
const ssh = { protocol: "tcp", from_port: 22, cidr: "198.51.100.7/32", reason: "maintenance" };

describe("firewalls", () => {
  it("let nothing in by themselves, yet never have an empty rule list, which the provider would not apply", () => {
    expect(placeholderRule).toMatchObject({ direction: "in", protocol: "icmp", source_ips: ["192.0.2.255/32"] });
    expect(rules("control-plane")).toEqual([placeholderRule]);
    expect(rules("worker")).toEqual([placeholderRule]);
  });

  it("do not open a balancer's ranges at machines", () => {
    expect(rules("control-plane", { vpc: { public_access_cidrs: ["0.0.0.0/0"] } })).toEqual([placeholderRule]);
  });

  it("open the API on control plane nodes that are the endpoint, only to the spec's ranges", () => {
    expect(rules("control-plane", atControlPlanes)).toEqual([
      {
        direction: "in",
        protocol: "tcp",
        port: "6443",
        source_ips: ["203.0.113.0/24"],
        description: expect.stringContaining("public_access_cidrs"),
      },
    ]);
    expect(rules("worker", atControlPlanes)).toEqual([placeholderRule]);
  });

  it("have the spec's own rules, with the reason, at the role they are for", () => {
    const vpc = {
      security_rules: {
        ssh: { to: "all", ...ssh },
        ping: { to: "worker", protocol: "icmp", cidr: "0.0.0.0/0", reason: "monitoring" },
        ports: { to: "worker", protocol: "udp", from_port: 3000, to_port: 3010, cidr: "0.0.0.0/0", reason: "a game" },
      },
    };
    const base = { direction: "in", protocol: "tcp", port: "22", source_ips: ["198.51.100.7/32"], description: "maintenance" };
    expect(rules("control-plane", { vpc })).toEqual([base]);
    expect(rules("worker", { vpc })).toEqual(
      expect.arrayContaining([
        base,
        { direction: "in", protocol: "icmp", source_ips: ["0.0.0.0/0"], description: "monitoring" },
        { direction: "in", protocol: "udp", port: "3000-3010", source_ips: ["0.0.0.0/0"], description: "a game" },
      ]),
    );
  });

  it("are on from a server's first moment, the user's beside ours", () => {
    const ids = (over: HcloudOver, machine = "group/web/fsn1/0/machine") => hcloudResources(over).get(machine)?.args.firewall_ids;
    expect(ids({})).toEqual([ref("shared/firewall/worker", "id")]);
    expect(ids({}, "cp/a/machine")).toEqual([ref("shared/firewall/control-plane", "id")]);
    expect(ids({ vpc: { security_group_ids: ["7"] } })).toEqual([ref("shared/firewall/worker", "id"), 7]);
  });

  it("are not set on machines without a public interface, and stay on those that were created with one", () => {
    const all = hcloudResources({ vpc: { egress: "none" } });
    expect([...all.keys()].filter((name) => name.startsWith("shared/firewall"))).toHaveLength(2);
    for (const name of ["cp/a/machine", "group/web/fsn1/0/machine"]) {
      expect(all.get(name)?.args.firewall_ids).toEqual([]);
      expect(all.get(name)?.lifecycle?.ignoreChanges).toEqual(expect.arrayContaining(["public_net", "firewall_ids"]));
    }
  });
});

it("enforce only the blueprint's rule from public_access_cidrs, as docs/clouds/hetzner.md says", () => {
  const held = JSON.stringify([...hcloudResources(atControlPlanes).values()].filter(({ type }) => type === "hcloud_firewall"));
  const enforced = firewallRows(hcloudSpec(atControlPlanes)).filter(({ reason }) => held.includes(reason));
  expect(enforced.map(({ name }) => name)).toEqual(["endpoint-203-0-113-0-24"]);
});
