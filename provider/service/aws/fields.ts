// The one table of what happens to each field of a request. It is enforced here, and docs/service/fields.md is generated from it.

import type { Json } from "../../base/json.js";
import { invalid } from "../core/errors.js";

/** honored: it changes the cluster. recorded: it is stored and returned, and has no effect. refused: an error, unless it is off or empty. */
export type Treatment = "honored" | "recorded" | "refused";
export type Rule = readonly [treatment: Treatment, note: string];

const honored = (note: string): Rule => ["honored", note];
const recorded = (note: string): Rule => ["recorded", note];
const refused = (note: string): Rule => ["refused", note];

const tags = recorded("At most 50. They are not copied to cloud resources.");
const autoMode = refused("There is no EKS Auto Mode. Add node groups and addons.");
const force = refused("An update never skips preflight checks or PodDisruptionBudgets.");
const repairLimit = refused("Repairs follow updateConfig, and stop while more than half of all nodes are NotReady.");

/** The longest path that matches a field decides. */
export const fields = {
  cluster: {
    version: honored("A minor version, which becomes its newest known patch. An upgrade goes up by one minor version."),
    force,
    roleArn: recorded("The project's cloud credentials create everything."),
    "resourcesVpcConfig.subnetIds": recorded("They must be subnets of the project. The operator chooses the control plane's zones."),
    "resourcesVpcConfig.securityGroupIds": refused("The operator sets security groups."),
    "resourcesVpcConfig.endpointPublicAccess": honored("Default: the project's, or else true. On the local cloud it is only recorded."),
    "resourcesVpcConfig.publicAccessCidrs": honored(
      "Default: the project's, or else 0.0.0.0/0, which is the only value on the local cloud. The runners' ranges are added.",
    ),
    "resourcesVpcConfig.endpointPrivateAccess": recorded("The API is always reachable inside the cluster's network."),
    "kubernetesNetworkConfig.serviceIpv4Cidr": honored("Only at creation."),
    "kubernetesNetworkConfig.ipFamily": honored("Only ipv4."),
    "kubernetesNetworkConfig.elasticLoadBalancing": autoMode,
    logging: honored("Only the type audit can be enabled. The log stays on the control plane nodes unless the operator sets a target."),
    tags,
    encryptionConfig: refused("There is no KMS. The operator can turn on encryption of Secrets for a project."),
    outpostConfig: refused("There are no Outposts."),
    "accessConfig.bootstrapClusterCreatorAdminPermissions": honored("Default true: the creator gets an access entry as cluster admin."),
    "accessConfig.authenticationMode": recorded("Access entries apply in every mode, and the aws-auth ConfigMap in none."),
    bootstrapSelfManagedAddons: recorded("Every cluster has CoreDNS, kube-proxy and a pod network."),
    upgradePolicy: recorded("A cluster is never upgraded automatically."),
    zonalShiftConfig: refused("There is no zonal shift. The load balancer's health checks take failed API servers out of use."),
    remoteNetworkConfig: refused("There are no hybrid nodes."),
    computeConfig: autoMode,
    storageConfig: autoMode,
    deletionProtection: honored("DeleteCluster fails while it is true."),
    controlPlaneScalingConfig: recorded("Only the tier standard. The operator sets the control plane's size."),
  },
  "node group": {
    scalingConfig: honored("Default: desired 2, from 1 to 2. Quotas count maxSize."),
    diskSize: honored("In GiB. On the local cloud it is only recorded."),
    subnets: honored("Each subnet stands for one of the project's zones."),
    instanceTypes: honored("From the project's list. Machines use the first; with several, the answer has a warning in health.issues."),
    amiType: recorded("The operator sets the image."),
    nodeRole: recorded("Nodes join with bootstrap tokens."),
    labels: honored("Changed in place."),
    taints: honored("Changed in place."),
    tags,
    updateConfig: honored("The number of workers replaced at a time: with surge machines, or without them if updateStrategy is MINIMAL."),
    "nodeRepairConfig.enabled": honored("The cluster's next run replaces workers that have been NotReady for 30 minutes."),
    "nodeRepairConfig.maxUnhealthyNodeThresholdCount": repairLimit,
    "nodeRepairConfig.maxUnhealthyNodeThresholdPercentage": repairLimit,
    "nodeRepairConfig.maxParallelNodesRepairedCount": repairLimit,
    "nodeRepairConfig.maxParallelNodesRepairedPercentage": repairLimit,
    "nodeRepairConfig.nodeRepairConfigOverrides": refused("There are no repair rules for single node conditions."),
    capacityType: honored("ON_DEMAND, or SPOT in a cloud that has it."),
    version: honored("Default: the control plane's. A cluster's upgrade leaves its node groups as they are."),
    releaseVersion: honored("The Kubernetes patch version, such as 1.36.3."),
    force,
    remoteAccess: refused("The operator sets SSH access."),
    launchTemplate: refused("There are no launch templates. Set instanceTypes and diskSize."),
    warmPoolConfig: refused("There are no warm pools."),
  },
  addon: {
    addonVersion: honored("From DescribeAddonVersions."),
    configurationValues: honored("Helm values as JSON or YAML. Refused for coredns and kube-proxy."),
    namespaceConfig: honored("Only at creation."),
    resolveConflicts: honored("PRESERVE counts as NONE at creation."),
    preserve: honored("Leaves the addon's objects in the cluster. coredns and kube-proxy always stay."),
    serviceAccountRoleArn: refused("Tenants cannot assume roles of the project's cloud account."),
    podIdentityAssociations: refused("There is no EKS Pod Identity."),
    tags,
  },
  "access entry": {
    kubernetesGroups: honored("Not groups that start with system:, kubeadm:, honest-paas: or honest-service:."),
    username: honored("Default: the principal's ARN. The same prefixes are refused, and there are no {{…}} variables."),
    type: honored("Only STANDARD."),
    policyArn: honored("From ListAccessPolicies."),
    accessScope: honored("The cluster, or namespaces by their exact names."),
    tags,
  },
  "identity provider": {
    oidc: honored(
      "The operator lists the allowed issuers. Both prefixes default to the issuer's URL and #, and cannot be turned off. Where EKS would use none, the answer has a warning in update.errors.",
    ),
    tags,
  },
} as const satisfies Record<string, Readonly<Record<string, Rule>>>;

export type FieldTable = keyof typeof fields;

/** Terraform sends the settings of Auto Mode, switched off, with every cluster. */
const isOff = (value: unknown): boolean =>
  typeof value === "object" && value !== null ? Object.values(value).every(isOff) : value === undefined || value === false || value === "";

export function refuseFields(table: FieldTable, input: Json): void {
  for (const [path, [treatment, note]] of Object.entries<Rule>(fields[table])) {
    const value = path.split(".").reduce<unknown>((within, key) => (within as Json | undefined)?.[key], input);
    if (treatment === "refused" && !isOff(value)) throw invalid(path, `is not supported. ${note}`);
  }
}
