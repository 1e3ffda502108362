// honest_adoption, which exists while control_plane.move.from is "adopted".
import { slotId } from "../blueprint/hosted.js";
import { certNames } from "../blueprint/machine.js";
import { adoptionOf, kubeadmServerName } from "../spec/adoption.js";
import { access, type Place, pkiName } from "./honest-resources.js";
import { type Args, ref, type VendorResource } from "./resource.js";

export const adoptionName = "adoption";

/** The old endpoint answers throughout the migration; the new one only once a member serves. */
export const oldAccess = (place: Place): Args => ({
  ...access(place),
  endpoint: adoptionOf(place.spec)?.endpoint ?? null,
  server_name: kubeadmServerName,
});

/** `onApiPath`: the resources between this host and the new endpoint, through which its delete drains the old nodes. */
export function adoptionResources(place: Place, onApiPath: readonly string[]): readonly VendorResource[] {
  const { spec, blueprint } = place;
  const [hosted] = blueprint.hosted;
  if (adoptionOf(spec) === null || hosted === undefined) return [];
  const args = {
    cluster: blueprint.cluster,
    uid: ref(pkiName, "uid"),
    sa_pub: ref(pkiName, "sa_pub"),
    version: blueprint.version,
    pod_ipv4_cidr: blueprint.podCidr,
    service_ipv4_cidr: blueprint.serviceCidr,
    cert_names: certNames(spec),
    endpoint_name: blueprint.endpoint.name,
    endpoint_address: blueprint.endpoint.address,
    endpoint_port: blueprint.endpoint.port,
    namespace: ref(slotId(hosted), "namespace"),
    konnectivity_port: ref(slotId(hosted), "konnectivity_port"),
    old_access: oldAccess(place),
    access: access(place),
  };
  return [{ type: "honest_adoption", name: adoptionName, args, dependsOn: onApiPath }];
}
