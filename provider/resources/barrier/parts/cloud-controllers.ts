// The part that installs the upstream load balancer controller and CSI driver of AWS, K2 Cloud, OpenStack or Hetzner Cloud.
import { isControllerCloud } from "../../../../constructs/spec/cloud-images.js";
import { isObject } from "../../../terraform/framework/value.js";
import { integrationOf } from "../integration.js";
import { systemPart } from "./part.js";

export const cloudControllers = systemPart({
  name: "cloud-controllers",
  stage: "after-nodes",
  attributes: {},
  reads: ["cloud_integration"],
  isOn: ({ cloud_integration: given }) => isObject(given) && isControllerCloud(given.cloud),
  async objects({ barrier, core }) {
    const integration = integrationOf(barrier);
    if (!integration || !isControllerCloud(integration.cloud)) return [];
    const { cloudObjects } = await import("../../../cluster/components/cloud-controllers/objects.js");
    return cloudObjects({ ...integration, cloud: integration.cloud, cluster: core.cluster }, core.version);
  },
  async awaitReady(client, options) {
    const { awaitControllers } = await import("../../../cluster/components/cloud-controllers/readiness.js");
    return awaitControllers(client, options);
  },
});
