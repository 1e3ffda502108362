// The manager as a system part. It is installed if one of its features is on.

import { managerName } from "../../../clients/kube/manager.js";
import { awaitManager } from "../../../cluster/components/await-manager.js";
import { localFeatures } from "../../../cluster/components/local-cloud.js";
import { type ManagerFeature, managerObjects } from "../../../cluster/components/manager.js";
import type { ObjectValue } from "../../../terraform/framework/value.js";
import { textMap } from "../../shared/decode.js";
import { programText } from "../../shared/programs.js";
import { integrationOf } from "./cloud-integration.js";
import type { PartInput, SystemPart } from "./part.js";

interface FeatureSource {
  /** Attributes of honest_barrier. */
  readonly reads: readonly string[];
  /** Values may be unknown. */
  readonly isOn: (barrier: ObjectValue) => boolean;
  readonly features: (input: PartInput) => readonly ManagerFeature[];
}

const sources: readonly FeatureSource[] = [
  {
    reads: ["cloud_integration"],
    isOn(barrier) {
      const integration = integrationOf(barrier);
      return integration?.cloud === "local" && (integration.loadBalancers || integration.volumes !== null);
    },
    features: ({ barrier, core }) => localFeatures(integrationOf(barrier), core),
  },
];

export const manager: SystemPart = {
  name: "manager",
  stage: "after-nodes",
  attributes: {},
  reads: ["members", ...sources.flatMap(({ reads }) => reads)],
  isOn: (barrier) => sources.some((source) => source.isOn(barrier)),
  objects: async (input) =>
    managerObjects({
      name: managerName,
      core: input.core,
      program: await programText("manager", input.context),
      controlPlaneNodes: Object.keys(textMap(input.barrier.members)).length,
      features: sources.flatMap((source) => (source.isOn(input.barrier) ? source.features(input) : [])),
    }),
  awaitReady: (client, options) => awaitManager(client, managerName, options),
};
