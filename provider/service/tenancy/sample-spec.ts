// A cluster as a tenant would get it from a project's settings, with a node group for each instance type.
import { defaultVersion } from "../../../constructs/spec/version.js";
import { type ParseResult, parseSpec } from "../../composite/input.js";
import { sampleHandle } from "../clusters/management-clusters.js";
import { merged } from "../core/json.js";
import { withHandle } from "../core/offerings.js";
import type { ProjectSettings } from "../core/project.js";

export function sampleSpec({ cluster, network, node_group: group = {}, zones, instance_types: types = {} }: ProjectSettings): ParseResult {
  const typed = Object.values(types).map((type) => ({ ...group, instance_types: [type] }));
  const samples = (typed.length > 0 ? typed : [group]).map((one, n) => [`g${n}`, { ...one, zones, scaling_config: { desired_size: 0 } }]);
  return parseSpec({
    ...withHandle(merged(cluster, { vpc_config: network }), () => sampleHandle(cluster)),
    name: "sample",
    version: defaultVersion,
    node_groups: Object.fromEntries(samples),
  });
}
