// The container images that a local cluster's machines get from the Docker host.

import { imageReference } from "../../spec/component-images.js";
import type { ClusterSpec } from "../../spec/gen/spec.js";
import { catalogueImages } from "../catalogue.js";
import type { VendorResource } from "../resource.js";
import { honest } from "../typed.js";
import { managerImages } from "./api.js";

const name = "shared/images";

/** The user's images and those of the features that the spec turns on, by component name or reference. */
const wantedImages = (spec: ClusterSpec): readonly string[] => [
  ...(spec.iaas.local?.images ?? []),
  ...managerImages(spec),
  ...(spec.control_plane.hosted === null ? [] : ["konnectivity-agent"]),
  ...catalogueImages(spec),
];

/** No resource without images, so that such a cluster has the same resources as ever. */
export function imageResources(spec: ClusterSpec): readonly VendorResource[] {
  const images = [...new Map(wantedImages(spec).map((image) => [imageReference(image), image])).values()];
  // The network's create refuses a cluster of another state, whose machines and stored images this would otherwise change.
  const after = spec.vpc_config.network_id === null ? { dependsOn: ["network"] } : {};
  return images.length === 0 ? [] : [honest("honest_local_images", name, { cluster: spec.name, images }, after)];
}

/** For a machine: its pods must not start pulling while an image is still being built. */
export const afterImages = (spec: ClusterSpec): Pick<VendorResource, "dependsOn"> =>
  wantedImages(spec).length > 0 ? { dependsOn: [name] } : {};
