// Names and labels of elastic machines and their Nodes.
import { randomInt } from "node:crypto";
import { instanceTypeLabel } from "../../../constructs/blueprint/cloud-labels.js";
import { workerNodeName } from "../../../constructs/blueprint/machine-spec.js";
import { gpuResource } from "../../../constructs/spec/gpu.js";
import { elasticSuffixLength } from "../../../constructs/spec/rules/autoscaling.js";
import { inName } from "../../../constructs/spec/rules/names.js";
import { prefix } from "../../clients/kube/object.js";
import { elasticLabel } from "../lifecycle/facts/elastic-nodes.js";
import type { PoolDocument } from "./document.js";

/** On nodes whose GPUs the Cluster Autoscaler knows. It counts such a node as starting until they are allocatable. */
export const acceleratorLabel = `${prefix}accelerator`;

/** "x" and random characters. Terraform's workers have a number in that place. */
export const newMachineName = (cluster: string, group: string, zone: string): string =>
  `${cluster}-${group}-${inName(zone)}-x${Array.from({ length: elasticSuffixLength - 1 }, () => randomInt(36).toString(36)).join("")}`;

/** undefined until the cloud has assigned the machine an ID. */
export const nodeNameOf = ({ name, id }: { readonly name: string; readonly id?: string }): string | undefined =>
  id === undefined ? undefined : workerNodeName(name, id);

/** The labels of an elastic Node, apart from the pool label. */
export function labelsOf({ zones, accelerator }: PoolDocument, zone: string, instanceType: string): Readonly<Record<string, string>> {
  const given = zones[zone]?.labels ?? {};
  return {
    ...given,
    // A fallback type differs from the first. OpenStack allows flavor names that are not label values.
    ...(instanceTypeLabel in given && /^[A-Za-z0-9]([\w.-]{0,61}[A-Za-z0-9])?$/.test(instanceType)
      ? { [instanceTypeLabel]: instanceType }
      : {}),
    ...(accelerator?.resource === gpuResource ? { [acceleratorLabel]: "nvidia" } : {}),
    [elasticLabel]: "true",
  };
}
