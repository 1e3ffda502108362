// Fields that are required only on real clouds or with an existing network. Checked before defaults are filled in.
import { cloudOf, requiresMachineSettings } from "./defaults.js";
import type { ClusterInput } from "./gen/spec.js";
import { hasMachines } from "./hosted.js";
import type { Problem } from "./problem.js";
import { missingMaxSizes } from "./rules/autoscaling.js";
import { machineFieldsWithHosted } from "./rules/hosted.js";

export function required(input: ClusterInput): readonly Problem[] {
  return [...machines(input), ...networkRange(input), ...missingMaxSizes(input), ...machineFieldsWithHosted(input)];
}

function machines(input: ClusterInput): readonly Problem[] {
  if (!requiresMachineSettings(input.iaas)) return [];
  const cloud = cloudOf(input.iaas);
  const missing = (path: Problem["path"], fix: string): Problem => ({
    code: "field.missing",
    path,
    message: `is required on the cloud "${cloud}"`,
    fix,
  });
  const what = {
    instance_type: "set an instance type that the cloud offers",
    instance_types: "list an instance type that the cloud offers",
    image: "set a machine image (see the cloud's page in docs/clouds)",
    zones: "list the zones to spread machines over",
  };
  const needed = hasMachines(input.control_plane ?? {}) ? (["instance_type", "image", "zones"] as const) : (["zones"] as const);
  const control = needed.flatMap((field) =>
    input.control_plane?.[field] === undefined ? [missing(["control_plane", field], what[field])] : [],
  );
  const groups = Object.entries(input.node_groups ?? {}).flatMap(([name, group]) =>
    (["instance_types", "image"] as const).flatMap((field) =>
      group[field] === undefined ? [missing(["node_groups", name, field], what[field])] : [],
    ),
  );
  return [...control, ...groups];
}

/** Fixed addresses are computed from the range, so a default would be wrong for an existing network. */
function networkRange({ vpc_config: network }: ClusterInput): readonly Problem[] {
  if (network?.network_id === undefined || network.cidr !== undefined) return [];
  return [
    {
      code: "field.missing",
      path: ["vpc_config", "cidr"],
      message: "is required with network_id",
      fix: network.subnets ? "set it to the CIDR range of the existing network" : "set it to the CIDR range of the subnet",
    },
  ];
}
