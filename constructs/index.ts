// honest-paas: constructs for CDKTF; the same file is built against cdktn as honest-paas/cdktn.
export { Addon } from "./cdktf/addon.js";
export { Cluster, type ClusterProps, type ICluster } from "./cdktf/cluster.js";
export { DependencyAspect } from "./cdktf/dependency-aspect.js";
export type { IProvider } from "./cdktf/element.js";
export { NodeGroup } from "./cdktf/node-group.js";
export type { OidcIssuer } from "./cdktf/oidc-issuer.js";
export type { OverrideValue } from "./cdktf/override.js";
export { HonestProvider, type HonestProviderProps } from "./cdktf/provider.js";
export { Shard, type ShardBucketProps, type ShardPriceProps, type ShardProps } from "./cdktf/shard.js";
export { SpecError } from "./cdktf/spec-error.js";
export type { ClusterCost } from "./iaas/cost/estimate.js";
export { type AccessRule, openstackAccessRules, openstackControllerAccessRules } from "./iaas/openstack/access-rules.js";
export type { MonthlyCost } from "./spec/cost.js";
export type {
  AddonProps,
  AddonSpec,
  ClusterSpec,
  NodeGroupProps,
  NodeGroupSpec,
  ShardAccessProps,
  ShardGatewayProps,
  ShardHandleProps,
} from "./spec/gen/spec.js";
export { type Problem, wordProblem } from "./spec/problem.js";
export { defaultVersion, supportedVersions } from "./spec/version.js";
