// Valid but risky configurations. The constructs warn at synth and the managed resources at plan; neither fails.

import type { ClusterSpec } from "./gen/spec.js";
import type { Problem } from "./problem.js";
import { escapedFlagWarnings } from "./rules/characters.js";
import { contentWarnings } from "./rules/content.js";
import { accessWarnings } from "./warnings/access.js";
import { allowListWarnings } from "./warnings/allow-list.js";
import { auditWarnings } from "./warnings/audit.js";
import { rangeWarnings } from "./warnings/ranges.js";
import { scalingWarnings } from "./warnings/scaling.js";
import { unusedWarnings } from "./warnings/unused.js";
import { zoneWarnings } from "./warnings/zones.js";

export const warnings = (spec: ClusterSpec): readonly Problem[] => [
  ...contentWarnings(spec),
  ...zoneWarnings(spec),
  ...allowListWarnings(spec),
  ...rangeWarnings(spec),
  ...unusedWarnings(spec),
  ...accessWarnings(spec),
  ...scalingWarnings(spec),
  ...auditWarnings(spec),
  ...nothingToDownloadFrom(spec),
  ...escapedFlagWarnings(spec),
];

/** Not reported for an existing network, which has its own routes, or for the local cloud, whose images include everything. */
function nothingToDownloadFrom({ iaas, vpc_config: { egress, network_id }, mirror }: ClusterSpec): readonly Problem[] {
  const missing = (["binaries", "images"] as const).filter((kind) => mirror[kind] === null);
  if (iaas.local || iaas.preview || egress !== "none" || network_id !== null || missing.length === 0) return [];
  return [
    {
      code: "egress.none",
      path: ["vpc_config", "egress"],
      message: `leaves machines without internet access, and there is no mirror of ${missing.join(" and ")}: the machine image must already include them`,
      got: egress,
      fix: `allow egress, or set ${missing.map((kind) => `mirror.${kind}`).join(" and ")}`,
    },
  ];
}
