// honest_barrier remembers which CAs a ready cluster has. That catches new CAs where honest_pki cannot tell: its state is lost or
// tainted, or no refresh has recorded the bootstrap.
import type { Diagnostic } from "../../terraform/framework/diagnostic.js";
import { caReplacementRefusal } from "../pki/replacement.js";
import type { Barrier } from "./schema.js";
import { decodeBarrier } from "./schema.js";

export function otherCasRefusal(prior: Barrier | null, proposed: Barrier): readonly Diagnostic[] {
  if (prior?.complete !== true || proposed.uid === prior.uid) return [];
  return caReplacementRefusal(
    decodeBarrier(prior).cluster,
    "uid is not that of the honest_pki with which the cluster became ready. Revert the change to honest_pki or untaint it; if it is missing from the state, restore the state.",
    ["uid"],
  );
}
