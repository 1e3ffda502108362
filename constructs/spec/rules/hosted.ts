// Validates a hosted control plane and the ends of a move.

import { overlap, parseCidr } from "../cidr.js";
import type { ClusterInput, ClusterSpec, ShardHandleSpec } from "../gen/spec.js";
import { hasMachines } from "../hosted.js";
import type { Problem } from "../problem.js";
import { hasReference } from "../reference.js";
import { follow } from "../schema.js";
import { hostedFlagProblems } from "./hosted-flags.js";
import { gatewayProblems } from "./shard.js";

const at = (...path: Problem["path"]): Problem["path"] => ["control_plane", ...path];
const missing = (path: Problem["path"], message: string, fix: string): Problem => ({ code: "field.missing", path, message, fix });
const unused = (path: Problem["path"], message: string, fix: string): Problem => ({ code: "field.unused", path, message, fix });

const isSet = (value: unknown): boolean => value !== undefined && !(typeof value === "object" && Object.keys(value ?? {}).length === 0);

/** Judges the input, because the defaults fill some of these fields in. */
export function machineFieldsWithHosted({ control_plane: wanted }: ClusterInput): readonly Problem[] {
  if (wanted === undefined || hasMachines(wanted)) return [];
  const refused = (path: Problem["path"], instead: string): Problem =>
    unused(at(...path), "applies to control plane machines, and a hosted control plane has none", `remove it${instead}`);
  // honest_cluster passes the default as if the user had written it.
  const drains = (wanted.drain_timeout_sec ?? defaultDrain) !== defaultDrain;
  return [
    ...(isSet(wanted.instance_type) ? [refused(["instance_type"], "; control_plane.hosted.size sets the members' resources")] : []),
    ...(["image", "disk_size", "user_data_parts", "extra_disks"] as const).flatMap((name) =>
      isSet(wanted[name]) ? refused([name], "") : [],
    ),
    ...(["type", "iops"] as const).flatMap((name) =>
      isSet(wanted.etcd_volume?.[name]) ? refused(["etcd_volume", name], "; the shard's storage_class decides it") : [],
    ),
    ...(drains ? [refused(["drain_timeout_sec"], "")] : []),
  ];
}
const defaultDrain = follow({ $ref: "#/$defs/drain_timeout_sec" }).default;

function ends({ mode, hosted, move }: ClusterSpec["control_plane"]): readonly Problem[] {
  const isHosted = mode === "hosted" || move?.from === "hosted";
  if (isHosted && hosted === null)
    return [
      mode === "hosted"
        ? missing(at("hosted"), 'is required with mode "hosted"', "set its shard to the handle of a shard")
        : missing(at("hosted"), "is required while the control plane migrates from a shard", "keep it as it was until move is removed"),
    ];
  if (!isHosted && hosted !== null) return [unused(at("hosted"), "has no effect", 'set control_plane.mode to "hosted", or remove it')];
  if (move === null) return [];
  const nowhere = (path: Problem["path"], got: string, fix: string): readonly Problem[] => [
    { code: "move.nowhere", path, message: "names the place that the control plane migrates to", got, fix },
  ];
  if (mode === "dedicated" && move.from === "dedicated") return nowhere(at("move", "from"), move.from, "change mode too, or remove move");
  if (mode !== "hosted" || move.from !== "hosted") {
    const isRedundant = move.from === "hosted" && move.shard?.name === hosted?.shard.name;
    return move.shard === null || isRedundant
      ? []
      : [
          unused(
            at("move", "shard"),
            "applies only to a migration between shards",
            "remove it; control_plane.hosted.shard names the shard",
          ),
        ];
  }
  if (move.shard === null)
    return [
      missing(at("move", "shard"), "is required for a migration between shards", "set it to the shard that the control plane leaves"),
    ];
  return move.shard.name === hosted?.shard.name
    ? nowhere(at("move", "shard", "name"), move.shard.name, "set control_plane.hosted.shard to the new shard, or remove move")
    : [];
}

/** The load balancer is in both networks, so it could not tell overlapping addresses apart. One network for both is fine. */
function networks({ vpc_config: own }: ClusterSpec, { name, gateway }: ShardHandleSpec): readonly Problem[] {
  const ours = parseCidr(own.cidr);
  const theirs = parseCidr(gateway.cidr);
  const mayBeOne =
    own.network_id !== null && (own.network_id === gateway.network_id || [own.network_id, gateway.network_id].some(hasReference));
  if (mayBeOne || !ours || !theirs || !overlap(ours, theirs)) return [];
  return [
    {
      code: "hosted.overlap",
      path: ["vpc_config", "cidr"],
      message: `overlaps the management network of shard ${name}`,
      got: own.cidr,
      allowed: `a range outside ${gateway.cidr}`,
      fix: "give the cluster another range; clusters may overlap each other, but not their management cluster",
    },
  ];
}

/** A member has no cloud role, and its network policy closes the metadata service. */
const roles = (spec: ClusterSpec): readonly Problem[] =>
  (["backup", "audit"] as const)
    .filter((field) => spec.control_plane.hosted !== null && spec[field].target?.s3.instance_profile)
    .map((field) =>
      unused(
        [field, "target", "s3", "instance_profile"],
        "needs control plane machines",
        "remove it, and set access_key_id and secret_access_key",
      ),
    );

/** The shards of the spec, each with its path. */
export const shardsIn = ({ control_plane }: ClusterSpec): readonly (readonly [ShardHandleSpec, Problem["path"]])[] =>
  (["hosted", "move"] as const).flatMap((field) => {
    const shard = control_plane[field]?.shard;
    return shard ? [[shard, at(field, "shard")] as const] : [];
  });

export const hostedRules = (spec: ClusterSpec): readonly Problem[] => [
  ...ends(spec.control_plane),
  ...roles(spec),
  ...(spec.control_plane.hosted ? hostedFlagProblems(spec.control_plane.component_flags, at("component_flags")) : []),
  ...shardsIn(spec).flatMap(([shard, path]) => [
    ...gatewayProblems(shard.gateway, [...path, "gateway"]),
    ...networks(spec, shard),
    ...(shard.gateway.cluster === spec.name
      ? [
          {
            code: "hosted.itself",
            path,
            message: "is a shard of this very cluster",
            fix: "use a shard of another cluster, or another name",
          },
        ]
      : []),
  ]),
];
