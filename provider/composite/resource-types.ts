// The resource types of this provider that planning, reconciling and handover treat specially.

export const pkiType = "honest_pki";
export const bootType = "honest_boot";
export const nodeType = "honest_node";
export const poolType = "honest_machine_pool";
export const barrierType = "honest_barrier";
export const hostedControlPlaneType = "honest_hosted_control_plane";
export const localMachineType = "honest_local_machine";
export const clusterType = "honest_cluster";
export const nodeGroupType = "honest_node_group";

const clusterStateTypes: readonly string[] = [pkiType, bootType, nodeType, poolType, barrierType, hostedControlPlaneType];

/** Types that reflect the state of the running cluster, not a cloud object. They are refreshed in every reconcile round. */
export const tracksCluster = (type: string): boolean => clusterStateTypes.includes(type);
