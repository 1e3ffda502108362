// Warns of settings that have no effect, because another setting turns their feature off.
import type { ClusterSpec } from "../gen/spec.js";
import type { Problem } from "../problem.js";
import { holdsReference } from "../reference.js";
import { clusterSchema, memberOf, type SchemaNode } from "../schema.js";

const defaultAt = (path: Problem["path"]): unknown =>
  path.reduce<SchemaNode | undefined>((node, key) => node && memberOf(node, key), clusterSchema)?.default ?? null;

/** A complete spec does not show what the user wrote, so a field counts as set if it differs from its default. */
export const unused = (path: Problem["path"], value: unknown, why: string, fix: string): readonly Problem[] =>
  value === null || value === defaultAt(path) ? [] : [{ code: "field.unused", path, message: `has no effect: ${why}`, fix }];

export const unusedWarnings = (spec: ClusterSpec): readonly Problem[] => [
  ...podNetwork(spec),
  ...downloads(spec),
  ...groups(spec),
  ...adoption(spec),
];

function adoption({ control_plane: { adopt, move } }: ClusterSpec): readonly Problem[] {
  if (adopt === null || move?.from === "adopted") return [];
  const fix = 'to adopt a cluster, set control_plane.move.from to "adopted"; afterwards, remove it';
  return (["endpoint", "pki_folder"] as const).flatMap((name) =>
    unused(["control_plane", "adopt", name], adopt[name], "no adoption is under way", fix),
  );
}

function podNetwork({ kubernetes_network_config: { cni }, component_versions, iaas }: ClusterSpec): readonly Problem[] {
  if (cni === "kube-router" || holdsReference(cni)) return [];
  const why = `kubernetes_network_config.cni is "${cni}", so kube-router is not installed`;
  return [
    ...unused(["component_versions", "kube_router"], component_versions.kube_router, why, "remove it"),
    ...unused(["iaas", "local", "pod_traffic"], iaas.local?.pod_traffic ?? null, why, "remove it, and configure the CNI plugin instead"),
  ];
}

const mayUseTls = (...urls: readonly (string | null)[]): boolean => holdsReference(urls) || urls.some((url) => /^https:/i.test(url ?? ""));

function downloads({ mirror, restore, backup: { target } }: ClusterSpec): readonly Problem[] {
  // A restore's download trusts the mirror's CA too. Upstream sites may be behind a proxy that this CA signs for.
  const plainMirrors =
    mirror.binaries !== null && mirror.images !== null && !mayUseTls(mirror.binaries, mirror.images, restore?.url ?? null);
  return [
    ...(plainMirrors ? unused(["mirror", "ca"], mirror.ca, "both mirrors use http://", "use https:// URLs, or remove it") : []),
    ...(target && !mayUseTls(target.s3.endpoint)
      ? unused(["backup", "target", "s3", "ca"], target.s3.ca, "the endpoint uses http://", "use an https:// URL, or remove it")
      : []),
  ];
}

const groups = ({ node_groups }: ClusterSpec): readonly Problem[] =>
  Object.entries(node_groups).flatMap(([name, { node_repair_config: repair }]) =>
    repair.enabled
      ? []
      : unused(
          ["node_groups", name, "node_repair_config", "min_repair_wait_time_mins"],
          repair.min_repair_wait_time_mins,
          "node repair is not enabled",
          "set node_repair_config.enabled to true, or remove it",
        ),
  );
