// The part that injects tokens and roles into pods, and the warnings about a change of the issuer.
import { stsAudience } from "../../../../constructs/blueprint/issuer-flags.js";
import { decoder } from "../../../terraform/framework/decode.js";
import { type Diagnostic, warning } from "../../../terraform/framework/diagnostic.js";
import type { Attributes } from "../../../terraform/framework/schema.js";
import type { Values } from "../../../terraform/framework/typed.js";
import { hasUnknown, isObject, known } from "../../../terraform/framework/value.js";
import type { Whole } from "./part.js";
import { systemPart } from "./part.js";

const attributes = {
  workload_identity: {
    optional: true,
    description:
      "Gives pods the IAM role in their service account's annotation `eks.amazonaws.com/role-arn`, on Kubernetes 1.36 and later. The API servers' issuers are set in `honest_boot`. Default: off. Updated in place.",
    nested: {
      mode: "single",
      attributes: {
        issuer_url: { type: "string", optional: true, description: "Issuer of new tokens. Without it, pods get no role." },
        additional_issuers: { type: { list: "string" }, optional: true, description: "Other issuers that the API servers accept." },
        aws_region: { type: "string", optional: true, description: "Value of AWS_REGION in those pods. Default: it is not set." },
      },
    },
  },
} as const satisfies Attributes;

type View = Whole<typeof attributes>;
const decode = decoder(attributes);

const path = ["workload_identity"];

/** MutatingAdmissionPolicy is served by default from this minor version on. */
const hasPolicies = (version: string): boolean => Number(version.split(".")[1]) >= 36;

/** `signing` is null for the default issuer, which is always accepted. */
function issuersOf(barrier: Values<typeof attributes>): { signing: string | null; accepts: (issuer: string | null) => boolean } {
  const { issuer_url: signing = null, additional_issuers: others = [] } = decode(barrier).workload_identity ?? {};
  return { signing, accepts: (issuer) => issuer === null || issuer === signing || others.includes(issuer) };
}

function changeWarnings(prior: View, proposed: View): readonly Diagnostic[] {
  const before = issuersOf(prior);
  const after = issuersOf(proposed);
  const several = isObject(prior.members) && Object.keys(prior.members).length > 1;
  const unknownToOld = warning(
    "issuer-not-accepted-yet",
    "Old API servers will reject tokens of the new issuer",
    `Until the rolling update ends, pods with a token of ${JSON.stringify(after.signing)} get 401 from the API servers that were not replaced yet. ` +
      "To avoid that, first add the URL to workload_identity.additional_issuers, finish that rolling update, and then set issuer_url.",
    path,
  );
  const dropped = warning(
    "issuer-dropped",
    "Running pods' tokens will be rejected",
    `Pods have tokens of ${JSON.stringify(before.signing)}, which the new API servers reject. The kubelet renews a token within about an hour. ` +
      "To avoid that, keep the URL in workload_identity.additional_issuers for this rolling update, and remove it later.",
    path,
  );
  return [...(several && !before.accepts(after.signing) ? [unknownToOld] : []), ...(after.accepts(before.signing) ? [] : [dropped])];
}

function versionWarnings(proposed: View): readonly Diagnostic[] {
  const version = known(proposed.version);
  if (issuersOf(proposed).signing === null || version === null || hasPolicies(version)) return [];
  return [
    warning(
      "role-injection-unavailable",
      "Pods get no role from their service account",
      `Kubernetes ${version} has no MutatingAdmissionPolicy, so the annotation eks.amazonaws.com/role-arn has no effect. ` +
        "Upgrade to 1.36, or give each pod its token and variables (docs/guides/workload-identity.md).",
      path,
    ),
  ];
}

export const workloadIdentity = systemPart({
  name: "workload-identity",
  stage: "after-nodes",
  attributes,
  plan({ prior, proposed }) {
    if (hasUnknown(proposed.workload_identity)) return {};
    return { diagnostics: [...(prior ? changeWarnings(prior, proposed) : []), ...versionWarnings(proposed)] };
  },
  async objects({ barrier, core }) {
    const given = decode(barrier).workload_identity;
    if (given === null || given.issuer_url === null || !hasPolicies(core.version)) return [];
    const { injectionObjects } = await import("../../../cluster/components/workload-identity.js");
    return injectionObjects({ audience: stsAudience, region: given.aws_region });
  },
});
