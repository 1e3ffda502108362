// ClusterSpec → Blueprint. Pure: the same spec gives the same blueprint, in whatever order its fields were written.
import type { ClusterSpec } from "../spec/gen/spec.js";
import type { Block } from "./block.js";
import type { Blueprint } from "./blueprint.js";
import { buildControlPlanes } from "./control-plane.js";
import { firewall } from "./firewall.js";
import { gatewayOf, hostedControlPlanes } from "./hosted.js";
import { apiPort, endpointName } from "./names.js";
import { balancerId, layoutOf, networkId } from "./network.js";
import { buildNodeGroup } from "./node-group.js";
import { zoneOf } from "./spread.js";

function sourceOf({ restore }: ClusterSpec): Blueprint["restore"] {
  if (restore === null || restore.url === null || restore.not_after === null) return null;
  const { url, passphrase, not_after } = restore;
  return { url, passphrase, not_after };
}

function backupOf({ backup }: ClusterSpec): Blueprint["backup"] {
  const { target } = backup;
  return { ...backup, target: target && { ...target, s3: { ...target.s3, instance_profile: target.s3.instance_profile || null } } };
}

function integrationOf({ cloud_integration: wanted }: ClusterSpec): Blueprint["integration"] {
  if (wanted === null) return null;
  const { enabled, default_class, type } = wanted.volumes;
  return { loadBalancers: wanted.load_balancers, volumes: enabled, defaultClass: default_class, volumeType: type };
}

export function build(spec: ClusterSpec): Blueprint {
  const { name: cluster, vpc_config, kubernetes_network_config: networks, certificates } = spec;
  const layout = layoutOf(spec);
  const control = buildControlPlanes(spec, layout);
  // Certificates include one endpoint address: the one in the first control plane node's zone.
  const { subnet, endpoint: address } = layout.placeIn(zoneOf(spec.control_plane.zones, 0));
  const hosted = hostedControlPlanes(spec);
  const groups = Object.keys(spec.node_groups)
    .sort()
    .map((name) => buildNodeGroup(spec, name, layout));
  const shared: readonly Block[] = [
    ...layout.blocks,
    ...firewall(spec, networkId),
    {
      kind: "balancer",
      id: balancerId,
      name: `${cluster}-api`,
      subnet,
      address,
      places: layout.places,
      port: apiPort,
      backends: Object.fromEntries(control.members.map((member) => [member.name, `${member.address}:${apiPort}`])),
      ...(hosted.length > 0 ? { gateways: hosted.map((one) => gatewayOf(one, spec.control_plane.move !== null)) } : {}),
      publicAddresses: layout.publicAddresses,
    },
  ];
  return {
    cluster,
    version: spec.version,
    podCidr: networks.pod_ipv4_cidr,
    serviceCidr: networks.service_ipv4_cidr,
    cni: networks.cni,
    endpoint: {
      name: endpointName(cluster),
      port: apiPort,
      address,
      url: spec.access.endpoint ?? (vpc_config.endpoint_public_access ? null : `https://${address}:${apiPort}`),
      public: vpc_config.endpoint_public_access,
      serverName: spec.access.server_name,
    },
    securityGroupIds: vpc_config.security_group_ids,
    firewall: vpc_config.firewall,
    tags: spec.tags,
    certificates: {
      caHours: certificates.ca_hours,
      lifetime: certificates.lifetime,
      renewBefore: certificates.renew_before,
      ticketMinutes: certificates.ticket_minutes,
      rotation: certificates.rotation,
    },
    backup: backupOf(spec),
    roll: spec.upgrade_policy.roll,
    window: spec.upgrade_policy.maintenance_window,
    restoreNumber: spec.restore?.number ?? 0,
    restore: sourceOf(spec),
    protected: spec.deletion_protection,
    onDestroyVolumes: spec.on_destroy.volumes,
    adminGroups: spec.access_config.admin_groups,
    selfHeal: spec.control_plane.self_heal,
    integration: integrationOf(spec),
    controlPlanes: control.members,
    hosted,
    groups: groups.map((one) => one.group),
    blocks: [...shared, ...control.blocks, ...groups.flatMap((one) => one.blocks)],
  };
}
