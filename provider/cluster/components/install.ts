// Waits for the API, installs the core components, waits for all nodes and marks the cluster as ready. Every step is idempotent, so the
// next run resumes an interrupted one.

import { applySet } from "../../clients/kube/apply-set.js";
import { bootstrapTokenKey, writeAddresses, writeBootstrapToken } from "../../clients/kube/bootstrap-tokens.js";
import type { KubeClient } from "../../clients/kube/client.js";
import { statusAs } from "../../clients/kube/kinds.js";
import { writeMarker } from "../../clients/kube/marker.js";
import type { KubeObject } from "../../clients/kube/object.js";
import { type Outcome, ok, type TimedOut } from "../../clients/kube/outcome.js";
import { done, isTransient, notYet, poll } from "../../clients/kube/poll.js";
import { workerToken } from "../lifecycle/boot/token.js";
import { applyLabels } from "../lifecycle/membership/labels.js";
import { waitOptions } from "../lifecycle/membership/operation.js";
import { describeMissing, type ExpectedNode, type NodeReadiness, nodeReadiness } from "../lifecycle/membership/readiness.js";
import { awaitDaemonSets } from "./await-daemon-sets.js";
import { awaitRotation } from "./await-rotation.js";
import { coreInventory } from "./build.js";
import { applyParts, awaitParts, hasPods, type PartNotReady, removeParts } from "./install-parts.js";
import type { DesiredCluster, ExpectedWorker, InstallOptions } from "./install-types.js";

export interface Installed {
  readonly clusterUid: string;
  /** Why cluster DNS is not ready yet; null if it is. */
  readonly dns: string | null;
  /** Ready nodes whose agent has not reported. */
  readonly notReporting: readonly string[];
  readonly partsNotReady: readonly PartNotReady[];
}
/** A timeout. `missing` lists the machines that did not become Ready, if that was the cause. */
export interface NodesMissing extends TimedOut {
  readonly missing?: readonly NodeReadiness[];
}

export async function installCore(
  client: KubeClient,
  input: DesiredCluster,
  objects: readonly KubeObject[],
  options: InstallOptions,
): Promise<Outcome<Installed>> {
  const { signal, log, parts = [] } = options;
  const fast = { everyMs: 500, ...options };
  const retry = <T>(what: string, step: () => Promise<Outcome<T>>) =>
    poll(
      async () => {
        const outcome = await step();
        return outcome.ok ? ok(done(outcome.value)) : outcome;
      },
      waitOptions(fast, what),
    );

  const { hostedMembers = [] } = input;
  const hosted = hostedMembers.length > 0;
  const controlPlanes = hosted
    ? `members: ${hostedMembers.join(", ")}`
    : `control plane nodes: ${Object.keys(input.members).sort().join(", ")}`;
  const uid = await retry(`waiting for the Kubernetes API of ${input.cluster} (${controlPlanes})`, async () => {
    const ready = await client.raw("/readyz", { signal, timeoutMs: 5_000 });
    return ready.ok ? readUid(client, signal) : ready;
  });
  if (!uid.ok) return uid;
  log(`the API of ${input.cluster} is reachable; applying ${objects.length} objects of the core components`);

  const addresses = await retry("writing the nodes' addresses", () => writeAddresses(client, addressesOf(input), { signal }));
  if (!addresses.ok) return addresses;
  // Apply Deployments after all nodes are Ready. Otherwise every replica would be scheduled on the first node.
  let serving: Outcome<readonly string[]> | undefined;
  const before = async (object: KubeObject): Promise<Outcome<unknown>> => {
    if (object.kind !== "Deployment" || serving?.ok) return ok(undefined);
    const early = await applyParts(client, parts, "before-nodes", fast);
    if (!early.ok) return early;
    serving = await awaitNodes(client, input, fast);
    return serving.ok ? awaitDaemonSets(client, objects, object, fast) : serving;
  };
  const applied = await retry("applying the core components", () =>
    applySet(client, { inventory: coreInventory, objects, before }, { signal }),
  );
  if (!applied.ok) return applied;
  const notReporting = serving ?? ok([]);
  if (!notReporting.ok) return notReporting;

  for (const pending of options.pendingNodes.values()) {
    const labelled = await retry(`labelling ${pending.nodeName}`, () => applyLabels(client, { ...pending, uncordon: false }, { signal }));
    if (!labelled.ok) return labelled;
  }
  const late = await applyParts(client, parts, "after-nodes", fast);
  if (!late.ok) return late;
  const removed = await removeParts(client, parts, fast);
  if (!removed.ok) return removed;
  const marked = await retry("marking the cluster as ready", () =>
    writeMarker(client, { complete: true, tornDown: false, uid: input.uid, cni: input.cni, ...(hosted ? { hosted } : {}) }, { signal }),
  );
  if (!marked.ok) return marked;
  const trusted = await awaitRotation(client, input, options, options.rotates === false ? notReporting.value : []);
  if (!trusted.ok) return trusted;
  const nodes = hosted ? await retry("listing the nodes", () => client.list("v1", "Node", { signal, metadataOnly: true })) : null;
  if (nodes?.ok === false) return nodes;
  // A hosted cluster may have no node yet, or ever. Nothing that needs a pod can then become ready.
  const runsPods = nodes === null || nodes.value.length > 0;
  const names = input.cni === "none" || !runsPods ? ok(null) : await awaitDns(client, fast);
  if (!names.ok) return names;
  const waited = await awaitParts(client, runsPods ? parts : parts.filter((part) => !hasPods(part)), fast);
  return waited.ok
    ? ok({ clusterUid: uid.value, notReporting: notReporting.value, dns: names.value, partsNotReady: waited.value })
    : waited;
}

/** Returns why cluster DNS is not ready, or null. This is no failure: the cluster exists, and the fix may have to be deployed to it. */
async function awaitDns(client: KubeClient, options: InstallOptions): Promise<Outcome<string | null>> {
  const { signal } = options;
  const waited = await poll(
    async () => {
      const found = await client.get({ apiVersion: "apps/v1", kind: "Deployment", namespace: "kube-system", name: "coredns" }, { signal });
      if (!found.ok) return found;
      const { availableReplicas = 0 } = statusAs("Deployment", found.value);
      return ok(availableReplicas > 0 ? done(null) : notYet("no replica of CoreDNS is Ready"));
    },
    waitOptions(options, "waiting for the cluster's DNS", 120_000),
  );
  return !waited.ok && waited.failure.kind === "timeout" ? ok(waited.failure.message) : waited;
}

/** Issues tokens for absent workers and waits until all nodes are Ready. Returns those whose agent has not reported a minute later. */
async function awaitNodes(client: KubeClient, input: DesiredCluster, options: InstallOptions): Promise<Outcome<readonly string[]>> {
  const { clock, signal } = options;
  const expected: readonly ExpectedNode[] = [
    // The Node of a replaced machine has the same name, and stays Ready for a while.
    ...Object.keys(input.members).map((name) => ({ name, machineId: options.pendingNodes.get(name)?.vmId ?? null })),
    ...input.workers.map((worker) => ({ name: worker.nodeName, machineId: worker.vmId })),
  ];
  const issuedAt = new Map<string, number>();
  let missing: readonly NodeReadiness[] = [];
  let allReadyAt = 0;
  const look = async () => {
    const nodes = await client.list("v1", "Node", { signal });
    if (!nodes.ok) return nodes;
    const seen = nodeReadiness(expected, nodes.value, { registeredIsEnough: input.cni === "none", now: client.now() });
    missing = seen.filter((m) => m.state !== "ready");
    const absent = new Set(missing.filter((m) => m.state === "absent").map((m) => m.name));
    for (const worker of input.workers.filter((w) => absent.has(w.nodeName))) {
      const token = await issueBootstrapToken(client, input, worker, issuedAt, options);
      if (!token.ok && !isTransient(token.failure)) return token;
    }
    if (missing.length > 0) return ok(notYet(`${missing.length} of ${expected.length} nodes are missing: ${describeMissing(missing)}`));
    const notReporting = seen.filter((m) => !m.reports).map((m) => m.name);
    allReadyAt ||= clock.now();
    if (notReporting.length === 0 || clock.now() - allReadyAt > 60_000) return ok(done(notReporting));
    return ok(notYet(`all nodes are Ready; waiting for the agents on ${notReporting.join(", ")}`));
  };
  const waited = await poll(look, waitOptions(options, "waiting for the nodes"));
  if (waited.ok || waited.failure.kind !== "timeout") return waited;
  const failure: NodesMissing = { ...waited.failure, missing };
  return { ok: false, failure };
}

/** Issues the token once. Issues it again if it was consumed but no Node has appeared a minute after it was issued. */
async function issueBootstrapToken(
  client: KubeClient,
  input: DesiredCluster,
  worker: ExpectedWorker,
  issuedAt: Map<string, number>,
  { clock, signal }: InstallOptions,
): Promise<Outcome<void>> {
  const at = issuedAt.get(worker.nodeName);
  if (at !== undefined && clock.now() - at < 60_000) return ok(undefined);
  const [tokenId = "", tokenSecret = ""] = workerToken(input.tokenSeed, worker.prefix, worker.release).split(".");
  const existing = at === undefined ? ok(undefined) : await client.get(bootstrapTokenKey(tokenId), { signal });
  if (!existing.ok) return existing;
  // The token is unused and less than 30 minutes old.
  if (existing.value && at !== undefined && clock.now() - at < 30 * 60_000) return ok(undefined);
  const { nodeName, vmId: machineId } = worker;
  const written = await writeBootstrapToken(client, { nodeName, machineId, tokenId, tokenSecret }, { signal });
  if (!written.ok) return written;
  issuedAt.set(nodeName, clock.now());
  return ok(undefined);
}

const addressesOf = (input: DesiredCluster): Readonly<Record<string, readonly string[]>> =>
  Object.fromEntries([
    ...Object.entries(input.members).map(([name, address]) => [name, [address]] as const),
    ...input.workers.flatMap((worker) => (worker.address === null ? [] : [[worker.nodeName, [worker.address]] as const])),
  ]);

async function readUid(client: KubeClient, signal: AbortSignal): Promise<Outcome<string>> {
  const found = await client.get({ apiVersion: "v1", kind: "Namespace", name: "kube-system" }, { signal });
  if (!found.ok) return found;
  const uid = found.value?.metadata.uid;
  return uid ? ok(uid) : { ok: false, failure: { kind: "unreachable", message: "the namespace kube-system does not exist yet" } };
}
