// Objects name their state in their description, and servers in their metadata. Neutron's tags do not serve: they are set by a second
// request, and Terraform cannot ignore one member of a set. The subnet and the first control plane node's port stand for a cluster.
import { controlPlaneName } from "../../blueprint/names.js";
import type { NameLookup, Ownership } from "../mapping.js";
import { stateId, withStateAt } from "../ownership.js";
import { type Arg, present, ref, text, type VendorResource } from "../resource.js";

/** Nova refuses a slash in a key. */
const stateKey = "honest-paas:state";
const describing = (state: Arg): Arg => text(`${stateKey}=`, state);

const subnet = "openstack_networking_subnet_v2";
const port = "openstack_networking_port_v2";
const described: readonly string[] = [
  "openstack_networking_network_v2",
  subnet,
  port,
  "openstack_networking_router_v2",
  "openstack_networking_secgroup_v2",
  "openstack_networking_floatingip_v2",
  "openstack_blockstorage_volume_v3",
  "openstack_lb_loadbalancer_v2",
];

/** Neutron also lists what other projects share, and to an administrator everything. */
const scope: VendorResource = {
  type: "openstack_identity_auth_scope_v3",
  name: "name-check/scope",
  data: true,
  args: { name: "honest-paas" },
};
const project = ref(scope.name, "project_id");

export const ownership: Ownership = {
  tag(resource) {
    if (resource.type === "openstack_compute_instance_v2") return withStateAt(resource, `metadata["${stateKey}"]`);
    if (!described.includes(resource.type)) return resource;
    // A floating IP has its name there.
    const { description = null } = resource.args;
    return withStateAt(resource, "description", text(...(description === null ? [] : [description, " "]), describing(stateId)));
  },
  lookupInputs: [scope],
  lookups({ spec }, state) {
    const description = state === null ? null : describing(state);
    const ports: NameLookup = {
      name: "ports",
      type: "openstack_networking_port_ids_v2",
      args: present({ name: controlPlaneName(spec.name, "a"), project_id: project, description }),
      ids: "ids",
    };
    const subnets: NameLookup = {
      name: "subnets",
      type: "openstack_networking_subnet_ids_v2",
      args: present({ name: spec.name, tenant_id: project, description }),
      ids: "ids",
    };
    // The user's own subnet may well be named after the cluster.
    return spec.vpc_config.subnet_id === null ? [ports, subnets] : [ports];
  },
  idOf: ({ type, name }) => (type === subnet || type === port ? ref(name, "id") : null),
};
