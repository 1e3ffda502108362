// Node auto-repair. A worker whose Node stays NotReady gets different user-data at the same revision, which makes every cloud
// replace the machine. The NotReady time is computed at refresh, so Terraform's two plan calls agree.

import { revisionOf } from "../../../constructs/blueprint/machine-spec.js";
import { count } from "../../base/plural.js";
import { dueForRepair } from "../../cluster/lifecycle/rollout/repair.js";
import { type Diagnostic, warning } from "../../terraform/framework/diagnostic.js";
import { hasUnknown, isObject } from "../../terraform/framework/value.js";
import { batchSizeOf, deletesFirst } from "./batch-size.js";
import type { StoredFacts } from "./facts.js";
import { describePool, render, stageOutput } from "./render.js";
import type { Boot } from "./schema.js";
import { decodeBoot, specOf } from "./schema.js";

/** The attributes that a repair changes; null if the machine is not due or auto-repair is off. */
export function planRepair(prior: Boot, proposed: Boot, facts: StoredFacts | null): Partial<Boot> | null {
  const minutes = decodeBoot(proposed).repair_after_minutes;
  if (minutes === null) return null;
  const due = dueForRepair(facts?.notReady ?? {}, minutes, batchSizeOf(proposed));
  const late = prior.late_seen;
  if (!due.includes(specOf(proposed).name) || !isObject(late) || hasUnknown(late)) return null;
  const repairs = (decodeBoot(prior).repairs ?? 0) + 1;
  const data = render({ ...proposed, repairs }, late, true);
  // The new machine has the canonical revision, even if the old one had a verbatim one.
  const release = revisionOf(specOf(proposed));
  return { repairs, release, user_data: data.text, user_data_bytes: data.bytes, boot_stage: stageOutput(proposed) };
}

/** Every machine of the pool returns the same text, so Terraform folds the warnings into one. */
export function repairWarning(value: Boot): Diagnostic {
  const minutes = decodeBoot(value).repair_after_minutes ?? 0;
  const order = deletesFirst(value)
    ? "Each machine is deleted first, then a replacement is created at the same revision."
    : "Each machine is deleted after its replacement, at the same revision, is Ready.";
  return warning(
    "node-auto-repair",
    "Auto-repair replaces NotReady nodes",
    `${describePool(value)}: node_repair_config replaces machines whose Nodes have been NotReady for ${count(minutes, "minute")}. ${order}`,
  );
}
