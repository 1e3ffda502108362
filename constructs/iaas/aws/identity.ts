// IAM roles of machines. Control plane nodes always have one; workers only for Session Manager.

import type { ClusterSpec } from "../../spec/gen/spec.js";
import type { Context } from "../mapping.js";
import { fitName } from "../names.js";
import { ref, type VendorResource } from "../resource.js";
import { auditBucket } from "./audit-policy.js";
import { integratedCloudController, integratedDiskDriver } from "./integration-policies.js";
import { backupBucket, cloudController, diskDriver, type Policy, sessionManager, trust } from "./policies.js";
import { elasticMachines } from "./pool-policy.js";
import { tagsOf } from "./tags.js";
import { regionOf, type Vendor } from "./vendor.js";

export const profileName = "shared/profile";
export const workerProfileName = "shared/worker-profile";

/** Maximum name length of an IAM role. An instance profile's may be longer. */
export const roleLength = 64;

export const usesSsm = ({ iaas }: ClusterSpec): boolean => iaas.aws?.ssm === true;

interface Role {
  /** Names of the resources. */
  readonly role: string;
  readonly profile: string;
  /** Name in IAM, before truncation. */
  readonly name: string;
  readonly policies: Readonly<Record<string, Policy>>;
}

function roleWithProfile({ role, profile, name: wanted, policies }: Role, context: Context): readonly VendorResource[] {
  const name = fitName(wanted, roleLength);
  return [
    { type: "aws_iam_role", name: role, args: { name, assume_role_policy: JSON.stringify(trust), ...tagsOf(context, name) } },
    ...Object.entries(policies).map(([what, document]) => ({
      type: "aws_iam_role_policy",
      name: `${role}-${what}`,
      args: { name: what, role: ref(role, "id"), policy: JSON.stringify(document) },
    })),
    { type: "aws_iam_instance_profile", name: profile, args: { name, role: ref(role, "name"), ...tagsOf(context, name) } },
  ];
}

export const identity =
  (vendor: Vendor) =>
  (context: Context): readonly VendorResource[] => {
    if (!vendor.instanceProfile) return [];
    const { spec } = context;
    const { cluster, integration } = context.blueprint;
    const region = regionOf(vendor, spec);
    const s3 = spec.backup.target?.s3;
    const audit = spec.audit.target?.s3;
    const workerRole = fitName(`${cluster}-workers-${region}`, roleLength);
    // Roles are global to the account, so the region distinguishes clusters with the same name.
    const controlPlane: Role = {
      role: "shared/role",
      profile: profileName,
      name: `${cluster}-control-plane-${region}`,
      policies: {
        "cloud-controller": (integration ? integratedCloudController : cloudController)(cluster, region),
        "disk-driver": (integration ? integratedDiskDriver : diskDriver)(cluster, region),
        ...(spec.autoscaler ? { autoscaler: elasticMachines(cluster, region, usesSsm(spec) ? workerRole : null) } : {}),
        ...(s3?.instance_profile ? { backup: backupBucket(cluster, region, s3) } : {}),
        ...(audit?.instance_profile ? { audit: auditBucket(cluster, region, audit) } : {}),
        ...(usesSsm(spec) ? { "session-manager": sessionManager } : {}),
      },
    };
    const workers: Role = {
      role: "shared/worker-role",
      profile: workerProfileName,
      name: workerRole,
      policies: { sessions: sessionManager },
    };
    return [...(context.blueprint.controlPlanes.length > 0 ? [controlPlane] : []), ...(usesSsm(spec) ? [workers] : [])].flatMap((role) =>
      roleWithProfile(role, context),
    );
  };
