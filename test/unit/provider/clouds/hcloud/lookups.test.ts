import { describe, expect, it } from "vitest";
import { hcloud } from "../../../../../provider/clouds/hcloud/lookups.js";
import { BigDecimal, type ObjectValue } from "../../../../../provider/terraform/framework/value.js";
import { answering } from "../../../../support/fakes/providers/answering-vendor.js";
import { cases, clusterOn } from "../../../../support/fixtures/cloud-specs.js";

const vendor = (answer: ObjectValue | string | null) => answering(() => answer);
const find = (type: string, wanted: ObjectValue, asked = vendor(null)) => hcloud.lookups(type, wanted)?.lookup.find(asked, wanted);

describe("a Hetzner object", () => {
  it("is found by name; its numeric id becomes a string", async () => {
    expect(await find("hcloud_server", { name: "demo-cp-a" }, vendor({ id: 4711 }))).toEqual({ kind: "ids", ids: ["4711"] });
    expect(await find("hcloud_volume", { name: "d" }, vendor({ id: new BigDecimal("12345678901234567890") }))).toMatchObject({
      ids: ["12345678901234567890"],
    });
  });

  it.each([
    ["no Server found with name demo", "none"],
    ["Resource (primary ip) was not found: name=demo", "none"],
    ["server not reachable", "unknown"],
  ])("says %s: %s", async (words, kind) => {
    expect(await find("hcloud_server", { name: "demo" }, vendor(words))).toMatchObject({ kind });
  });

  it.each<[string, ObjectValue, string]>([
    ["hcloud_network_subnet", { network_id: 7, ip_range: "10.98.0.0/17" }, "7-10.98.0.0/17"],
    ["hcloud_load_balancer_service", { load_balancer_id: "7", listen_port: 6443 }, "7__6443"],
    ["hcloud_load_balancer_target", { load_balancer_id: 7, type: "label_selector", label_selector: "a=b" }, "7"],
    ["hcloud_volume_attachment", { volume_id: 7 }, "7"],
  ])("is read by its ends when it is a %s", async (type, wanted, id) => {
    const there = answering((asked) => asked);
    expect(await find(type, wanted, there)).toEqual({ kind: "ids", ids: [id] });
    expect(there.asked).toEqual([{ ...wanted, id }]);
    expect(await find(type, wanted, vendor(null))).toEqual({ kind: "none" });
    expect(await find(type, wanted, vendor("server not reachable"))).toMatchObject({ kind: "unknown" });
  });

  it("has a lookup for every type", () => {
    const all = cases.filter(({ cloud }) => cloud === "hcloud").flatMap(({ want }) => clusterOn("hcloud", want).resources);
    expect(all.filter(({ type }) => type.startsWith("hcloud_") && hcloud.lookups(type, {}) === null)).toEqual([]);
  });
});
