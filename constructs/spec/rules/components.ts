// Versions of containerd, runc, the CNI plugins, etcd and kube-router that the user sets.
import type { ClusterSpec } from "../gen/spec.js";
import type { Problem } from "../problem.js";
import { compareVersions, parseVersion, pinsOf } from "../version.js";

/** The oldest releases that the generated configuration works with. */
export const oldestComponents = { containerd: "2.0.0", runc: "1.2.0", cni: "1.0.0", kube_router: "2.1.0" } as const;

/** The versions that are set, without a leading "v". */
export const chosenVersions = ({ component_versions }: ClusterSpec): Readonly<Record<string, string>> =>
  Object.fromEntries(Object.entries(component_versions).flatMap(([name, text]) => (text === null ? [] : [[name, text.replace(/^v/, "")]])));

export function componentRules(spec: ClusterSpec): readonly Problem[] {
  const pins = pinsOf(spec.version);
  if (!pins) return [];
  return Object.entries(chosenVersions(spec)).flatMap(([name, got]): readonly Problem[] => {
    const oldest = name === "etcd" ? pins.etcd.replace(/\d+$/, "0") : oldestComponents[name as keyof typeof oldestComponents];
    const wanted = parseVersion(got);
    const least = parseVersion(oldest);
    const sameLine = wanted?.major === least?.major && (name !== "etcd" || wanted?.minor === least?.minor);
    if (wanted && least && sameLine && compareVersions(wanted, least) >= 0) return [];
    return [
      {
        code: "version.component",
        path: ["component_versions", name],
        message: `is not a supported version of ${name.replace("_", "-")}`,
        got,
        allowed: name === "etcd" ? `any patch of ${oldest.replace(/\.0$/, "")}` : `${oldest} or a later ${least?.major}.x`,
        fix: "set a version of that range, or leave it out to use the pinned one",
      },
    ];
  });
}
