// Applies and removes system parts. Each has its own inventory, so that turning one off deletes exactly its objects.
import { applySet } from "../../clients/kube/apply-set.js";
import type { KubeClient } from "../../clients/kube/client.js";
import { placeObjects } from "../../clients/kube/discovery.js";
import { dataOf } from "../../clients/kube/kinds.js";
import { configMap, type KubeObject, systemNamespace } from "../../clients/kube/object.js";
import { failed, type Outcome, ok } from "../../clients/kube/outcome.js";
import { done, poll } from "../../clients/kube/poll.js";
import { type OperationOptions, waitOptions } from "../lifecycle/membership/operation.js";

export interface PartHooks {
  /** Lower case with dashes. It names the inventory in the cluster, so it never changes. */
  readonly name: string;
  /** "before-nodes": nodes need the part to become Ready. "after-nodes": the scheduler can spread its replicas over all nodes. */
  readonly stage: "before-nodes" | "after-nodes";
  /** Runs before the objects are applied, to create what they need but do not own. */
  readonly beforeApply?: (client: KubeClient, objects: readonly KubeObject[], options: OperationOptions) => Promise<Outcome<unknown>>;
  /** Runs after the cluster is marked as ready. A text becomes a warning that the part is not ready; a failure fails the apply. */
  readonly awaitReady?: (client: KubeClient, options: OperationOptions) => Promise<Outcome<string | null>>;
  /** Runs while a part that was turned off is still installed, to release what it manages. A failure keeps the part. */
  readonly beforeRemoval?: (client: KubeClient, options: OperationOptions) => Promise<Outcome<unknown>>;
}

export interface PartChart {
  readonly fingerprint: string;
  readonly namespace: string;
  /** @throws UserError */
  readonly render: () => Promise<readonly KubeObject[]>;
}

export interface PartToInstall extends PartHooks {
  /** null if the part is off. */
  readonly objects: readonly KubeObject[] | PartChart | null;
}

export const hasPods = ({ objects }: PartToInstall): boolean =>
  objects !== null && ("render" in objects || objects.some(({ kind }) => kind === "Deployment" || kind === "DaemonSet"));

export interface PartNotReady {
  readonly part: string;
  readonly why: string;
}

export const partInventory = (name: string): string => `honest-paas-part-${name}`;

export interface PartOptions extends OperationOptions {
  /** Applies a chart even if the cluster has its fingerprint, which restores deleted objects. @default false */
  readonly reinstall?: boolean;
}

export async function applyParts(
  client: KubeClient,
  parts: readonly PartToInstall[],
  stage: PartHooks["stage"],
  options: PartOptions,
): Promise<Outcome<void>> {
  for (const { name, objects, beforeApply } of parts.filter((part) => part.stage === stage)) {
    if (objects === null) continue;
    const prepared =
      beforeApply && !("render" in objects) ? await retry(`preparing ${name}`, options, () => beforeApply(client, objects, options)) : null;
    if (prepared?.ok === false) return prepared;
    const applied = await ("render" in objects ? applyChart(client, name, objects, options) : applyObjects(client, name, objects, options));
    if (!applied.ok) return applied;
  }
  return ok(undefined);
}

function applyObjects(
  client: KubeClient,
  name: string,
  objects: readonly KubeObject[],
  options: OperationOptions,
): Promise<Outcome<unknown>> {
  const { signal, clock } = options;
  options.log(`applying ${objects.length} objects of ${name}`);
  return retry(`applying ${name}`, options, () => applySet(client, { inventory: partInventory(name), objects, clock }, { signal }));
}

const fingerprintKey = (name: string) => configMap(`${partInventory(name)}-chart`);

/** The cluster records the fingerprint while the chart is completely applied. An apply that leaves it as it is needs no Helm. */
async function applyChart(client: KubeClient, name: string, chart: PartChart, options: PartOptions): Promise<Outcome<unknown>> {
  const { signal } = options;
  const step = <T>(work: () => Promise<Outcome<T>>) => retry(`applying ${name}`, options, work);
  const key = fingerprintKey(name);
  const recorded = await step(() => client.get(key, { signal }));
  if (!recorded.ok) return recorded;
  if (!options.reinstall && dataOf(recorded.value).fingerprint === chart.fingerprint) return recorded;
  const rendered = await chart.render();
  const placed = await step(() => placeObjects(client, rendered, chart.namespace, { signal }));
  if (!placed.ok) return placed;
  const cleared = await step(() => client.delete(key, { signal }));
  if (!cleared.ok) return cleared;
  const applied = await applyObjects(client, name, placed.value, options);
  if (!applied.ok) return applied;
  const metadata = { name: key.name, namespace: systemNamespace };
  return step(() => client.apply({ apiVersion: "v1", kind: "ConfigMap", metadata, data: { fingerprint: chart.fingerprint } }, { signal }));
}

/** Asks the cluster what is installed, not the state: an apply may have been interrupted, or a snapshot restored. */
export async function removeParts(client: KubeClient, parts: readonly PartToInstall[], options: OperationOptions): Promise<Outcome<void>> {
  const { signal } = options;
  for (const { name, beforeRemoval } of parts.filter(({ objects }) => objects === null).toReversed()) {
    const inventory = partInventory(name);
    const removed = await retry(`removing ${name}`, options, async (): Promise<Outcome<unknown>> => {
      const installed = await client.get(configMap(inventory), { signal });
      if (!installed.ok || installed.value === undefined) return installed;
      options.log(`removing ${name}`);
      const cleared = await client.delete(fingerprintKey(name), { signal });
      if (!cleared.ok) return cleared;
      const released = (await beforeRemoval?.(client, options)) ?? ok(undefined);
      if (!released.ok) return released;
      const pruned = await applySet(client, { inventory, objects: [] }, { signal });
      return pruned.ok ? client.delete(configMap(inventory), { signal }) : pruned;
    });
    if (!removed.ok) return removed;
  }
  return ok(undefined);
}

export async function awaitParts(
  client: KubeClient,
  parts: readonly PartToInstall[],
  options: OperationOptions,
): Promise<Outcome<readonly PartNotReady[]>> {
  const notReady: PartNotReady[] = [];
  for (const { name, objects, awaitReady } of parts) {
    if (objects === null || awaitReady === undefined) continue;
    const waited = await awaitReady(client, options);
    if (!waited.ok) return failed(waited.failure);
    if (waited.value !== null) notReady.push({ part: name, why: waited.value });
  }
  return ok(notReady);
}

const retry = <T>(what: string, options: OperationOptions, step: () => Promise<Outcome<T>>): Promise<Outcome<T>> =>
  poll(
    async () => {
      const outcome = await step();
      return outcome.ok ? ok(done(outcome.value)) : outcome;
    },
    waitOptions(options, what),
  );
