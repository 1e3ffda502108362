// honest_node: joins one machine to a cluster, and removes it safely before the machine is deleted.

import { controlPlaneLabels, reservedLabel } from "../../../constructs/spec/rules/reserved-labels.js";
import { defineResource } from "../../terraform/framework/define.js";
import { type Diagnostic, warning } from "../../terraform/framework/diagnostic.js";
import type { Resource } from "../../terraform/framework/resource.js";
import { known } from "../../terraform/framework/value.js";
import { accessFrom, isWholeAccess } from "../shared/access.js";
import { isMachineGone } from "../shared/gone.js";
import { clusterRunState } from "../shared/session.js";
import { createNode, updateNode } from "./create.js";
import { deleteNode } from "./delete.js";
import { planNode } from "./plan.js";
import { readNode } from "./read.js";
import type { NodeValues } from "./schema.js";
import { decodeNode, nodeSchema } from "./schema.js";
import { zoneChangeRefusal } from "./zone.js";

/** Not errors as in the spec, because earlier releases accepted these labels here. */
const roleLabelWarnings = (config: NodeValues): readonly Diagnostic[] =>
  controlPlaneLabels
    .filter((key) => Object.hasOwn(decodeNode(config).labels, key))
    .map((key) =>
      warning(
        "control-plane-label",
        "Worker has a control plane label",
        `labels contains "${key}", which ${reservedLabel(key)?.message}. Remove it.`,
        ["labels", { key }],
      ),
    );

export const honestNode: Resource = defineResource({
  name: "honest_node",
  schema: nodeSchema,

  validate: async ({ config }) => (config.role === "worker" ? roleLabelWarnings(config) : []),

  async plan(request, context) {
    const refused = zoneChangeRefusal(request);
    if (refused.length > 0) return { planned: request.prior, diagnostics: refused };
    const { prior, proposed, private: seen } = request;
    // A replacement is planned a second time, without a prior state.
    if (prior === null && proposed !== null && seen.complete !== true && isWholeAccess(proposed.access))
      clusterRunState(context, accessFrom(proposed)).expectDeferredJoin();
    return planNode(request, isMachineGone(context, known(request.prior?.vm_id) ?? ""));
  },
  create: createNode,
  update: updateNode,
  read: readNode,
  delete: deleteNode,
  importRefused: "Apply the configuration instead: honest_node finds the existing Node and adopts it unchanged.",
});
