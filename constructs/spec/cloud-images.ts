// The container images of each cloud's load balancer controller and CSI driver. A row never changes once it is released, so that
// upgrading honest-paas restarts no controller; cloud_integration.images overrides any of them.
import { componentImages } from "./component-images.js";

export const controllerClouds = ["aws", "k2", "openstack", "hcloud"] as const;
export type ControllerCloud = (typeof controllerClouds)[number];
export const isControllerCloud = (cloud: unknown): cloud is ControllerCloud => controllerClouds.some((one) => one === cloud);

const sidecars = {
  csi_provisioner: componentImages["csi-provisioner"],
  csi_attacher: "registry.k8s.io/sig-storage/csi-attacher:v4.12.0",
  csi_resizer: "registry.k8s.io/sig-storage/csi-resizer:v2.2.1",
  csi_registrar: "registry.k8s.io/sig-storage/csi-node-driver-registrar:v2.17.0",
};

export type CloudImages = Readonly<Record<"cloud_controller" | "csi_driver" | keyof typeof sidecars, string>>;

/** These projects release once for each Kubernetes minor version, oldest first. Not every Git tag of AWS's controller has an image. */
const releases = [
  { minor: 35, aws: "v1.35.2", openstack: "v1.35.0" },
  { minor: 36, aws: "v1.36.1", openstack: "v1.36.0" },
  { minor: 37, aws: "v1.37.0", openstack: "v1.36.0" },
] as const;

/** `version`: of Kubernetes, such as "1.36.3". A minor version that is not listed gets the nearest that is. */
export function cloudImages(cloud: ControllerCloud, version: string): CloudImages {
  const minor = Number(version.split(".")[1]);
  const release = releases.findLast((row) => row.minor <= minor) ?? releases[0];
  const aws = {
    cloud_controller: `registry.k8s.io/provider-aws/cloud-controller-manager:${release.aws}`,
    csi_driver: "public.ecr.aws/ebs-csi-driver/aws-ebs-csi-driver:v1.63.1",
  };
  const openstack = {
    cloud_controller: `registry.k8s.io/provider-os/openstack-cloud-controller-manager:${release.openstack}`,
    csi_driver: `registry.k8s.io/provider-os/cinder-csi-plugin:${release.openstack}`,
  };
  const hcloud = {
    cloud_controller: "docker.io/hetznercloud/hcloud-cloud-controller-manager:v1.35.0",
    csi_driver: "docker.io/hetznercloud/hcloud-csi-driver:v2.22.1",
  };
  const byCloud = { aws, k2: aws, openstack, hcloud };
  return { ...byCloud[cloud], ...sidecars };
}
