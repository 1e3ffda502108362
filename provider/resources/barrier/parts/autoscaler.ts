// The Cluster Autoscaler and its manager as a system part.
import { defaultAutoscalerVersion } from "../../../../constructs/spec/autoscaler-versions.js";
import { toSeconds } from "../../../../constructs/spec/duration.js";
import { awaitAutoscaler } from "../../../cluster/autoscaling/await-autoscaler.js";
import { type Diagnostic, error } from "../../../terraform/framework/diagnostic.js";
import type { Attribute } from "../../../terraform/framework/schema.js";
import type { ObjectValue } from "../../../terraform/framework/value.js";
import { isObject, text } from "../../shared/decode.js";
import { programText } from "../../shared/programs.js";
import type { SystemPart } from "./part.js";

const expanders = ["least-waste", "most-pods", "priority", "random"];

const attribute: Attribute = {
  optional: true,
  description:
    "Installs the Cluster Autoscaler and the manager that creates the machines of each `honest_machine_pool`. Default: not installed. A change restarts both.",
  nested: {
    mode: "single",
    attributes: {
      expander: { type: "string", optional: true, description: `One of ${expanders.join(", ")}. Default least-waste.` },
      scale_down_unneeded_time: {
        type: "string",
        optional: true,
        description: 'How long a node must be unneeded before it is removed. Default "10m".',
      },
      scale_down_utilization_threshold: {
        type: "number",
        optional: true,
        description: "Fraction of a node's CPU and memory below which it may be unneeded, from 0 to 1. Default 0.5.",
      },
      version: {
        type: "string",
        optional: true,
        description: "Version of the Cluster Autoscaler. Default: the pinned one for the cluster's minor version.",
      },
    },
  },
};

const settingsIn = ({ autoscaler }: ObjectValue): ObjectValue => (isObject(autoscaler) ? autoscaler : {});

function validate(config: ObjectValue): readonly Diagnostic[] {
  const given = settingsIn(config);
  const check = (name: string, allowed: string, isValid: (value: string | number) => boolean): readonly Diagnostic[] => {
    const value = given[name];
    if ((typeof value !== "string" && typeof value !== "number") || isValid(value)) return [];
    return [
      error("invalid-value", `Invalid value for ${name}`, `autoscaler.${name} is ${JSON.stringify(value)}. Allowed: ${allowed}.`, [
        "autoscaler",
        name,
      ]),
    ];
  };
  return [
    ...check("expander", expanders.join(", "), (value) => expanders.includes(String(value))),
    ...check("scale_down_unneeded_time", 'a duration of at least 10s, such as "10m"', (value) => (toSeconds(String(value)) ?? 0) >= 10),
    ...check("scale_down_utilization_threshold", "0 to 1", (value) => Number(value) >= 0 && Number(value) <= 1),
    ...check("version", 'three numbers, such as "1.36.1"', (value) => /^\d+\.\d+\.\d+$/.test(String(value))),
  ];
}

export const autoscaler: SystemPart = {
  name: "autoscaler",
  stage: "after-nodes",
  attributes: { autoscaler: attribute },
  validate,
  async objects({ barrier, core, context }) {
    const given = settingsIn(barrier);
    const settings = {
      version: text(given.version) ?? defaultAutoscalerVersion(core.version),
      expander: text(given.expander) ?? "least-waste",
      unneededSeconds: toSeconds(text(given.scale_down_unneeded_time) ?? "") ?? 600,
      utilizationThreshold: Number(given.scale_down_utilization_threshold ?? 0.5),
    };
    const { autoscalerObjects } = await import("../../../cluster/autoscaling/autoscaler.js");
    return autoscalerObjects(settings, core, await programText("manager", context));
  },
  awaitReady: awaitAutoscaler,
};
