// The labels that a cloud's node controller would write. That controller does not run, because it also rewrites addresses and deletes
// Nodes (docs/decisions/0057-cloud-integration.md).
import { cloudIdentityOf } from "../spec/cloud-identity.js";
import type { ClusterSpec } from "../spec/gen/spec.js";
import { hasReference } from "../spec/reference.js";
import type { MachineSpec } from "./machine-spec.js";

export const instanceTypeLabel = "node.kubernetes.io/instance-type";
export const excludeFromLoadBalancersLabel = "node.kubernetes.io/exclude-from-external-load-balancers";

/** OpenStack's flavors and regions may have names that Kubernetes rejects as a label's value. */
const isLabelValue = (value: string | null): value is string =>
  value !== null && (hasReference(value) || /^[A-Za-z0-9]([\w.-]{0,61}[A-Za-z0-9])?$/.test(value));

/** Empty unless the spec has cloud_integration. */
export function cloudLabels(spec: ClusterSpec, machine: MachineSpec, zone: string): Readonly<Record<string, string>> {
  const identity = cloudIdentityOf(spec);
  if (identity === null) return {};
  const region = identity.region(spec.iaas, zone);
  const type = machine.shape.instance_type;
  return {
    ...(isLabelValue(region) ? { "topology.kubernetes.io/region": region } : {}),
    ...(isLabelValue(type) ? { [instanceTypeLabel]: type } : {}),
    // The firewall opens node ports on workers only.
    ...(machine.role === "control-plane" ? { [excludeFromLoadBalancersLabel]: "" } : {}),
  };
}
