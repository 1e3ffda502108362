// Passes the spec's workload_identity to honest_barrier.
import { issuerUrlOf } from "../../blueprint/issuer-flags.js";
import type { PartArguments } from "../system-part.js";
import { given } from "../typed.js";

export const workloadIdentity: PartArguments = {
  attributes: ["workload_identity"],
  args({ spec }) {
    if (spec.workload_identity === null) return {};
    const { additional_issuers } = spec.workload_identity;
    return { workload_identity: given({ issuer_url: issuerUrlOf(spec), additional_issuers, aws_region: spec.iaas.aws?.region ?? null }) };
  },
};
