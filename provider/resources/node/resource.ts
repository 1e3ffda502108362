// honest_node: joins one machine to a cluster, and removes it safely before the machine is deleted.

import { controlPlaneLabels, reservedLabel } from "../../../constructs/spec/rules/reserved-labels.js";
import { parseTaint } from "../../cluster/lifecycle/membership/labels.js";
import { type Diagnostic, error, warning } from "../../terraform/framework/diagnostic.js";
import type { Resource } from "../../terraform/framework/resource.js";
import type { ObjectValue } from "../../terraform/framework/value.js";
import { accessFrom, isWholeAccess } from "../shared/access.js";
import { badTimeouts, text, textMap, texts } from "../shared/decode.js";
import { isMachineGone } from "../shared/gone.js";
import { badTimeout } from "../shared/messages.js";
import { clusterRunState } from "../shared/session.js";
import { createNode, updateNode } from "./create.js";
import { deleteNode } from "./delete.js";
import { planNode } from "./plan.js";
import { readNode } from "./read.js";
import { nodeSchema } from "./schema.js";
import { zoneChangeRefusal } from "./zone.js";

/** Not errors as in the spec, because earlier releases accepted these labels here. */
const roleLabelWarnings = ({ labels }: ObjectValue): readonly Diagnostic[] =>
  controlPlaneLabels
    .filter((key) => Object.hasOwn(textMap(labels), key))
    .map((key) =>
      warning(
        "control-plane-label",
        "Worker has a control plane label",
        `labels contains "${key}", which ${reservedLabel(key)?.message}. Remove it.`,
        ["labels", { key }],
      ),
    );

export const honestNode: Resource = {
  name: "honest_node",
  schema: nodeSchema,

  async validate({ config }) {
    const role = text(config.role);
    return [
      ...(role === null || role === "control-plane" || role === "worker"
        ? []
        : [error("invalid-role", "Invalid node role", `role is ${JSON.stringify(role)}. Allowed: control-plane, worker.`, ["role"])]),
      ...texts(config.taints)
        .filter((taint) => parseTaint(taint) === undefined)
        .map((taint) =>
          error(
            "invalid-taint",
            "Invalid taint",
            `taints contains ${JSON.stringify(taint)}. Use key=value:Effect, where Effect is NoSchedule, PreferNoSchedule or NoExecute.`,
            ["taints"],
          ),
        ),
      ...(role === "worker" ? roleLabelWarnings(config) : []),
      ...badTimeouts(config).map(({ verb, got }) => badTimeout(verb, got)),
    ];
  },

  async plan(request, context) {
    const refused = zoneChangeRefusal(request);
    if (refused.length > 0) return { planned: request.prior, diagnostics: refused };
    const { prior, proposed, private: seen } = request;
    // A replacement is planned a second time, without a prior state.
    if (prior === null && proposed !== null && seen.complete !== true && isWholeAccess(proposed.access))
      clusterRunState(context, accessFrom(proposed)).expectDeferredJoin();
    return planNode(request, isMachineGone(context, text(request.prior?.vm_id) ?? ""));
  },
  create: createNode,
  update: updateNode,
  read: readNode,
  delete: deleteNode,
  importRefused: "Apply the configuration instead: honest_node finds the existing Node and adopts it unchanged.",
};
