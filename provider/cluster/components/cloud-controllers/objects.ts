// All objects of cloud_integration on AWS, K2 Cloud, OpenStack and Hetzner Cloud.
import { type ControllerCloud, cloudImages } from "../../../../constructs/spec/cloud-images.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { cloudNamed } from "../../../clouds/index.js";
import { type CloudInput, settingsBelow } from "../../../clouds/shared/controllers.js";
import { loadBalancerObjects } from "./load-balancers.js";
import { volumeObjects } from "./volumes.js";
import { configName, namespaced, secretName } from "./workload.js";

/** `version`: the oldest that an API server runs, because a controller must not be newer. */
export function cloudObjects(input: CloudInput & { readonly cloud: ControllerCloud }, version: string): readonly KubeObject[] {
  const cloud = cloudNamed(input.cloud).controllers?.(input);
  if (!cloud) throw new Error(`${input.cloud} has controller images, but no controllers in provider/clouds/index.ts`);
  const images = { ...cloudImages(input.cloud, version), ...Object.fromEntries(settingsBelow(input, "image")) };
  const secrets = Object.entries(cloud.secrets).map(([key, value]) => [key, Buffer.from(value).toString("base64")]);
  return [
    { apiVersion: "v1", kind: "ConfigMap", metadata: namespaced(configName), data: cloud.files },
    ...(secrets.length > 0
      ? [{ apiVersion: "v1", kind: "Secret", metadata: namespaced(secretName), data: Object.fromEntries(secrets) }]
      : []),
    ...(input.loadBalancers ? loadBalancerObjects(cloud, input.cluster, images.cloud_controller) : []),
    ...(input.volumes ? volumeObjects(cloud, images, input.volumes.defaultClass) : []),
  ];
}
