// The Cluster Autoscaler and its manager as a system part.
import { defaultAutoscalerVersion } from "../../../../constructs/spec/autoscaler-versions.js";
import { toSeconds } from "../../../../constructs/spec/duration.js";
import { componentVersion, duration } from "../../../../constructs/spec/spellings.js";
import { awaitAutoscaler } from "../../../cluster/autoscaling/await-autoscaler.js";
import { decodeValue } from "../../../terraform/framework/decode.js";
import type { Attribute } from "../../../terraform/framework/schema.js";
import { matching } from "../../shared/formats.js";
import { programText } from "../../shared/programs.js";
import { systemPart } from "./part.js";

const expanders = ["least-waste", "most-pods", "priority", "random"] as const;

const attribute = {
  optional: true,
  fallback: {},
  description:
    "Installs the Cluster Autoscaler and the manager that creates the machines of each `honest_machine_pool`. Default: not installed. A change restarts both.",
  nested: {
    mode: "single",
    attributes: {
      expander: {
        type: "string",
        optional: true,
        fallback: "least-waste",
        choices: expanders,
        description: `One of ${expanders.join(", ")}. Default least-waste.`,
      },
      scale_down_unneeded_time: {
        type: "string",
        optional: true,
        fallback: "10m",
        spelling: duration,
        format: { allowed: 'a duration of at least 10s, such as "10m"', accepts: (text) => (toSeconds(text) ?? 0) >= 10 },
        description: 'How long a node must be unneeded before it is removed. Default "10m".',
      },
      scale_down_utilization_threshold: {
        type: "number",
        optional: true,
        fallback: 0.5,
        range: { min: 0, max: 1, fractions: true },
        description: "Fraction of a node's CPU and memory below which it may be unneeded, from 0 to 1. Default 0.5.",
      },
      version: {
        type: "string",
        optional: true,
        spelling: componentVersion,
        format: matching(/^\d+\.\d+\.\d+$/, 'three numbers, such as "1.36.1"'),
        description: "Version of the Cluster Autoscaler. Default: the pinned one for the cluster's minor version.",
      },
    },
  },
} as const satisfies Attribute;

export const autoscaler = systemPart({
  name: "autoscaler",
  stage: "after-nodes",
  attributes: { autoscaler: attribute },
  async objects({ barrier, core, context }) {
    const given = decodeValue(attribute, barrier.autoscaler);
    const settings = {
      version: given.version ?? defaultAutoscalerVersion(core.version),
      expander: given.expander,
      unneededSeconds: toSeconds(given.scale_down_unneeded_time) ?? 0,
      utilizationThreshold: given.scale_down_utilization_threshold,
    };
    const { autoscalerObjects } = await import("../../../cluster/autoscaling/autoscaler.js");
    return autoscalerObjects(settings, core, await programText("manager", context));
  },
  awaitReady: awaitAutoscaler,
});
