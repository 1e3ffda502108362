// What a catalogue addon must achieve beyond running pods.
import { gpuResource } from "../../../../constructs/spec/gpu.js";
import type { KubeClient } from "../../../clients/kube/client.js";
import { type Outcome, ok } from "../../../clients/kube/outcome.js";
import { done, notYet, poll } from "../../../clients/kube/poll.js";
import { readiness } from "../../lifecycle/facts/node-status.js";
import { allocatable } from "../../lifecycle/membership/devices.js";
import { type OperationOptions, waitOptions } from "../../lifecycle/membership/operation.js";
import { devicePluginValues, groupSelector } from "./device-plugin.js";
import type { AddonInput } from "./manifest.js";
import { veleroLocation } from "./velero.js";

type Input = Omit<AddonInput, "images">;
/** Resolves to what is still missing, or null. */
type Check = (client: KubeClient, input: Input, signal: AbortSignal) => Promise<Outcome<string | null>>;

const devicesAdvertised: Check = async (client, input, signal) => {
  const { nodeGroup, resourceName = gpuResource } = devicePluginValues(input);
  if (nodeGroup === undefined) return ok(null);
  const labelSelector = Object.entries(groupSelector(nodeGroup))
    .map(([key, value]) => `${key}=${value}`)
    .join(",");
  const nodes = await client.list("v1", "Node", { signal, labelSelector });
  if (!nodes.ok) return nodes;
  const without = nodes.value.filter((node) => readiness(node).ready && allocatable(node, resourceName) === 0);
  return ok(without.length === 0 ? null : `no ${resourceName} is allocatable on ${without.map((node) => node.metadata.name).join(", ")}`);
};

const bucketReachable: Check = async (client, { namespace }, signal) => {
  const found = await client.get(
    { apiVersion: "velero.io/v1", kind: "BackupStorageLocation", namespace, name: veleroLocation },
    { signal },
  );
  if (!found.ok) return found;
  const { phase, message } = (found.value?.status ?? {}) as { phase?: string; message?: string };
  return ok(phase === "Available" ? null : (message ?? "Velero has not checked the bucket yet"));
};

const metricsServed: Check = async (client, _, signal) => {
  const answer = await client.raw("/apis/metrics.k8s.io/v1beta1/nodes", { signal });
  return ok(answer.ok ? null : `the metrics API does not answer: ${answer.failure.message}`);
};

const checks: ReadonlyMap<string, Check> = new Map([
  ["metrics-server", metricsServed],
  ["nvidia-device-plugin", devicesAdvertised],
  ["velero", bucketReachable],
]);

export async function awaitCatalogueAddon(
  name: string,
  client: KubeClient,
  input: Input,
  options: OperationOptions,
): Promise<Outcome<void>> {
  const check = checks.get(name);
  if (!check) return ok(undefined);
  const look = async () => {
    const missing = await check(client, input, options.signal);
    return missing.ok ? ok(missing.value === null ? done(undefined) : notYet(missing.value)) : missing;
  };
  return poll(look, waitOptions(options, `waiting for addon ${input.addonName}`));
}
