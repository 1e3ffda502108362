// The honest_* resources, which are the same on every cloud: honest_pki, honest_boot, honest_node and honest_barrier.

import { encryptionStage } from "../blueprint/api-server-spec.js";
import type { BlockKind } from "../blueprint/block.js";
import type { Blueprint, ControlPlane, Member, NodeGroup } from "../blueprint/blueprint.js";
import { instanceTypeLabel } from "../blueprint/cloud-labels.js";
import { issuerUrlOf } from "../blueprint/issuer-flags.js";
import { compactRoster } from "../blueprint/roster.js";
import { adoptionOf } from "../spec/adoption.js";
import type { ClusterSpec } from "../spec/gen/spec.js";
import { computed, hasReference } from "../spec/reference.js";
import { chosenVersions } from "../spec/rules/components.js";
import type { BootOutputs, Limits, Outputs } from "./mapping.js";
import { type Arg, type Args, type Lifecycle, present, ref, text, type VendorResource } from "./resource.js";

export const pkiName = "pki";
export const barrierName = "barrier";
export const bootName = (member: Member): string => `${member.id}/boot`;
export const nodeName = (member: Member): string => `${member.id}/node`;

/**
 * The API's URL for the host that runs Terraform. A public address is unknown at the first plan, until the cloud assigns it, so resources
 * that call the API wait for it.
 */
export function endpointUrl({ endpoint }: Blueprint, publicHost: Arg | null): Arg {
  if (endpoint.url !== null) return endpoint.url;
  if (publicHost === null) throw new TypeError("a public endpoint passed unhonoured()");
  return text("https://", publicHost, `:${endpoint.port}`);
}

/**
 * The endpoint and credentials come from the spec, an address and honest_pki, never from a machine. Workers use create_before_destroy, so
 * none of their dependencies may be part of the control plane.
 */
export const access = ({ blueprint: { endpoint }, url }: Place): Args => ({
  endpoint: url,
  ...(endpoint.serverName === null ? {} : { server_name: endpoint.serverName }),
  ca_bundle: ref(pkiName, "ca_bundle"),
  client_ca_cert: ref(pkiName, "client_ca_cert"),
  client_ca_key: ref(pkiName, "client_ca_key"),
});

export const pki = ({ spec, blueprint: { cluster, endpoint, certificates, protected: kept }, url }: Place): VendorResource => ({
  type: "honest_pki",
  name: pkiName,
  args: present({
    cluster,
    endpoint: url,
    server_name: endpoint.serverName,
    ca_hours: certificates.caHours,
    leaf_lifetime: certificates.lifetime,
    ticket_minutes: certificates.ticketMinutes,
    import_folder: adoptionOf(spec)?.pki_folder ?? null,
    issuer_url: issuerUrlOf(spec),
    rotation: certificates.rotation && { ...certificates.rotation },
    encryption: spec.encryption_config && { ...encryptionStage(spec) },
    service_account_rotation: spec.certificates.service_account_rotation && { ...spec.certificates.service_account_rotation },
  }),
  lifecycle: { preventDestroy: kept },
});

const rosterOf = (members: readonly Member[]): Args => compactRoster(members.map((member) => member.name));
/** A worker waits for the versions of these. During a migration, a control plane machine still has the other machines as its peers. */
function controlPlaneNames({ controlPlanes, hosted }: Blueprint, { role }: Member): readonly string[] {
  const target = role === "worker" ? hosted.find(({ isTarget }) => isTarget) : undefined;
  return (target?.members ?? controlPlanes).map(({ name }) => name);
}
const controlPlaneAddresses = (blueprint: Blueprint): Args =>
  Object.fromEntries(blueprint.controlPlanes.map((member) => [member.name, member.address]));

/** Number of the CA rotation whose old CAs are no longer trusted. */
export function retired({ certificates: { rotation } }: Blueprint): number | null {
  if (rotation && hasReference(rotation.state)) return computed`(${rotation.state} == "retire" ? ${rotation.number} : null)`;
  return rotation?.state === "retire" ? rotation.number : null;
}

/** A cluster on its cloud: the inputs of the honest_* resources. */
export interface Place {
  readonly spec: ClusterSpec;
  readonly blueprint: Blueprint;
  readonly limits: Limits;
  readonly outputs: Outputs;
  /** The API's URL for the host that runs Terraform. */
  readonly url: Arg;
}

interface RolloutArgs {
  readonly roster: Args;
  readonly late: Args;
  readonly max_surge: number | null;
  readonly max_unavailable: number | null;
  readonly repair_after_minutes: number | null;
}

export function machine({ spec: { restore, ...spec } }: Pick<Member, "spec">): Args {
  const whole = { ...spec, shape: { ...spec.shape }, ...(restore ? { restore: { ...restore } } : {}) };
  return whole as unknown as Args;
}

function boot(place: Place, member: Member, rollout: RolloutArgs): VendorResource {
  const { blueprint, limits } = place;
  const { move } = place.spec.control_plane;
  return {
    type: "honest_boot",
    name: bootName(member),
    args: present({
      spec: machine(member),
      late: { endpoint_address: member.endpointAddress, pki: ref(pkiName, "bundle"), ...rollout.late },
      born: ref(pkiName, "born"),
      joins: member.role === "control-plane" && move?.from === "hosted" ? true : null,
      retired: retired(blueprint),
      members: controlPlaneNames(blueprint, member),
      roster: rollout.roster,
      // The boot stage adds the control plane taint. With a duplicate, kubelet would fail to register.
      taints: member.role === "worker" ? member.taints : [],
      labels: member.labels,
      roll: blueprint.roll,
      max_surge: rollout.max_surge,
      max_unavailable: rollout.max_unavailable,
      repair_after_minutes: rollout.repair_after_minutes,
      window: blueprint.window && { ...blueprint.window },
      restore_source: member.role === "control-plane" && blueprint.restore ? { ...blueprint.restore } : null,
      access: access(place),
      network_cidr: place.spec.vpc_config.cidr,
      balancer_detection_seconds: member.role === "control-plane" ? (limits.balancerDetectionSeconds ?? null) : null,
      encoding: limits.userDataEncoding,
      user_data_limit: limits.userDataBytes,
    }),
  };
}

export const controlPlaneBoot = (place: Place, member: ControlPlane): VendorResource =>
  boot(place, member, {
    roster: rosterOf(place.blueprint.controlPlanes),
    late: {
      address: member.address,
      etcd_disk: place.outputs.diskDevice(member.disk),
      ...(member.spec.api_server?.encryption || member.spec.api_server?.service_account ? { keyring: ref(pkiName, "keyring") } : {}),
      members: controlPlaneAddresses(place.blueprint),
    },
    max_surge: null,
    max_unavailable: null,
    repair_after_minutes: null,
  });

/** The same replacement order as its machine. Otherwise Terraform would propagate create_before_destroy to dependencies. */
const inOrderOf = ({ successorFirst }: Member): Lifecycle => ({ createBeforeDestroy: successorFirst });

/** Returns a function, so that the roster is built once for the group. */
export function workerBootIn(place: Place, group: NodeGroup): (member: Member) => VendorResource {
  const rollout: RolloutArgs = {
    roster: rosterOf(group.workers),
    late: { members: {} },
    max_surge: group.maxSurge,
    max_unavailable: group.maxUnavailable,
    repair_after_minutes: group.repairAfterMinutes,
  };
  return (member) => ({ ...boot(place, member, rollout), lifecycle: inOrderOf(member) });
}

export const bootOutputs = (member: Member): BootOutputs => {
  const from = bootName(member);
  return {
    instanceType: ref(from, "instance_type"),
    image: ref(from, "image"),
    rootDiskGib: ref(from, "root_disk_gib"),
    userData: ref(from, "user_data"),
  };
};

/** Kinds of blocks on the network path between the host that runs Terraform and the API. */
export const apiPathKinds: readonly BlockKind[] = ["network", "subnet", "firewall", "address", "balancer"];

/** Labels change in place, but a machine keeps its instance type until it is replaced. */
const nodeLabels = ({ integration }: Blueprint, member: Member): Args =>
  integration !== null && member.labels[instanceTypeLabel] === member.spec.shape.instance_type
    ? { ...member.labels, [instanceTypeLabel]: ref(bootName(member), "instance_type") }
    : member.labels;

function node(place: Place, member: Member, address: Arg): VendorResource {
  const { blueprint, outputs } = place;
  return {
    type: "honest_node",
    name: nodeName(member),
    args: {
      cluster: blueprint.cluster,
      name: member.name,
      role: member.role,
      pool: member.pool,
      vm_id: outputs.machineId(member.machine),
      release: ref(bootName(member), "release"),
      boot_stage: ref(bootName(member), "boot_stage"),
      ...(member.spec.restore ? { etcd_number: ref(bootName(member), "etcd_number") } : {}),
      address,
      members: controlPlaneNames(blueprint, member),
      labels: nodeLabels(blueprint, member),
      taints: member.taints,
      token_seed: ref(pkiName, "token_seed"),
      access: access(place),
      drain_timeout_sec: member.drainTimeoutSec,
    },
  };
}

/** Depends on the whole network path to the API, which its destroy still needs. */
export const controlPlaneNode = (place: Place, member: ControlPlane, onApiPath: readonly string[]): VendorResource => {
  const { args, ...rest } = node(place, member, member.address);
  return { ...rest, args: { ...args, version: ref(bootName(member), "version") }, dependsOn: onApiPath };
};

const allBut = (all: number, some: number): number => (hasReference(some) ? computed`max(0, ${all} - ${some})` : Math.max(0, all - some));

export function workerNode(
  place: Place,
  { maxUnavailable, workers }: NodeGroup,
  member: Member,
  besides: readonly string[],
): VendorResource {
  const { args, ...rest } = node(place, member, place.outputs.machineAddress(member.machine));
  const minReady = maxUnavailable === null ? {} : { min_ready: allBut(workers.length, maxUnavailable) };
  return {
    ...rest,
    args: { ...args, ...minReady, ...present({ gpu_resource: member.gpuResource ?? null }) },
    ...(besides.length ? { dependsOn: besides } : {}),
    lifecycle: inOrderOf(member),
  };
}

export function backupArgs({ backup: { target, ...rest } }: Blueprint): Args {
  return present({ ...rest, target: target && { ...target, s3: present({ ...target.s3 }) } });
}

export function barrier(place: Place, everything: readonly string[], parts: Args): VendorResource {
  const { blueprint, limits, outputs } = place;
  const workers = blueprint.groups.flatMap((group) => group.workers);
  const spread = blueprint.groups.filter(({ spreadOver }) => spreadOver.length > 1);
  const kubeRouter = chosenVersions(place.spec).kube_router;
  return {
    type: "honest_barrier",
    name: barrierName,
    args: {
      cluster: blueprint.cluster,
      version: blueprint.version,
      uid: ref(pkiName, "uid"),
      pod_ipv4_cidr: blueprint.podCidr,
      service_ipv4_cidr: blueprint.serviceCidr,
      cni: blueprint.cni,
      ...(kubeRouter === undefined ? {} : { kube_router_version: kubeRouter }),
      boot_stages: blueprint.controlPlanes.map((member) => ref(bootName(member), "boot_stage")),
      endpoint_name: blueprint.endpoint.name,
      endpoint_port: blueprint.endpoint.port,
      members: controlPlaneAddresses(blueprint),
      workers: Object.fromEntries(
        workers.map((member) => [
          member.name,
          {
            vm_id: outputs.machineId(member.machine),
            release: ref(bootName(member), "release"),
            address: outputs.machineAddress(member.machine),
            version: member.spec.version,
          },
        ]),
      ),
      ...(spread.length > 0 ? { worker_zones: Object.fromEntries(spread.map(({ name, spreadOver }) => [name, spreadOver])) } : {}),
      token_seed: ref(pkiName, "token_seed"),
      ...(blueprint.certificates.rotation === null ? {} : { rotation: ref(pkiName, "rotation_set") }),
      ...(blueprint.restoreNumber !== 0 ? { restore_number: blueprint.restoreNumber } : {}),
      certificate_lifetime: blueprint.certificates.lifetime,
      certificate_renew_before: blueprint.certificates.renewBefore,
      backup: backupArgs(blueprint),
      self_heal: blueprint.selfHeal,
      ...present({ release_channel: place.spec.upgrade_policy.release_channel }),
      ...(blueprint.adminGroups.length > 0 ? { admin_groups: [...blueprint.adminGroups] } : {}),
      ...(limits.podTraffic === "tunnelled" ? { pod_traffic: "tunnelled" } : {}),
      ...(hasReference(limits.podTraffic)
        ? { pod_traffic: computed`(${limits.podTraffic} == "routed" ? null : ${limits.podTraffic})` }
        : {}),
      ...parts,
      access: access(place),
      deletion_protection: blueprint.protected,
      on_destroy_volumes: blueprint.onDestroyVolumes,
    },
    dependsOn: everything,
    lifecycle: { preventDestroy: blueprint.protected },
  };
}
