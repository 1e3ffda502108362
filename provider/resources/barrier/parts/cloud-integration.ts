// The part that holds the attribute cloud_integration. The parts that install a cloud's controllers read it.

import { isUnknown, known } from "../../../terraform/framework/value.js";
import { accessFrom } from "../../shared/access.js";
import { integrationAttribute, integrationOf } from "../integration.js";
import { integrationDiagnostics, integrationProblems } from "../integration-checks.js";
import { systemPart } from "./part.js";

export const cloudIntegration = systemPart({
  name: "cloud-integration",
  stage: "after-nodes",
  attributes: { cloud_integration: integrationAttribute },
  validate: integrationProblems,
  async plan({ prior, proposed }, context) {
    if (prior?.complete !== true || isUnknown(proposed.cloud_integration)) return {};
    const change = {
      cluster: known(prior.cluster) ?? "",
      access: accessFrom(prior),
      before: integrationOf(prior),
      after: integrationOf(proposed),
    };
    return { diagnostics: await integrationDiagnostics(change, context) };
  },
  objects: () => [],
});
