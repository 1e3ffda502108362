import { certNames } from "../blueprint/machine.js";
import { adoptionOf, kubeadmServerName } from "../spec/adoption.js";
import type { Arguments } from "./gen/arguments.js";
import type { AccessArgs } from "./honest-resources.js";
import { access, fromPki, fromSlot, type Place } from "./honest-resources.js";
import type { VendorResource } from "./resource.js";
import { honest } from "./typed.js";

export const adoptionName = "adoption";

/** The old endpoint answers throughout the move; the new one only once a member serves. */
export const oldAccess = (place: Place): AccessArgs => ({
  ...access(place),
  endpoint: adoptionOf(place.spec)?.endpoint ?? null,
  server_name: kubeadmServerName,
});

/** `onApiPath`: the resources between this host and the new endpoint, through which its delete drains the old nodes. */
export function adoptionResources(place: Place, onApiPath: readonly string[]): readonly VendorResource[] {
  const { spec, blueprint } = place;
  const [hosted] = blueprint.hosted;
  if (adoptionOf(spec) === null || hosted === undefined) return [];
  const args: Arguments["honest_adoption"] = {
    cluster: blueprint.cluster,
    uid: fromPki("uid"),
    sa_pub: fromPki("sa_pub"),
    version: blueprint.version,
    pod_ipv4_cidr: blueprint.podCidr,
    service_ipv4_cidr: blueprint.serviceCidr,
    cert_names: certNames(spec),
    endpoint_name: blueprint.endpoint.name,
    endpoint_address: blueprint.endpoint.address,
    endpoint_port: blueprint.endpoint.port,
    namespace: fromSlot(hosted, "namespace"),
    konnectivity_port: fromSlot(hosted, "konnectivity_port"),
    old_access: oldAccess(place),
    access: access(place),
  };
  return [honest("honest_adoption", adoptionName, args, { dependsOn: onApiPath })];
}
