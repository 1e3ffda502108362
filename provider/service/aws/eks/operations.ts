// Every operation of the model. Features that do not exist here have empty lists, and their other operations say why they fail.
import type { Scope } from "../../clusters/scope.js";
import type { Inputs } from "../gen/eks.js";
import type { Operations } from "../operation.js";
import { accessEntryOperations } from "./access-entries.js";
import { addonOperations } from "./addons.js";
import { clusterOperations } from "./clusters.js";
import { identityProviderOperations } from "./identity-providers.js";
import { nodeGroupOperations } from "./node-groups.js";
import { tagOperations } from "./tags.js";

const emptyList = (field: string) => ({
  async read({ clusterName }: { readonly clusterName: string }, scope: Scope) {
    await scope.cluster(clusterName);
    return { [field]: [] };
  },
});

const fargate = { unsupported: "There is no Fargate. Run pods on a node group." };
const podIdentity = { unsupported: "There is no EKS Pod Identity." };
const insights = { unsupported: "There are no cluster insights. An upgrade runs its own preflight checks." };
const anywhere = { unsupported: "There are no EKS Anywhere subscriptions." };
const capabilities = { unsupported: "There are no EKS capabilities. Install the software as an addon or with Helm." };
const connector = { unsupported: "The service manages only clusters that it created." };

export const operations: Operations<keyof Inputs> = {
  ...clusterOperations,
  ...nodeGroupOperations,
  ...addonOperations,
  ...accessEntryOperations,
  ...identityProviderOperations,
  ...tagOperations,
  ListFargateProfiles: emptyList("fargateProfileNames"),
  CreateFargateProfile: fargate,
  DescribeFargateProfile: fargate,
  DeleteFargateProfile: fargate,
  ListPodIdentityAssociations: emptyList("associations"),
  CreatePodIdentityAssociation: podIdentity,
  DescribePodIdentityAssociation: podIdentity,
  UpdatePodIdentityAssociation: podIdentity,
  DeletePodIdentityAssociation: podIdentity,
  ListInsights: emptyList("insights"),
  DescribeInsight: insights,
  DescribeInsightsRefresh: insights,
  StartInsightsRefresh: insights,
  ListEksAnywhereSubscriptions: { read: async () => ({ subscriptions: [] }) },
  CreateEksAnywhereSubscription: anywhere,
  DescribeEksAnywhereSubscription: anywhere,
  UpdateEksAnywhereSubscription: anywhere,
  DeleteEksAnywhereSubscription: anywhere,
  ListCapabilities: emptyList("capabilities"),
  CreateCapability: capabilities,
  DescribeCapability: capabilities,
  UpdateCapability: capabilities,
  DeleteCapability: capabilities,
  RegisterCluster: connector,
  DeregisterCluster: connector,
  AssociateEncryptionConfig: { unsupported: "There is no KMS. The operator can turn on encryption of Secrets for a project." },
};
