// Validates the adoption of a kubeadm cluster.
import type { ClusterSpec } from "../gen/spec.js";
import type { Problem } from "../problem.js";
import { certName, url } from "./addresses.js";

const at = (...path: Problem["path"]): Problem["path"] => ["control_plane", "adopt", ...path];

/** Settings that the old API servers do not have. Both must accept the same data and tokens while they run side by side. */
function laterSettings({ encryption_config, workload_identity, restore, certificates }: ClusterSpec): readonly Problem[] {
  const { rotation, service_account_rotation } = certificates;
  const fields = [
    ...Object.entries({ encryption_config, workload_identity, restore }).map(([name, value]) => ({ path: [name], value })),
    ...Object.entries({ rotation, service_account_rotation }).map(([name, value]) => ({ path: ["certificates", name], value })),
  ];
  const problem = { code: "adopt.later", message: "cannot be set during an adoption", fix: "set it after control_plane.move is removed" };
  return fields.flatMap(({ path, value }) => (value === null ? [] : [{ ...problem, path }]));
}

function underWay(spec: ClusterSpec): readonly Problem[] {
  const { mode, adopt } = spec.control_plane;
  const { cni } = spec.kubernetes_network_config;
  const missing = (["endpoint", "pki_folder"] as const).filter((name) => (adopt?.[name] ?? null) === null);
  const needs = (path: Problem["path"], got: string, allowed: string, why: string, fix: string): readonly Problem[] =>
    got === allowed ? [] : [{ code: "adopt.setting", path, message: `must be "${allowed}" to adopt a cluster: ${why}`, got, fix }];
  return [
    ...missing.map((name) => ({
      code: "field.missing",
      path: at(name),
      message: 'is required with move.from "adopted"',
      fix: "honest-paas adopt check prints the fields",
    })),
    ...needs(
      ["control_plane", "mode"],
      mode,
      "hosted",
      "its control plane migrates into a shard",
      "migrate to dedicated machines afterwards",
    ),
    ...needs(["kubernetes_network_config", "cni"], cni, "none", "it keeps its own pod network", 'set it to "none"'),
    ...laterSettings(spec),
  ];
}

export function adoptionRules(spec: ClusterSpec): readonly Problem[] {
  const { adopt, move } = spec.control_plane;
  return [
    ...url(adopt?.endpoint ?? null, at("endpoint"), ["https:"]),
    ...(adopt?.endpoint_names ?? []).flatMap((name, n) => certName(name, at("endpoint_names", n))),
    ...(move?.from === "adopted" ? underWay(spec) : []),
  ];
}
