import { expect, it } from "vitest";
import { type Applicant, refusalOf } from "../../../../../../provider/cluster/hosted/shard/admission.js";
import type { ShardSettings } from "../../../../../../provider/cluster/hosted/shard/settings.js";
import { type Claim, freeSlot } from "../../../../../../provider/cluster/hosted/shard/slots.js";

const settings: ShardSettings = {
  name: "one",
  kit_version: "1.2.0",
  state: "open",
  capacity: 2,
  versions: ["1.36"],
  storage_class: null,
  node_selector: {},
  egress_cidrs: [],
  cidr: "10.97.0.0/24",
  api_port: 6443,
};
const claim = (cluster: string, slot: number): Claim => ({
  shard: "one",
  slot,
  cluster,
  uid: `uid-${cluster}`,
  namespace: `hcp-one-${cluster}`,
  account: cluster,
  size: "small",
  replicas: 1,
  version: "1.35.4",
  moving: false,
  portSet: 0,
});
const applicant: Applicant = { cluster: "new", uid: "uid-new", version: "1.36.3", kitVersion: "1.2.0" };

it.each<[string | undefined, Partial<ShardSettings>, Partial<Applicant>]>([
  [undefined, {}, {}],
  ["full", { capacity: 1 }, {}],
  ["not-open", { state: "draining" }, {}],
  ["version", {}, { version: "1.37.2" }],
  ["version", { versions: ["1.3"] }, {}],
  ["newer-shard", { kit_version: "1.10.0" }, {}],
  [undefined, { kit_version: "1.1.9" }, {}],
  ["name-taken", {}, { cluster: "old" }],
  // A cluster keeps its slot and its version, but cannot upgrade to one that is not offered.
  [undefined, { capacity: 1, state: "closed" }, { cluster: "old", uid: "uid-old", version: "1.35.4" }],
  ["version", {}, { cluster: "old", uid: "uid-old", version: "1.35.5" }],
])("answers %s with the settings %j to %j", (kind, changed, asking) => {
  expect(refusalOf({ ...settings, ...changed }, [claim("old", 0)], { ...applicant, ...asking })?.kind).toBe(kind);
});

it("reuses the lowest slot, and counts claims beyond a lowered capacity", () => {
  expect(freeSlot([claim("a", 0), claim("c", 2)], 3)).toBe(1);
  expect(freeSlot([claim("a", 0), claim("z", 7)], 2)).toBeNull();
});
