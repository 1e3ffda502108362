// Warns of audit settings that have no effect, and of a log that could fill the root disk.
import type { ClusterSpec } from "../gen/spec.js";
import type { Problem } from "../problem.js";
import { holdsReference } from "../reference.js";
import { unused } from "./unused.js";

const defaultDiskGib = 20;

export function auditWarnings({ audit, enabled_cluster_log_types: types, control_plane }: ClusterSpec): readonly Problem[] {
  if (types.length === 0)
    return Object.entries(audit).flatMap(([field, value]) =>
      unused(["audit", field], value, "the audit log is off", 'set enabled_cluster_log_types to ["audit"], or remove it'),
    );
  const diskGib = control_plane.disk_size ?? defaultDiskGib;
  const mib = audit.max_size_mib * (audit.keep + 1);
  if (holdsReference([audit.max_size_mib, audit.keep, diskGib]) || mib <= (diskGib * 1024) / 4) return [];
  return [
    {
      code: "audit.size",
      path: ["audit", "keep"],
      got: audit.keep,
      message: `lets the audit log grow to ${mib} MiB, more than a quarter of a root disk of ${diskGib} GiB`,
      fix: "lower audit.keep or audit.max_size_mib, or raise control_plane.disk_size",
    },
  ];
}
