// Attributes of honest_hosted_control_plane.

import { isIPv4 } from "node:net";
import { duration, kubernetesVersion, trimmed } from "../../../constructs/spec/spellings.js";
import { parsePki } from "../../cluster/lifecycle/boot/document.js";
import { decoder } from "../../terraform/framework/decode.js";
import type { Attribute, Attributes, Schema } from "../../terraform/framework/schema.js";
import type { Values } from "../../terraform/framework/typed.js";
import { backupAttribute } from "../barrier/backup.js";
import { certificateAttributes } from "../barrier/certificates.js";
import { oidc } from "../barrier/parts/access.js";
import { auditTarget } from "../barrier/parts/audit.js";
import { apiServerAttribute } from "../boot/api-server-schema.js";
import { restoreSource, restoreSpec } from "../boot/restore-schema.js";
import { bootAttributes } from "../boot/schema.js";
import { accessAttribute } from "../shared/access.js";
import { dnsLabel, hostedSizes, ipv4Cidr, matching, ports } from "../shared/formats.js";
import { timeoutsAttribute } from "../shared/timeouts.js";
import { windowAttribute } from "../shared/window.js";

const roll = "A change restarts the members one at a time.";
const fixed = "It cannot be changed.";
const text = (description: string) => ({ type: "string", required: true, description }) as const;
const rolling = <const D extends Attribute>(attribute: D): D => ({
  ...attribute,
  change: "roll",
  description: `${attribute.description} ${roll}`,
});

const hostOrAddress = matching(/^(\*\.)?[\w.:-]{1,253}$/, "a host name or an IP address");

/** An attribute of honest_boot or honest_barrier, described for pods. */
function forMembers(attribute: Attribute): Attribute {
  const reworded = attribute.description
    .replace("Control plane only. ", "")
    .replace("A change replaces the machine.", roll)
    .replace("`honest_barrier.oidc`", "`oidc`")
    .replace(/`(?:late|spec)\.([\w.]+)`(?: in their `honest_boot`)?/g, "`$1`")
    .replace(/the machine's trust store/, "the image's trust store")
    .replace(/control plane node/g, "member");
  if (!attribute.nested) return { ...attribute, description: reworded };
  return { ...attribute, description: reworded, nested: { ...attribute.nested, attributes: allForMembers(attribute.nested.attributes) } };
}

const allForMembers = <A extends Attributes>(attributes: A): A =>
  Object.fromEntries(Object.entries(attributes).map(([name, one]) => [name, forMembers(one)])) as A;

const shared = allForMembers({
  api_server: apiServerAttribute,
  restore: restoreSpec,
  restore_source: restoreSource,
  backup: backupAttribute,
  ...oidc.attributes,
  ...auditTarget.attributes,
  window: windowAttribute,
});

const attributes = {
  cluster: { ...text(`Name of the cluster. ${fixed}`), format: dnsLabel },
  shard: { ...text(`Name of the shard. ${fixed}`), format: dnsLabel },
  namespace: { ...text(`The \`namespace\` attribute of \`honest_hosted_slot\`. ${fixed}`), format: dnsLabel },
  port_set: {
    type: "number",
    default: 0,
    choices: [0, 1],
    description: `The \`port_set\` attribute of \`honest_hosted_slot\`. Default: 0. ${fixed}`,
  },
  management: { ...accessAttribute, description: "How to reach the management cluster. A change takes effect in place." },
  replicas: {
    type: "number",
    default: 3,
    choices: [1, 3, 5],
    description: "Number of members: 1, 3 or 5. Default: 3. Members join and leave one at a time.",
  },
  zones: {
    type: { list: "string" },
    optional: true,
    description:
      "Preferred zones of the management cluster, assigned to the members in turn. A member stays in the zone of its volume. Default: spread over all zones.",
  },
  size: rolling({
    type: "string",
    default: "small",
    choices: hostedSizes,
    description: 'CPU and memory of a member: "small" (the default), "medium" or "large".',
  }),
  storage_class: {
    type: "string",
    optional: true,
    description: "StorageClass of the etcd volumes. Default: the management cluster's default. A change applies to new members.",
  },
  volume_gib: {
    type: "number",
    default: 10,
    range: { min: 1, max: 16_384 },
    description: "Size of each etcd volume in GiB. Default: 10. An increase expands the volumes; a decrease is refused.",
  },
  node_selector: rolling({
    type: { map: "string" },
    optional: true,
    description: "Labels of the nodes that may run members. Default: any node.",
  }),
  priority_class: rolling({ type: "string", optional: true, description: "PriorityClass of the members. Default: none." }),
  version: rolling({
    ...text('Kubernetes version, such as "1.36.3". An etcd snapshot is taken before an upgrade.'),
    spelling: kubernetesVersion,
  }),
  endpoint_name: rolling({ ...text("Host name under which every node reaches the API endpoint."), format: hostOrAddress }),
  endpoint_port: { type: "number", default: 6443, range: ports, description: "Port of the API endpoint. Default: 6443. Updated in place." },
  endpoint_addresses: rolling({
    type: { list: "string" },
    required: true,
    spelling: trimmed,
    format: { allowed: "an IPv4 address", accepts: isIPv4 },
    description: "IPv4 addresses at which nodes and pods reach the API endpoint.",
  }),
  cert_names: rolling({
    type: { list: "string" },
    optional: true,
    format: hostOrAddress,
    description: "Additional host names and IP addresses for the API server's certificate. Default: none.",
  }),
  pod_ipv4_cidr: { ...text(`CIDR block for pod addresses. ${fixed}`), spelling: trimmed, format: ipv4Cidr },
  service_ipv4_cidr: { ...text(`CIDR block for Service addresses. ${fixed}`), spelling: trimmed, format: ipv4Cidr },
  component_flags: rolling({
    type: { map: "string" },
    optional: true,
    description:
      'Extra flags, keyed by component and flag name, such as "kube-apiserver.event-ttl" = "2h". Flags that name paths, URLs or listeners are refused. Default: none.',
  }),
  balancer_detection_seconds: rolling({
    type: "number",
    optional: true,
    fallback: 0,
    range: bootAttributes.balancer_detection_seconds.range,
    description: "Seconds that a stopping API server keeps serving, less 2; it serves for at least 5. Default: 0.",
  }),
  pki: rolling({
    ...text("The `bundle` attribute of `honest_pki`."),
    sensitive: true,
    format: { allowed: "the bundle attribute of a honest_pki", accepts: (bundle: string) => Boolean(parsePki(bundle)) },
  }),
  keyring: rolling({ type: "string", optional: true, sensitive: true, description: "The `keyring` attribute of `honest_pki`." }),
  rotation: rolling({ type: "string", optional: true, sensitive: true, description: "The `rotation_set` attribute of `honest_pki`." }),
  born: {
    type: "bool",
    optional: true,
    description: "The `born` attribute of `honest_pki`. Once it is true, members with empty volumes cannot bootstrap a cluster.",
  },
  ...certificateAttributes,
  certificate_lifetime: rolling({
    type: "string",
    default: "8760h",
    spelling: duration,
    description: 'Validity period of the certificates of members and kubelets, such as "90m"; at least 3m. Default: 8760h.',
  }),
  self_heal: {
    type: "bool",
    default: true,
    description: "Whether the members repair an etcd that is out of space. If false, they only report it. Default: true. Updated in place.",
  },
  ...shared,
  move: {
    type: "string",
    optional: true,
    choices: ["joins", "leaves"],
    description:
      'During a migration, "joins" on its target and "leaves" on its source. The members then bootstrap no cluster and are not restarted, and an apply does not wait for them. Default: none. Updated in place.',
  },
  timeouts: timeoutsAttribute({ create: "20m", update: "40m", delete: "10m" }),
  id: { type: "string", computed: true, description: "The namespace." },
  revision: {
    type: "string",
    computed: true,
    description: "Digest of the pod template and keys that all members run. Empty while any member is missing or runs another.",
  },
  running_version: { type: "string", computed: true, description: "The oldest Kubernetes version among the members." },
  pending: { type: "string", computed: true, description: "The revision that waits for the maintenance window, or null." },
  pending_count: { type: "number", computed: true, description: "How many members wait for it. For use in pipelines." },
} as const satisfies Attributes;

export type Hosted = Values<typeof attributes>;
export const decodeHosted = decoder(attributes);

export const controlPlaneSchema: Schema<typeof attributes> = {
  version: 0,
  description:
    "A cluster's control plane as pods in a management cluster. Each member is a StatefulSet of one replica with etcd, the API server, the controller manager and the scheduler, and has its own volume. Destroy deletes the volumes.",
  attributes,
};
