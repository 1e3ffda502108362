// Removes an elastic machine: drains its Node, deletes the machine, and deletes the Node and the record once the cloud no longer lists it.

import type { KubeObject } from "../../clients/kube/object.js";
import type { MachineRecord } from "../../cluster/autoscaling/ledger.js";
import { nodeNameOf } from "../../cluster/autoscaling/names.js";
import { deleteNode, markDraining } from "../../cluster/autoscaling/nodes.js";
import { isUnschedulable } from "../../cluster/lifecycle/facts/node-status.js";
import { cordon, drain } from "../../cluster/lifecycle/membership/drain.js";
import { checkRelease, releaseLimitMs } from "../../cluster/lifecycle/membership/release.js";
import { revokeToken } from "./join.js";
import { must, type Step, StepFailed, save } from "./step.js";
import { cloudMachineOf, isGone, nodeOf } from "./world.js";

type Drainer = Pick<Step, "client" | "clock" | "signal">;

/** Evicts what it can without waiting. Returns the pods that remain, each with the reason. */
async function evictOnce({ client, clock, signal }: Drainer, node: string): Promise<readonly string[]> {
  return must(await drain(client, { node, deadline: clock.now(), clock, signal, log: () => undefined })).left;
}

export async function remove(step: Step, machine: MachineRecord): Promise<void> {
  const { client, cloud, world, log, signal } = step;
  const { name, leaving } = machine;
  const nodeName = nodeNameOf(machine);
  if (isGone(world, machine)) {
    await revokeToken(step, machine);
    if (nodeName !== undefined) must(await deleteNode(client, nodeName, signal));
    await save(step, name, () => undefined);
    return log(`removed ${name} (${leaving?.reason})`);
  }
  const found = cloudMachineOf(world, machine);
  if (found === undefined || found.state === "deleting") return;
  // A machine that is still starting must not join after this look at the Nodes.
  await revokeToken(step, machine);
  const node = nodeOf(world, machine);
  if (node !== undefined) {
    must(await markDraining(client, node, signal));
    const [obstacle] = found.state === "running" ? await evictOnce(step, node.metadata.name) : [];
    const drainedAt = obstacle === undefined ? (leaving?.drainedAt ?? client.now()) : undefined;
    await save(step, name, (one) => (one.leaving ? { ...one, leaving: { ...one.leaving, obstacle, drainedAt } } : one));
    if (drainedAt === undefined) return;
    const mayWait = found.state === "running" && client.now() - drainedAt < releaseLimitMs;
    if (mayWait && must(await checkRelease(client, node.metadata.name, signal)) !== null) return;
  }
  const deleted = await cloud.delete(found, signal);
  if (!deleted.ok) throw new StepFailed(`cannot delete ${name} (${found.id}): ${deleted.failure.message}`, deleted.failure.retryAfterMs);
}

/** For a spot worker that Terraform manages. The next apply replaces its machine. */
export async function drainInterrupted(drainer: Drainer, node: KubeObject): Promise<void> {
  const { name } = node.metadata;
  if (!isUnschedulable(node)) must(await cordon(drainer.client, name, true, drainer.signal));
  await evictOnce(drainer, name);
}
