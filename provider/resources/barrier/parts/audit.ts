// The attribute audit_target of honest_barrier: a Secret that tells the agents where to upload the audit log.
import { auditBucketProblems } from "../../../../constructs/spec/rules/audit.js";
import { systemNamespace } from "../../../clients/kube/object.js";
import { managedLabels } from "../../../cluster/components/parts.js";
import { hasUnknown, type ObjectValue } from "../../../terraform/framework/value.js";
import { isObject } from "../../shared/decode.js";
import { asDiagnostic } from "../../shared/messages.js";
import { backupKeys, backupPolicy, s3Attribute } from "../backup.js";
import { hasControlPlaneNodes } from "../control-plane.js";
import type { SystemPart } from "./part.js";

/** The bucket has the shape and the defaults of a backup's. */
export function bucketOf({ audit_target: target = null }: ObjectValue): object {
  const { keep: _, ...place } = backupPolicy({ backup: { target } }).target ?? {};
  const { passphrase: __, ...keys } = backupKeys({ backup: { target } }) ?? {};
  return { ...place, ...keys };
}

export const auditTarget: SystemPart = {
  name: "audit",
  stage: "before-nodes",
  attributes: {
    audit_target: {
      optional: true,
      description:
        "Where control plane nodes with `spec.api_server.audit` in their `honest_boot` upload their audit log. Default: it stays on the nodes. Updated in place.",
      nested: { mode: "single", attributes: { s3: s3Attribute } },
    },
  },
  reads: ["control_plane"],
  isOn: (barrier) => barrier.audit_target !== null && hasControlPlaneNodes(barrier),
  validate({ audit_target: target }) {
    if (!isObject(target) || !isObject(target.s3) || hasUnknown(target)) return [];
    return auditBucketProblems({ ...target.s3, endpoint: String(target.s3.endpoint) }, ["audit_target", "s3"]).map(asDiagnostic);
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
};
