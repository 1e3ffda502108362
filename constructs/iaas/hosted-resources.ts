// The honest_* resources of a hosted control plane: a slot and the members, in each shard that it runs in.
import { apiServerSpec } from "../blueprint/api-server-spec.js";
import type { Blueprint } from "../blueprint/blueprint.js";
import { controlPlaneFlags } from "../blueprint/control-plane.js";
import { type HostedControlPlane, slotId } from "../blueprint/hosted.js";
import { certNames } from "../blueprint/machine.js";
import { hasAny } from "../blueprint/machine-spec.js";
import { adoptionName } from "./adoption.js";
import type { Arguments } from "./gen/arguments.js";
import type { AccessArgs, BarrierArgs } from "./honest-resources.js";
import { backupArgs, fromPki, fromSlot, type Place } from "./honest-resources.js";
import { accessArgs } from "./parts/access.js";
import type { VendorResource } from "./resource.js";
import { given, honest } from "./typed.js";

export const hostedControlPlaneName = ({ id }: HostedControlPlane): string => `${id}/control-plane`;

/** The one in the shard of `control_plane.hosted`; undefined if the control plane is dedicated, or becomes so. */
export const hostedTarget = ({ hosted }: Blueprint): HostedControlPlane | undefined => hosted.find(({ isTarget }) => isTarget);

export const managementAccess = ({ shard }: HostedControlPlane): AccessArgs => given({ ...shard.access });

function slot({ spec, blueprint }: Place, hosted: HostedControlPlane): VendorResource {
  const { replicas, move, hosted: settings } = spec.control_plane;
  const source = hosted.isTarget ? blueprint.hosted.find(({ isTarget }) => !isTarget) : undefined;
  const args: Arguments["honest_hosted_slot"] = {
    cluster: blueprint.cluster,
    uid: fromPki("uid"),
    shard: hosted.shard.name,
    access: managementAccess(hosted),
    version: blueprint.version,
    replicas,
    size: settings?.size ?? null,
    account: settings?.account ?? null,
    moving: move !== null,
    other_port_set: source ? fromSlot(source, "port_set") : null,
  };
  return honest("honest_hosted_slot", slotId(hosted), args, { lifecycle: { preventDestroy: blueprint.protected } });
}

/** Workers must not depend on it: their create_before_destroy would spread to it and to the slot. */
function controlPlane({ spec, blueprint, limits }: Place, hosted: HostedControlPlane): VendorResource {
  const wanted = spec.control_plane;
  const apiServer = apiServerSpec(spec);
  const { oidc = null, audit_target = null } = accessArgs(spec);
  const places = blueprint.blocks.flatMap((block) => (block.kind === "balancer" ? block.places : []));
  const args: Arguments["honest_hosted_control_plane"] = {
    cluster: blueprint.cluster,
    shard: hosted.shard.name,
    namespace: fromSlot(hosted, "namespace"),
    port_set: fromSlot(hosted, "port_set"),
    storage_class: fromSlot(hosted, "storage_class"),
    node_selector: fromSlot(hosted, "node_selector"),
    priority_class: fromSlot(hosted, "priority_class"),
    management: managementAccess(hosted),
    replicas: wanted.replicas,
    zones: wanted.zones,
    size: wanted.hosted?.size ?? null,
    volume_gib: wanted.etcd_volume.size_gib,
    version: blueprint.version,
    endpoint_name: blueprint.endpoint.name,
    endpoint_port: blueprint.endpoint.port,
    endpoint_addresses: places.map(({ address }) => address),
    cert_names: certNames(spec),
    pod_ipv4_cidr: blueprint.podCidr,
    service_ipv4_cidr: blueprint.serviceCidr,
    component_flags: controlPlaneFlags(spec),
    api_server: hasAny(apiServer) ? apiServer : null,
    balancer_detection_seconds: limits.balancerDetectionSeconds ?? null,
    pki: fromPki("bundle"),
    keyring: apiServer.encryption || apiServer.service_account ? fromPki("keyring") : null,
    rotation: blueprint.certificates.rotation && fromPki("rotation_set"),
    born: fromPki("born"),
    restore: spec.restore && { number: spec.restore.number, sha256: spec.restore.sha256 },
    restore_source: blueprint.restore && { ...blueprint.restore },
    window: blueprint.window && { ...blueprint.window },
    certificate_lifetime: blueprint.certificates.lifetime,
    certificate_renew_before: blueprint.certificates.renewBefore,
    backup: backupArgs(blueprint),
    self_heal: blueprint.selfHeal,
    oidc,
    audit_target,
    move: wanted.move && (hosted.isTarget ? "joins" : "leaves"),
  };
  return honest("honest_hosted_control_plane", hostedControlPlaneName(hosted), args, {
    // Its checks come first: the ranges of members that exist cannot be corrected.
    ...(wanted.move?.from === "adopted" ? { dependsOn: [adoptionName] } : {}),
    lifecycle: { preventDestroy: blueprint.protected },
  });
}

export const hostedResources = (place: Place): readonly VendorResource[] =>
  place.blueprint.hosted.flatMap((hosted) => [slot(place, hosted), controlPlane(place, hosted)]);

/** For honest_barrier. Empty for a dedicated control plane that is not moving, so that such a cluster plans no change. */
export function hostedBarrierArgs({ spec: { control_plane: wanted }, blueprint }: Place): Partial<BarrierArgs> {
  if (wanted.mode === "dedicated" && wanted.move === null) return {};
  const target = hostedTarget(blueprint);
  const source = blueprint.hosted.find(({ isTarget }) => !isTarget);
  return {
    konnectivity_port: target ? fromSlot(target, "konnectivity_port") : null,
    control_plane: given({
      shard: target?.shard.name ?? null,
      members: target ? target.members.map(({ name }) => name) : null,
      from: wanted.move?.from ?? null,
      from_shard: source?.shard.name ?? null,
    }),
  };
}
