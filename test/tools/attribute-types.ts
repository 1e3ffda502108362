// A test for the compiler, never run: `npm run check` fails if one of these mistakes compiles.
import { fromPki } from "../../constructs/iaas/honest-resources.js";
import { given, honest } from "../../constructs/iaas/typed.js";
import { systemPart } from "../../provider/resources/barrier/parts/part.js";
import type { Cluster } from "../../provider/resources/cluster/schema.js";
import { decodeNode, type NodeValues } from "../../provider/resources/node/schema.js";

export function inResources(node: NodeValues, cluster: Cluster): readonly unknown[] {
  // @ts-expect-error: written under a wrong name
  const planned: NodeValues = { ...node, node_nmae: "a" };
  // @ts-expect-error: may be unknown or null
  const name: string = node.name;
  // @ts-expect-error: not one of its choices
  const isMaster = decodeNode(node).role === "master";
  // @ts-expect-error: read under a wrong name
  const seconds = decodeNode(node).drain_timeout_secs;
  // @ts-expect-error: a field of the spec under a wrong name
  const isProtected = cluster.deletion_protected;
  const part = systemPart({
    name: "a",
    stage: "after-nodes",
    attributes: {},
    // @ts-expect-error: the part does not list cni in `reads`
    isOn: (barrier) => barrier.cni === "none",
    objects: () => [],
  });
  return [planned, name, isMaster, seconds, isProtected, part];
}

export const inConstructs = (): readonly unknown[] => [
  // @ts-expect-error: a wrong name
  honest("honest_pki", "pki", { cluster: "a", ca_huors: 24 }),
  // @ts-expect-error: a wrong type
  honest("honest_pki", "pki", { cluster: "a", ca_hours: "24" }),
  // @ts-expect-error: a required argument is missing
  honest("honest_pki", "pki", {}),
  // @ts-expect-error: a wrong name in a nested object
  honest("honest_pki", "pki", { cluster: "a", service_account_rotation: given({ number: 1, state: "create", retire_afetr: "1h" }) }),
  // @ts-expect-error: a wrong name of an output
  fromPki("ca_bundel"),
];
