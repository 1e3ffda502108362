// The manager as a system part. It runs the local cloud's controllers.

import { managerName } from "../../../clients/kube/manager.js";
import { awaitManager } from "../../../cluster/components/await-manager.js";
import { localFeatures } from "../../../cluster/components/local-cloud.js";
import { managerObjects } from "../../../cluster/components/manager.js";
import { decodeValue } from "../../../terraform/framework/decode.js";
import { programText } from "../../shared/programs.js";
import { clusterAttributes } from "../cluster-attributes.js";
import { integrationOf } from "../integration.js";
import { systemPart } from "./part.js";

export const manager = systemPart({
  name: "manager",
  stage: "after-nodes",
  attributes: {},
  reads: ["members", "cloud_integration"],
  isOn(barrier) {
    const integration = integrationOf(barrier);
    return integration?.cloud === "local" && (integration.loadBalancers || integration.volumes !== null);
  },
  objects: async (input) =>
    managerObjects({
      name: managerName,
      core: input.core,
      program: await programText("manager", input.context),
      controlPlaneNodes: Object.keys(decodeValue(clusterAttributes.members, input.barrier.members)).length,
      features: localFeatures(integrationOf(input.barrier), input.core),
    }),
  awaitReady: (client, options) => awaitManager(client, managerName, options),
});
