// Turns an unavailable or crashed plugin into a diagnostic of one step, so that other steps continue.
import type { Diagnostic } from "../terraform/framework/diagnostic.js";
import { lostDiagnostic } from "../terraform/shim/object.js";

/** Runs a step and returns `VendorProblem` or `VendorLost` as a diagnostic. Other exceptions are bugs and propagate. */
export async function catchVendorErrors(step: () => Promise<readonly Diagnostic[]>): Promise<readonly Diagnostic[]> {
  try {
    return await step();
  } catch (cause) {
    return [lostDiagnostic(cause)];
  }
}
