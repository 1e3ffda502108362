// Another spelling of a certificate or script is no change, so the plan keeps the stored one. Terraform allows that for any attribute.
// The stored spelling is also the only record of what a verbatim revision stands for (cluster/lifecycle/rollout/verbatim-revision.ts).
import { canonicalJson } from "../../../constructs/blueprint/machine-spec.js";
import { withCanonicalTexts } from "../../../constructs/blueprint/machine-texts.js";
import { pick } from "../../terraform/framework/decode.js";
import { hasUnknown, isObject } from "../../terraform/framework/value.js";
import type { Boot } from "./schema.js";
import { specOf } from "./schema.js";

export function withStoredTexts(prior: Boot, proposed: Boot): Boot {
  const stored = prior.spec;
  const wanted = proposed.spec;
  if (!isObject(stored) || !isObject(wanted) || hasUnknown(wanted)) return proposed;
  const before = withCanonicalTexts(specOf(prior));
  const after = withCanonicalTexts(specOf(proposed));
  if (before === specOf(prior) && after === specOf(proposed)) return proposed;
  const fields = ["mirror_ca", "user_data_parts"] as const;
  const same = fields.filter((name) => canonicalJson(before[name]) === canonicalJson(after[name]));
  return { ...proposed, spec: { ...wanted, ...pick(stored, same) } };
}
