// Another spelling of a certificate or script is no change, so the plan keeps the stored one. Terraform allows that for any attribute.
// The stored spelling is also the only record of what a verbatim revision stands for (cluster/lifecycle/rollout/verbatim-revision.ts).
import { canonicalJson, type MachineSpec } from "../../../constructs/blueprint/machine-spec.js";
import { withCanonicalTexts } from "../../../constructs/blueprint/machine-texts.js";
import { hasUnknown, type ObjectValue } from "../../terraform/framework/value.js";
import { isObject } from "../shared/decode.js";
import { specOf } from "./render.js";

export function withStoredTexts(prior: ObjectValue, proposed: ObjectValue): ObjectValue {
  const stored = prior.spec;
  const wanted = proposed.spec;
  if (!isObject(stored) || !isObject(wanted) || hasUnknown(wanted)) return proposed;
  const before = withCanonicalTexts(specOf(prior));
  const after = withCanonicalTexts(specOf(proposed));
  if (before === specOf(prior) && after === specOf(proposed)) return proposed;
  const fields: readonly (keyof MachineSpec)[] = ["mirror_ca", "user_data_parts"];
  const same = fields.filter((name) => canonicalJson(before[name]) === canonicalJson(after[name]));
  return { ...proposed, spec: { ...wanted, ...Object.fromEntries(same.map((name) => [name, stored[name] ?? null])) } };
}
