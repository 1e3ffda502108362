// The honest_* resources, which are the same on every cloud: honest_pki, honest_boot, honest_node and honest_barrier.

import { encryptionStage } from "../blueprint/api-server-spec.js";
import type { BlockKind } from "../blueprint/block.js";
import type { Blueprint, ControlPlane, Member, NodeGroup } from "../blueprint/blueprint.js";
import { instanceTypeLabel } from "../blueprint/cloud-labels.js";
import { type HostedControlPlane, slotId } from "../blueprint/hosted.js";
import { issuerUrlOf } from "../blueprint/issuer-flags.js";
import { compactRoster } from "../blueprint/roster.js";
import { adoptionOf } from "../spec/adoption.js";
import type { ClusterSpec, NodeGroupSpec } from "../spec/gen/spec.js";
import { computed, hasReference } from "../spec/reference.js";
import { chosenVersions } from "../spec/rules/components.js";
import type { Arguments, Computed } from "./gen/arguments.js";
import type { BootOutputs, Context, Limits, Outputs } from "./mapping.js";
import type { In, Ref } from "./resource.js";
import { type Arg, type Lifecycle, ref, text, type VendorResource } from "./resource.js";
import type { Nested } from "./typed.js";
import { asText, given, honest, outputsOf } from "./typed.js";

export const pkiName = "pki";
export const barrierName = "barrier";
export const bootName = (member: Member): string => `${member.id}/boot`;
export const nodeName = (member: Member): string => `${member.id}/node`;

export const fromPki = outputsOf("honest_pki", pkiName);
export const fromBoot = (member: Member, attribute: Computed["honest_boot"]): Ref => ref(bootName(member), attribute);
export const fromSlot = (hosted: HostedControlPlane, attribute: Computed["honest_hosted_slot"]): Ref => ref(slotId(hosted), attribute);

type BootArgs = Arguments["honest_boot"];
type NodeArgs = Arguments["honest_node"];
export type BarrierArgs = Arguments["honest_barrier"];
export type AccessArgs = Nested<NodeArgs["access"]>;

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
export const access = ({ blueprint: { endpoint }, url }: Place): AccessArgs =>
  given({
    endpoint: asText(url),
    server_name: endpoint.serverName,
    ca_bundle: fromPki("ca_bundle"),
    client_ca_cert: fromPki("client_ca_cert"),
    client_ca_key: fromPki("client_ca_key"),
  });

export const pki = ({ spec, blueprint: { cluster, endpoint, certificates, protected: kept }, url }: Place): VendorResource =>
  honest(
    "honest_pki",
    pkiName,
    {
      cluster,
      endpoint: asText(url),
      server_name: endpoint.serverName,
      ca_hours: certificates.caHours,
      leaf_lifetime: certificates.lifetime,
      ticket_minutes: certificates.ticketMinutes,
      import_folder: adoptionOf(spec)?.pki_folder ?? null,
      issuer_url: issuerUrlOf(spec),
      rotation: certificates.rotation && { ...certificates.rotation },
      encryption: encryptionStage(spec),
      service_account_rotation: spec.certificates.service_account_rotation && { ...spec.certificates.service_account_rotation },
    },
    { lifecycle: { preventDestroy: kept } },
  );

const rosterOf = (members: readonly Member[]): BootArgs["roster"] => compactRoster(members.map((member) => member.name));
/** A worker waits for the versions of these. During a move, a control plane machine still has the other machines as its peers. */
function controlPlaneNames({ controlPlanes, hosted }: Blueprint, { role }: Member): readonly string[] {
  const target = role === "worker" ? hosted.find(({ isTarget }) => isTarget) : undefined;
  return (target?.members ?? controlPlanes).map(({ name }) => name);
}
const controlPlaneAddresses = (blueprint: Blueprint): Readonly<Record<string, string>> =>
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

export function specOfGroup({ spec }: Context, { name }: NodeGroup): NodeGroupSpec {
  const group = spec.node_groups[name];
  if (!group) throw new TypeError(`no group ${name}`);
  return group;
}

/**
 * The arguments that a node group gives to the honest_boot of each worker and to its honest_machine_pool alike. A field that changes no
 * block comes straight from the spec.
 */
export const groupSettings = (group: NodeGroup, spec: NodeGroupSpec) =>
  ({
    max_surge: spec.update_config.max_surge,
    max_unavailable: group.maxUnavailable,
    repair_after_minutes: group.repairAfterMinutes,
  }) satisfies Partial<BootArgs> & Partial<Arguments["honest_machine_pool"]>;

type GroupSettings = ReturnType<typeof groupSettings>;

interface RolloutArgs extends Pick<BootArgs, "roster" | keyof GroupSettings> {
  readonly late: Omit<Nested<BootArgs["late"]>, "endpoint_address" | "pki">;
}

export function machine({ spec: { restore, ...spec } }: Pick<Member, "spec">): BootArgs["spec"] {
  return { ...spec, shape: { ...spec.shape }, ...(restore ? { restore: { ...restore } } : {}) };
}

function boot(place: Place, member: Member, { late, roster, ...settings }: RolloutArgs): VendorResource {
  const { blueprint, limits } = place;
  const { move } = place.spec.control_plane;
  return honest("honest_boot", bootName(member), {
    spec: machine(member),
    late: { endpoint_address: member.endpointAddress, pki: fromPki("bundle"), ...late },
    born: fromPki("born"),
    joins: member.role === "control-plane" && move?.from === "hosted" ? true : null,
    retired: retired(blueprint),
    members: controlPlaneNames(blueprint, member),
    roster,
    // The boot stage adds the control plane taint. With a duplicate, kubelet would fail to register.
    taints: member.role === "worker" ? member.taints : [],
    labels: member.labels,
    roll: blueprint.roll,
    ...settings,
    window: blueprint.window && { ...blueprint.window },
    restore_source: member.role === "control-plane" && blueprint.restore ? { ...blueprint.restore } : null,
    access: access(place),
    network_cidr: place.spec.vpc_config.cidr,
    balancer_detection_seconds: member.role === "control-plane" ? (limits.balancerDetectionSeconds ?? null) : null,
    encoding: limits.userDataEncoding,
    user_data_limit: limits.userDataBytes,
  });
}

export const controlPlaneBoot = (place: Place, member: ControlPlane): VendorResource =>
  boot(place, member, {
    roster: rosterOf(place.blueprint.controlPlanes),
    late: given({
      address: member.address,
      etcd_disk: asText(place.outputs.diskDevice(member.disk)),
      keyring: member.spec.api_server?.encryption || member.spec.api_server?.service_account ? fromPki("keyring") : null,
      members: controlPlaneAddresses(place.blueprint),
    }),
  });

/** The same replacement order as its machine. Otherwise Terraform would propagate create_before_destroy to dependencies. */
const inOrderOf = ({ successorFirst }: Member): Lifecycle => ({ createBeforeDestroy: successorFirst });

/** Returns a function, so that the roster is built once for the group. */
export function workerBootIn(place: Place, group: NodeGroup, spec: NodeGroupSpec): (member: Member) => VendorResource {
  const rollout: RolloutArgs = {
    roster: rosterOf(group.workers),
    late: { members: {} },
    ...groupSettings(group, spec),
  };
  return (member) => ({ ...boot(place, member, rollout), lifecycle: inOrderOf(member) });
}

export const bootOutputs = (member: Member): BootOutputs => ({
  instanceType: fromBoot(member, "instance_type"),
  image: fromBoot(member, "image"),
  rootDiskGib: fromBoot(member, "root_disk_gib"),
  userData: fromBoot(member, "user_data"),
});

/** Kinds of blocks on the network path between the host that runs Terraform and the API. */
export const apiPathKinds: readonly BlockKind[] = ["network", "subnet", "firewall", "address", "balancer"];

/** Labels change in place, but a machine keeps its instance type until it is replaced. */
const nodeLabels = ({ integration }: Blueprint, member: Member): Nested<NodeArgs["labels"]> =>
  integration !== null && member.labels[instanceTypeLabel] === member.spec.shape.instance_type
    ? { ...member.labels, [instanceTypeLabel]: fromBoot(member, "instance_type") }
    : member.labels;

function nodeArgs(place: Place, member: Member, address: Arg): NodeArgs {
  const { blueprint, outputs } = place;
  return {
    cluster: blueprint.cluster,
    name: member.name,
    role: member.role,
    pool: member.pool,
    vm_id: asText(outputs.machineId(member.machine)),
    release: fromBoot(member, "release"),
    boot_stage: fromBoot(member, "boot_stage"),
    etcd_number: member.spec.restore ? fromBoot(member, "etcd_number") : null,
    address: asText(address),
    members: controlPlaneNames(blueprint, member),
    labels: nodeLabels(blueprint, member),
    taints: member.taints,
    token_seed: fromPki("token_seed"),
    access: access(place),
    drain_timeout_sec: member.drainTimeoutSec,
  };
}

/** Depends on the whole network path to the API, which its destroy still needs. */
export const controlPlaneNode = (place: Place, member: ControlPlane, onApiPath: readonly string[]): VendorResource =>
  honest(
    "honest_node",
    nodeName(member),
    { ...nodeArgs(place, member, member.address), version: fromBoot(member, "version") },
    { dependsOn: onApiPath },
  );

const allBut = (all: number, some: number): number => (hasReference(some) ? computed`max(0, ${all} - ${some})` : Math.max(0, all - some));

export function workerNode(
  place: Place,
  { maxUnavailable, workers }: NodeGroup,
  member: Member,
  besides: readonly string[],
): VendorResource {
  const args: NodeArgs = {
    ...nodeArgs(place, member, place.outputs.machineAddress(member.machine)),
    min_ready: maxUnavailable === null ? null : allBut(workers.length, maxUnavailable),
    gpu_resource: member.gpuResource ?? null,
  };
  return honest("honest_node", nodeName(member), args, { ...(besides.length ? { dependsOn: besides } : {}), lifecycle: inOrderOf(member) });
}

export function backupArgs({ backup: { target, ...rest } }: Blueprint): Nested<BarrierArgs["backup"]> {
  return given({ ...rest, target: target && { ...target, s3: given({ ...target.s3 }) } });
}

/** null for the default, so that a cluster on a cloud that routes pod traffic has no such argument. */
function podTraffic({ podTraffic: wanted }: Limits): In<string> {
  if (hasReference(wanted)) return computed`(${wanted} == "routed" ? null : ${wanted})`;
  return wanted === "tunnelled" ? wanted : null;
}

export function barrier(place: Place, everything: readonly string[], parts: Partial<BarrierArgs>): VendorResource {
  const { blueprint, limits, outputs } = place;
  const workers = blueprint.groups.flatMap((group) => group.workers);
  const spread = blueprint.groups.filter(({ spreadOver }) => spreadOver.length > 1);
  const args: BarrierArgs = {
    cluster: blueprint.cluster,
    version: blueprint.version,
    uid: fromPki("uid"),
    pod_ipv4_cidr: blueprint.podCidr,
    service_ipv4_cidr: blueprint.serviceCidr,
    cni: blueprint.cni,
    kube_router_version: chosenVersions(place.spec).kube_router ?? null,
    boot_stages: blueprint.controlPlanes.map((member) => fromBoot(member, "boot_stage")),
    endpoint_name: blueprint.endpoint.name,
    endpoint_port: blueprint.endpoint.port,
    members: controlPlaneAddresses(blueprint),
    workers: Object.fromEntries(
      workers.map((member) => [
        member.name,
        {
          vm_id: asText(outputs.machineId(member.machine)),
          release: fromBoot(member, "release"),
          address: asText(outputs.machineAddress(member.machine)),
          version: member.spec.version,
        } satisfies Nested<Nested<BarrierArgs["workers"]>[string]>,
      ]),
    ),
    worker_zones: spread.length > 0 ? Object.fromEntries(spread.map(({ name, spreadOver }) => [name, spreadOver])) : null,
    token_seed: fromPki("token_seed"),
    rotation: blueprint.certificates.rotation && fromPki("rotation_set"),
    restore_number: blueprint.restoreNumber === 0 ? null : blueprint.restoreNumber,
    certificate_lifetime: blueprint.certificates.lifetime,
    certificate_renew_before: blueprint.certificates.renewBefore,
    backup: backupArgs(blueprint),
    self_heal: blueprint.selfHeal,
    release_channel: place.spec.upgrade_policy.release_channel,
    admin_groups: blueprint.adminGroups.length > 0 ? [...blueprint.adminGroups] : null,
    pod_traffic: podTraffic(limits),
    ...parts,
    access: access(place),
    deletion_protection: blueprint.protected,
    on_destroy_volumes: blueprint.onDestroyVolumes,
  };
  return honest("honest_barrier", barrierName, args, { dependsOn: everything, lifecycle: { preventDestroy: blueprint.protected } });
}
