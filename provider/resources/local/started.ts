import type { Value } from "../../terraform/framework/value.js";

/**
 * Reports `running` as planned. If the container is stopped or paused before the apply reads it, the next plan shows that as drift.
 * Returning false here would make Terraform report a provider bug.
 */
export const started = <V extends { readonly running: Value }>(state: V): V => ({ ...state, running: true });
