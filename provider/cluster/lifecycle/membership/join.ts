// Joins a new machine to a running cluster: creates its bootstrap token, waits for that very machine, applies labels and taints, and
// releases the rollout lease. Idempotent.

import { bootstrapTokenKey, revokeBootstrapToken, writeAddresses, writeBootstrapToken } from "../../../clients/kube/bootstrap-tokens.js";
import type { KubeClient } from "../../../clients/kube/client.js";
import { dataOf } from "../../../clients/kube/kinds.js";
import { freeLease } from "../../../clients/kube/lease.js";
import { markerFrom } from "../../../clients/kube/marker.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { type Outcome, ok } from "../../../clients/kube/outcome.js";
import { done, isTransient, notYet, poll } from "../../../clients/kube/poll.js";
import { withdrawRequest } from "../../../clients/kube/requests.js";
import { workerToken } from "../boot/token.js";
import { agentStatus, isLockedOut } from "../facts/node-status.js";
import { type ClusterObjects, factsOf, readClusterObjects } from "../facts/read.js";
import { applyLabels, claimNode } from "./labels.js";
import type { Member } from "./member.js";
import { type OperationOptions, waitOptions } from "./operation.js";
import { nodeReadiness } from "./readiness.js";
import { awaitRotationSync } from "./rotation-sync.js";

export async function join(client: KubeClient, node: Member, gen: string, options: OperationOptions): Promise<Outcome<void>> {
  const { signal } = options;

  const admitted = await poll(
    async () => {
      const addresses = await writeAddresses(client, node.addresses.length ? { [node.nodeName]: node.addresses } : {}, { signal });
      if (!addresses.ok) return addresses;
      // If an interrupted removal has shut the node down, withdrawing the request makes its agent start it again.
      const free = node.role === "control-plane" ? await withdrawRequest(client, node.nodeName, { signal }) : ok(undefined);
      if (!free.ok) return free;
      const claimed = await claimNode(client, node.nodeName, gen, { signal });
      if (!claimed.ok) return claimed;
      const token = await ensureBootstrapToken(client, node, signal);
      return token.ok ? ok(done(undefined)) : token;
    },
    waitOptions(options, `authorizing ${node.nodeName} to join`),
  );
  if (!admitted.ok) return admitted;

  let polls = 0;
  const serving = await poll(
    async () => {
      // The approving agent deletes the token. A machine that loses its certificate afterwards needs a new one.
      if (++polls % 30 === 0) {
        const token = await ensureBootstrapToken(client, node, signal);
        if (!token.ok && !isTransient(token.failure)) return token;
      }
      const snapshot = await readClusterObjects(client, signal);
      if (!snapshot.ok) return snapshot;
      const missing = whatIsMissing(node, snapshot.value);
      return ok(missing === null ? done(undefined) : notYet(missing));
    },
    waitOptions(options, `waiting for machine ${node.vmId} to join as ${node.nodeName}`),
  );
  if (!serving.ok) return serving;
  // A worker that recovered by itself has left its token unused.
  const revoked = node.role === "worker" ? await revokeBootstrapToken(client, tokenOf(node).id, { signal }) : ok(false);
  if (!revoked.ok && !isTransient(revoked.failure)) return revoked;

  const labelled = await poll(
    async () => {
      const { nodeName, pool, labels, taints } = node;
      const applied = await applyLabels(client, { nodeName, pool, labels, taints, gen, uncordon: true }, { signal });
      if (!applied.ok) return applied;
      const freed = await freeLease(client, node.nodeName, { signal });
      return freed.ok ? ok(done(undefined)) : freed;
    },
    waitOptions(options, `labelling ${node.nodeName}`),
  );
  return labelled.ok ? awaitRotationSync(client, node.nodeName, options) : labelled;
}

/**
 * A worker needs a token until its Node exists, or if its kubelet certificate expired while the machine was off. Control plane nodes
 * issue their own certificates.
 */
async function ensureBootstrapToken(client: KubeClient, node: Member, signal: AbortSignal): Promise<Outcome<void>> {
  if (node.role !== "worker") return ok(undefined);
  const present = await client.get({ apiVersion: "v1", kind: "Node", name: node.nodeName }, { signal });
  if (!present.ok) return present;
  if (present.value && !isLockedOut(present.value, client.now())) return ok(undefined);
  const { id: tokenId, secret: tokenSecret } = tokenOf(node);
  const existing = await client.get(bootstrapTokenKey(tokenId), { signal });
  if (!existing.ok) return existing;
  const forUs = existing.value?.metadata.annotations?.["honest-paas.dev/machine-id"] === node.vmId;
  if (forUs && !expiresSoon(existing.value, client.now())) return ok(undefined);
  const written = await writeBootstrapToken(client, { nodeName: node.nodeName, machineId: node.vmId, tokenId, tokenSecret }, { signal });
  return written.ok ? ok(undefined) : written;
}

function tokenOf(node: Member): { readonly id: string; readonly secret: string } {
  const [id = "", secret = ""] = workerToken(node.tokenSeed, node.name, node.release).split(".");
  return { id, secret };
}

function expiresSoon(token: KubeObject | undefined, now: number): boolean {
  const encoded = dataOf(token).expiration ?? "";
  const at = Date.parse(Buffer.from(encoded, "base64").toString());
  return Number.isNaN(at) || at - now < 20 * 60_000;
}

/** Returns why the node is not in service yet, or null if it is. */
function whatIsMissing(node: Member, snapshot: ClusterObjects): string | null {
  const registeredIsEnough = markerFrom(snapshot.marker).cni === "none";
  const [seen] = nodeReadiness([{ name: node.nodeName, machineId: node.vmId }], snapshot.nodes, { registeredIsEnough, now: snapshot.at });
  if (seen && seen.state !== "ready") return `${seen.name} ${seen.reason}`;
  const object = snapshot.nodes.find((n) => n.metadata.name === node.nodeName);
  // The previous machine's Node of the same name stays Ready for 40 s, so only this machine's own report counts.
  if (!object || agentStatus(object)?.machineId !== node.vmId) return `the agent on ${node.nodeName} has not reported yet`;
  if (!seen?.reports) return `the agent on ${node.nodeName} has stopped reporting`;
  if (node.role === "control-plane") {
    const voter = factsOf(snapshot).etcd[node.nodeName] ?? "absent";
    if (voter !== "answers") return `${node.nodeName} is not a voting etcd member yet (${voter})`;
  }
  return null;
}
