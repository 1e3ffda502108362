import { describe, expect, it } from "vitest";
import { differenceOf, type Listed, labelOf } from "../../../../support/openstack/objects.js";

const held = (type: string, id: string) => ({ type: `openstack_${type}`, id });
const listed = (label: string, ...of: readonly string[]): Listed => ({ label, about: "demo", of });
const router = held("networking_router_v2", "r");

describe("objects of a cloud and of a state", () => {
  it("are the same when each is known once", () => {
    const there = [listed("router r"), listed("port p", "router r"), listed("attachment s/v")];
    expect(differenceOf(there, [router, held("compute_volume_attach_v2", "s/v")])).toEqual({ unknown: [], missing: [], twice: [] });
  });

  it("differ by untracked, missing and duplicate objects", () => {
    const there = [listed("router other"), listed("port p", "router other"), listed("server s")];
    expect(differenceOf(there, [router, held("compute_instance_v2", "s"), held("compute_instance_v2", "s")])).toEqual({
      unknown: ["port p (demo)", "router other (demo)"],
      missing: ["router r"],
      twice: ["server s"],
    });
  });

  it("are of a kind that some API is asked for", () => {
    expect(() => labelOf(held("dns_zone_v2", "z"))).toThrow("no API is asked for openstack_dns_zone_v2");
  });
});
