// Checks that a cloud's load balancer can reach the shards of a spec.
import type { ClusterSpec } from "../spec/gen/spec.js";
import type { Problem } from "../spec/problem.js";
import { hasReference } from "../spec/reference.js";
import { shardsIn } from "../spec/rules/hosted.js";
import type { Mapping } from "./mapping.js";

export function hostedProblems(spec: ClusterSpec, { name, limits: { hosted: support } }: Mapping): readonly Problem[] {
  const shards = shardsIn(spec);
  if (shards.length === 0) return [];
  const cannot = (path: Problem["path"], why: string, fix: string): Problem => ({
    code: "cloud.unsupported",
    path,
    message: `the cloud "${name}" ${why}`,
    fix,
  });
  if (!support) return [cannot(["control_plane", "hosted"], "has no hosted control planes", "remove it and control_plane.mode")];
  if (!support.moves && spec.control_plane.move !== null)
    return [
      cannot(
        ["control_plane", "move"],
        "cannot forward one port to both ends of a migration",
        "remove it, and restore a snapshot in the other mode or shard instead (docs/guides/hosted.md)",
      ),
    ];
  const own = spec.vpc_config.network_id;
  return shards.flatMap(([{ gateway }, path]): readonly Problem[] => {
    const missing = support.gatewayNeeds.filter((field) => gateway[field] === null);
    if (missing.length > 0)
      return missing.map((field) => ({
        code: "field.missing",
        path: [...path, "gateway", field],
        message: `is required on the cloud "${name}"`,
        fix: "use the handle of a shard whose management cluster is on the same cloud",
      }));
    const mayBeOne = own !== null && (own === gateway.network_id || [own, gateway.network_id].some(hasReference));
    if (!support.sameNetwork || mayBeOne) return [];
    return [
      {
        ...cannot(
          ["vpc_config", "network_id"],
          "balances only to machines of one network, so a hosted cluster must be in the management cluster's",
          "set it to the shard's gateway.network_id, and give the cluster subnets of its own in that network",
        ),
        got: own ?? undefined,
      },
    ];
  });
}
