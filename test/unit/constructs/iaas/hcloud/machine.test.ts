import { describe, expect, it } from "vitest";
import { placeholderRule } from "../../../../../constructs/iaas/hcloud/firewall.js";
import { ref, text } from "../../../../../constructs/iaas/resource.js";
import { atControlPlanes, type HcloudOver, hcloudResources } from "../../../../support/fixtures/hcloud.js";

const named = (name: string, over: HcloudOver = {}) => hcloudResources(over).get(name);
const worker = "group/web/fsn1/0/machine";

describe("servers", () => {
  it("take their inputs from honest_boot, and are replaced when the type changes", () => {
    for (const name of ["cp/a", "group/web/fsn1/0"]) {
      const found = named(`${name}/machine`);
      expect(found?.args).toMatchObject({
        server_type: ref(`${name}/boot`, "instance_type"),
        image: ref(`${name}/boot`, "image"),
        user_data: ref(`${name}/boot`, "user_data"),
      });
      expect(found?.lifecycle?.replaceTriggeredBy).toEqual([ref(`${name}/boot`, "instance_type")]);
    }
  });

  it("of control plane nodes have a stable name and are deleted before their replacement is created", () => {
    expect(named("cp/a/machine")).toMatchObject({ args: { name: "demo-cp-a" }, lifecycle: { createBeforeDestroy: false } });
  });

  it("of workers run alongside their replacement, so their names have a random suffix", () => {
    const found = named(worker);
    expect(found?.args.name).toEqual(text("demo-web-fsn1-0", "-", { raw: "substr(uuid(), 0, 5)" }));
    expect(found?.lifecycle).toMatchObject({ createBeforeDestroy: true, ignoreChanges: expect.arrayContaining(["name"]) });
  });

  it("keep what would restart them all at once", () => {
    for (const name of ["cp/a/machine", worker])
      expect(named(name)?.lifecycle?.ignoreChanges).toEqual(expect.arrayContaining(["public_net", "ssh_keys"]));
  });

  it("have a public address only if the spec asks for one", () => {
    const net = (name: string, over: HcloudOver = {}) => named(name, over)?.args.public_net;
    expect(net(worker)).toEqual([{ ipv4_enabled: true, ipv6_enabled: false }]);
    expect(net("cp/a/machine")).toEqual([{ ipv4_enabled: true, ipv6_enabled: false }]);
    const closed = { ...atControlPlanes, vpc: { ...atControlPlanes.vpc, egress: "none" } };
    expect(net(worker, closed)).toEqual([{ ipv4_enabled: false, ipv6_enabled: false }]);
    expect(net("cp/a/machine", closed)).toEqual([{ ipv4_enabled: true, ipv6_enabled: false, ipv4: ref("cp/a/machine-ipv4", "id") }]);
  });

  it("of control plane nodes that are the endpoint have primary IPs that outlive them", () => {
    expect(named("cp/b/machine-ipv4", atControlPlanes)).toMatchObject({
      type: "hcloud_primary_ip",
      args: { location: "nbg1", auto_delete: false },
      lifecycle: { preventDestroy: true },
    });
    expect(named("cp/b/machine-ipv4")).toBeUndefined();
  });

  it("name no assignee of a primary IP, which the API would report as unassigned", () => {
    expect(named("cp/a/machine-ipv4", atControlPlanes)?.args).not.toHaveProperty("assignee_type");
  });

  it("keep their primary IPs behind a closed firewall when public access ends", () => {
    const closed = { ...atControlPlanes, vpc: {} };
    expect(named("cp/a/machine-ipv4", closed)).toEqual(named("cp/a/machine-ipv4", atControlPlanes));
    expect(named("shared/firewall/control-plane", closed)?.args.rule).toEqual([placeholderRule]);
  });

  it("take the keys that are named", () => {
    expect(named("cp/a/machine", { iaas: { ssh_keys: ["ops"] } })?.args.ssh_keys).toEqual(["ops"]);
  });
});

describe("the disk of an etcd member", () => {
  it("is in its control plane's location, and attached without being mounted or formatted", () => {
    expect(named("cp/b/disk")?.args).toMatchObject({ size: 10, location: "nbg1" });
    expect(named("cp/b/disk")?.args).not.toHaveProperty("format");
    expect(named("cp/b/disk")?.args).not.toHaveProperty("server_id");
    expect(named("cp/b/machine")?.args.location).toBe("nbg1");
    expect(named("cp/b/machine-disk")?.args).toEqual({
      volume_id: ref("cp/b/disk", "id"),
      server_id: ref("cp/b/machine", "id"),
      automount: false,
    });
  });
});

it("turns on the API's delete protection only for what no scale-down removes", () => {
  const locked = (over: HcloudOver) =>
    [...hcloudResources({ ...atControlPlanes, ...over }).values()].filter(({ args }) => args.delete_protection).map(({ name }) => name);
  expect(locked({ control: { replicas: 5 } }).sort()).toEqual(["cp/a/disk", "cp/a/machine-ipv4", "endpoint/balancer", "network"]);
  expect(locked({ more: { ...atControlPlanes.more, deletion_protection: false } })).toEqual([]);
});
