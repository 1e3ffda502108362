// Detects changes to immutable settings. The constructs would replace resources; the managed resources reject the plan.
import { zoneOf } from "../../../constructs/blueprint/spread.js";
import type { ClusterSpec } from "../../../constructs/spec/gen/spec.js";
import type { Problem } from "../../../constructs/spec/problem.js";
import { clusterSchema, follow, isMap, memberOf, type SchemaNode } from "../../../constructs/spec/schema.js";
import { isRecord } from "../../base/json.js";

/** A new name or cloud replaces the cluster. Changes to other immutable settings are rejected. */
export const isOtherCluster = (before: ClusterSpec, now: ClusterSpec): boolean =>
  before.name !== now.name || cloudOf(before) !== cloudOf(now);

const cloudOf = ({ iaas }: ClusterSpec): string | undefined => Object.entries(iaas).find(([, given]) => given !== null)?.[0];

export const fixedChanges = (before: ClusterSpec, now: ClusterSpec): readonly Problem[] => [
  ...below(clusterSchema, before, now, []),
  ...movedNodes(before.control_plane, now.control_plane),
  ...shrunkDisks(before, now),
];

const fixed = (path: Problem["path"], before: unknown, now: unknown): Problem => ({
  code: "cluster.fixed",
  path,
  message: "cannot be changed after the cluster is created",
  got: now,
  allowed: JSON.stringify(before),
  fix: "revert the change, or create a new cluster with another name",
});

function below(given: SchemaNode, before: unknown, now: unknown, path: Problem["path"]): readonly Problem[] {
  const node = follow(given);
  if (JSON.stringify(before) === JSON.stringify(now)) return [];
  if (node["x-addable"]) return existingEntries(node, before, now, path);
  if (path.join(".") !== "iaas" && node["x-change"] === "replace") return [fixed(path, before, now)];
  if (isMap(node) || !isRecord(before) || !isRecord(now)) return [];
  return Object.entries(node.properties ?? {}).flatMap(([name, member]) => below(member, before[name], now[name], [...path, name]));
}

/** The entries of a map must stay as they are. The only such list is control_plane.zones, which `movedNodes` judges. */
function existingEntries(node: SchemaNode, before: unknown, now: unknown, path: Problem["path"]): readonly Problem[] {
  if (!isRecord(before) || !isRecord(now)) return [];
  return Object.entries(before).flatMap(([key, entry]) =>
    Object.hasOwn(now, key) ? below(memberOf(node, key) ?? {}, entry, now[key], [...path, key]) : [fixed([...path, key], entry, null)],
  );
}

/** Nodes take the zones in turn, so even an appended zone can move one away from its etcd disk. */
function movedNodes(before: ClusterSpec["control_plane"], now: ClusterSpec["control_plane"]): readonly Problem[] {
  const staying = Array.from({ length: Math.min(before.replicas, now.replicas) }, (_, n) => zoneOf(before.zones, n));
  if (staying.every((zone, n) => zoneOf(now.zones, n) === zone)) return [];
  return [
    {
      code: "cluster.fixed",
      path: ["control_plane", "zones"],
      message: "would move a control plane node to another zone, where its etcd disk cannot follow",
      got: now.zones,
      allowed: "the zones of the existing nodes in their order, then others",
      fix: `use ${JSON.stringify([...staying, ...now.zones.filter((zone) => !staying.includes(zone))])}`,
    },
  ];
}

/** The cloud's API would refuse a smaller volume, but only in the middle of the apply. */
function shrunkDisks(before: ClusterSpec, now: ClusterSpec): readonly Problem[] {
  const was = before.control_plane.etcd_volume.size_gib;
  const is = now.control_plane.etcd_volume.size_gib;
  if (!(is < was)) return [];
  return [{ ...fixed(["control_plane", "etcd_volume", "size_gib"], was, is), message: "cannot be decreased", allowed: `${was} or more` }];
}
