// Every object with tags names its state. Security groups and the first control plane node's interface stand for a cluster.
import { controlPlaneName } from "../../blueprint/names.js";
import type { Ownership } from "../mapping.js";
import { stateTag, withStateAt } from "../ownership.js";
import { type Arg, ref } from "../resource.js";

const tagged = (key: string, value: Arg): Arg => ({ name: `tag:${key}`, values: [value] });

export const ownership: Ownership = {
  tag: (resource) => ("tags" in resource.args ? withStateAt(resource, `tags["${stateTag}"]`) : resource),
  lookups({ spec }, state) {
    const filter = [tagged("honest-paas.dev/cluster", spec.name), ...(state === null ? [] : [tagged(stateTag, state)])];
    const first = tagged("Name", controlPlaneName(spec.name, "a"));
    return [
      { name: "groups", type: "aws_security_groups", args: { filter }, ids: "ids" },
      { name: "interfaces", type: "aws_network_interfaces", args: { filter: [...filter, first] }, ids: "ids" },
    ];
  },
  idOf: ({ type, name }) => (type === "aws_security_group" || type === "aws_network_interface" ? ref(name, "id") : null),
};
