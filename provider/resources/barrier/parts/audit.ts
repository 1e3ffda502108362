// The attribute audit_target of honest_barrier: a Secret that tells the agents where to upload the audit log.
import { auditBucketProblems } from "../../../../constructs/spec/rules/audit.js";
import { systemNamespace } from "../../../clients/kube/object.js";
import { managedLabels } from "../../../cluster/components/parts.js";
import { decoder } from "../../../terraform/framework/decode.js";
import type { Attributes } from "../../../terraform/framework/schema.js";
import type { Values } from "../../../terraform/framework/typed.js";
import { hasUnknown } from "../../../terraform/framework/value.js";
import { asDiagnostic } from "../../shared/messages.js";
import { bucketKeys, bucketPlace, s3Attribute } from "../backup.js";
import { hasControlPlaneNodes } from "../control-plane.js";
import { systemPart } from "./part.js";

const attributes = {
  audit_target: {
    optional: true,
    description:
      "Where control plane nodes with `spec.api_server.audit` in their `honest_boot` upload their audit log. Default: it stays on the nodes. Updated in place.",
    nested: { mode: "single", attributes: { s3: s3Attribute } },
  },
} as const satisfies Attributes;

const decode = decoder(attributes);

/** The bucket has the shape and the defaults of a backup's. */
export function bucketOf(value: Values<typeof attributes>): object {
  const s3 = decode(value).audit_target?.s3;
  return s3 ? { ...bucketPlace(s3), ...(s3.instance_profile ? { instance_profile: true } : bucketKeys(s3)) } : {};
}

export const auditTarget = systemPart({
  name: "audit",
  stage: "before-nodes",
  attributes,
  reads: ["control_plane"],
  isOn: (barrier) => barrier.audit_target !== null && hasControlPlaneNodes(barrier),
  validate(config) {
    const s3 = hasUnknown(config.audit_target) ? undefined : decode(config).audit_target?.s3;
    return s3 ? auditBucketProblems(s3, ["audit_target", "s3"]).map(asDiagnostic) : [];
  },
  objects: ({ barrier }) => [
    {
      apiVersion: "v1",
      kind: "Secret",
      type: "Opaque",
      metadata: { name: "honest-paas-audit", namespace: systemNamespace, labels: managedLabels },
      data: { target: Buffer.from(JSON.stringify(bucketOf(barrier))).toString("base64") },
    },
  ],
});
