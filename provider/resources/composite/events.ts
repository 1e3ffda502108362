// Records the steps of an apply as Kubernetes Events, which explain node changes after the apply's log is gone. Events never fail an
// apply: transient failures are retried and others are logged.
import type { Member } from "../../../constructs/blueprint/blueprint.js";
import { type Clock, systemClock } from "../../base/clock.js";
import type { KubeClient } from "../../clients/kube/client.js";
import { type ClusterEvent, recordEvent } from "../../clients/kube/event.js";
import { describeFailure } from "../../clients/kube/outcome.js";
import { isTransient } from "../../clients/kube/poll.js";
import type { StepResult } from "../../composite/apply.js";
import type { InventoryWriter } from "../../composite/instance.js";
import { barrierType, bootType, nodeType } from "../../composite/resource-types.js";
import { describeReasons, type WaitReason } from "../../composite/wait-reason.js";
import type { Context } from "../../terraform/framework/resource.js";
import { known } from "../../terraform/framework/value.js";
import type { NodeValues } from "../node/schema.js";
import type { AccessValue } from "../shared/access.js";
import { accessFrom, isWholeAccess } from "../shared/access.js";
import { clusterClient } from "../shared/session.js";

const machineEnd = "/machine";
type EventText = readonly [reason: string, message: string];

function describeStep({ change: { name, type, action }, kind }: StepResult, who: string): EventText | null {
  if (type === nodeType) {
    if (kind === "destroy") return ["Drained", `${who} was drained and has left the cluster`];
    return action === "update"
      ? ["Changed", `labels, taints or addresses of ${who} were changed in place`]
      : ["Joined", `${who} joined the cluster`];
  }
  if (type === barrierType && kind === "apply")
    return action === "update" ? null : ["HandedOver", "the cluster and all its nodes are ready"];
  if (!name.endsWith(machineEnd)) return null;
  if (kind === "destroy") return ["MachineRemoved", `the machine of ${who} was deleted`];
  if (action === "replace") return ["MachineReplaced", `the machine of ${who} was replaced`];
  return action === "update"
    ? ["MachineChanged", `the machine of ${who} was changed in place`]
    : ["MachineMade", `the machine of ${who} was created`];
}

/** The Event for a step; null for a successful step that concerns no node. */
export function eventOf(step: StepResult, members: readonly Member[], writer: InventoryWriter, at: number): ClusterEvent | null {
  const { change, kind, diagnostics } = step;
  const member = members.find(({ machine, id }) => machine === change.name || `${id}/node` === change.name);
  const object = kind === "destroy" ? change.prior : writer.current(change.name);
  const nodeName = change.type === nodeType ? known((object?.attributes as NodeValues | undefined)?.node_name) : null;
  const who = nodeName ?? member?.name ?? change.name.slice(0, change.name.lastIndexOf("/"));
  // A worker's Node name is known only once its machine has an ID.
  const node = nodeName ?? (member?.role === "control-plane" ? member.name : null);
  const failed = diagnostics.find(({ severity }) => severity === "error");
  if (failed) {
    // Only the summary: the detail of a provider's error may not be meant for everyone who can read Events.
    const message = `${change.action} of ${change.name} failed: ${failed.summary}`;
    return { node, type: "Warning", reason: "StepFailed", message, at };
  }
  const description = describeStep(step, who);
  return description && { node, type: "Normal", reason: description[0], message: description[1], at };
}

/** One Event per waiting machine: on the Node for a control plane node, on the cluster for a worker. */
export function waitingEvents(
  pending: readonly string[],
  reasons: readonly WaitReason[],
  members: readonly Member[],
  at: number,
): readonly ClusterEvent[] {
  return pending.map((line) => {
    const member = members.find(({ id }) => line.startsWith(`${id}: `));
    const node = member?.role === "control-plane" ? member.name : null;
    return { node, type: "Warning", reason: "ReleaseWaits", message: `${line}. ${describeReasons(reasons)}`.trim(), at };
  });
}

export interface EventWriter {
  add(event: ClusterEvent | null): void;
  /** Retries the remaining Events once, for a few seconds at most. */
  end(): Promise<void>;
}

const limits = { callMs: 3_000, endMs: 5_000, most: 200 } as const;

export function eventWriter(client: () => KubeClient | null, log: (message: string) => void, clock: Clock = systemClock): EventWriter {
  const waiting: ClusterEvent[] = [];
  let running: Promise<void> | undefined;
  async function write(): Promise<void> {
    for (let next = waiting[0]; next !== undefined; next = waiting[0]) {
      const to = client();
      if (to === null) return;
      const written = await recordEvent(to, next, { timeoutMs: limits.callMs });
      // The API is down, as during bootstrap or an outage. Retry with the next Event.
      if (!written.ok && isTransient(written.failure)) return;
      if (!written.ok) log(`the event ${next.reason} was not written: ${describeFailure(written.failure)}`);
      waiting.shift();
    }
  }
  const start = (): Promise<void> => {
    running ??= write()
      .catch((cause: unknown) => log(`events were not written: ${String(cause)}`))
      .finally(() => {
        running = undefined;
      });
    return running;
  };
  return {
    add(event) {
      if (event === null) return;
      waiting.push(event);
      if (waiting.length > limits.most) waiting.shift();
      void start();
    },
    async end() {
      await running;
      const finished = new AbortController();
      if (waiting.length > 0) await Promise.race([start(), clock.sleep(limits.endMs, finished.signal)]);
      finished.abort();
      if (waiting.length > 0) log(`${waiting.length} events were not written: the Kubernetes API is unreachable`);
    },
  };
}

/** A client for the cluster's API; null until an object has the endpoint and credentials. */
export function apiOf(writer: InventoryWriter, context: Context): KubeClient | null {
  for (const name of writer.names()) {
    const held = writer.current(name);
    const access = held && [bootType, nodeType].includes(held.type) ? (held.attributes.access as AccessValue) : null;
    if (isWholeAccess(access)) return clusterClient(context, accessFrom({ access }));
  }
  return null;
}
