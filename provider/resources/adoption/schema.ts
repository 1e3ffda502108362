// Attributes of honest_adoption.

import { kubernetesVersion } from "../../../constructs/spec/spellings.js";
import { decoder } from "../../terraform/framework/decode.js";
import type { Attributes, Schema } from "../../terraform/framework/schema.js";
import type { Values } from "../../terraform/framework/typed.js";
import { accessAttribute } from "../shared/access.js";
import { timeoutsAttribute } from "../shared/timeouts.js";

const atCreate = "Used only when the resource is created.";
const text = (description: string) => ({ type: "string", required: true, description: `${description} ${atCreate}` }) as const;

const attributes = {
  cluster: text("Name of the cluster."),
  uid: text("The `uid` attribute of `honest_pki`."),
  sa_pub: text("The `sa_pub` attribute of `honest_pki`, which must verify the cluster's tokens."),
  version: { ...text('Kubernetes version, such as "1.36.3", which must be the cluster\'s.'), spelling: kubernetesVersion },
  pod_ipv4_cidr: text("CIDR block for pod addresses, which must be the cluster's."),
  service_ipv4_cidr: text("CIDR block for Service addresses, which must be the cluster's."),
  cert_names: {
    type: { list: "string" },
    required: true,
    description: `Names in the new API servers' certificate, which must include those that the old kubelets use. ${atCreate}`,
  },
  endpoint_name: text("Host name under which nodes reach the new API endpoint."),
  endpoint_address: text("IPv4 address at which the old nodes reach the new API endpoint."),
  endpoint_port: { type: "number", default: 6443, description: `Port of the new API endpoint. Default: 6443. ${atCreate}` },
  namespace: text("The `namespace` attribute of `honest_hosted_slot`."),
  konnectivity_port: {
    type: "number",
    required: true,
    description: `The \`konnectivity_port\` attribute of \`honest_hosted_slot\`. ${atCreate}`,
  },
  old_access: { ...accessAttribute, description: "How to reach the cluster at its old endpoint. A change takes effect in place." },
  access: { ...accessAttribute, description: "How to reach the cluster at its new endpoint. A change takes effect in place." },
  timeouts: timeoutsAttribute({ create: "10m", delete: "60m" }),
  control_plane_addresses: {
    type: { map: "string" },
    computed: true,
    description: "The addresses of the old etcd members, by node name, for `honest_move`.",
  },
  nodes: { type: { list: "string" }, computed: true, description: "Names of the old nodes." },
} as const satisfies Attributes;

export type Adoption = Values<typeof attributes>;
export const decodeAdoption = decoder(attributes);

export const adoptionSchema: Schema<typeof attributes> = {
  version: 0,
  description:
    "The old nodes of a kubeadm cluster that is being adopted. Creating it checks the cluster and starts a DaemonSet through which those nodes take part in `honest_move`. Deleting it after the migration drains them and deletes their Nodes; their machines are not touched.",
  attributes,
};
