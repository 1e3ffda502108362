// Which revision a pool's new machines get, and how far its rolling update is. Pure. The manager acts on it; plans and status report it.
import type { KubeObject } from "../../clients/kube/object.js";
import { isControlPlane, kubeletVersion, readiness } from "../lifecycle/facts/node-status.js";
import { list } from "../lifecycle/rollout/name-list.js";
import { controlPlaneNodesOlderThan } from "../lifecycle/rollout/versions.js";
import { formatOpening, windowState } from "../lifecycle/rollout/window.js";
import type { PoolDocument, PoolRevision } from "./document.js";
import { isStaying, type MachineRecord } from "./ledger.js";
import { nodeNameOf } from "./names.js";
import type { StoredPool } from "./store.js";

type Pool = Pick<StoredPool, "document" | "ledger">;

function controlPlaneNodesBehind({ version }: PoolRevision, nodes: readonly KubeObject[]): readonly string[] {
  const members = nodes.filter(isControlPlane).map((node) => [node.metadata.name, { version: kubeletVersion(node) }] as const);
  return controlPlaneNodesOlderThan(
    version,
    members.map(([name]) => name),
    Object.fromEntries(members),
  );
}

/** The revision of new machines. A kubelet must not be newer than any API server; undefined if every known revision would be. */
export const activeRevision = ({ revision, previous }: PoolDocument, nodes: readonly KubeObject[]): PoolRevision | undefined =>
  [revision, previous].find((one) => one !== undefined && controlPlaneNodesBehind(one, nodes).length === 0);

export const isOutdated = ({ revision, zones }: PoolDocument, machine: MachineRecord): boolean =>
  machine.revision !== revision.id || !Object.hasOwn(zones, machine.zone);

export interface UpdateWait {
  readonly cause: "control-plane-older" | "window-closed" | "drain-blocked" | "machine-failed" | "cloud-error" | "manager-down";
  readonly text: string;
}

/** Why no further replacement may start; null if one may. */
export function startWait(document: PoolDocument, nodes: readonly KubeObject[], now: number): UpdateWait | null {
  const older = controlPlaneNodesBehind(document.revision, nodes);
  if (older.length > 0)
    return {
      cause: "control-plane-older",
      text: `the control plane must be upgraded to ${document.revision.version} first (${list(older)})`,
    };
  const { window } = document;
  const { open, opens } = windowState(window, now);
  if (open) return null;
  return {
    cause: "window-closed",
    text: `the maintenance window is closed${window && opens ? `; it opens at ${formatOpening(window, opens)}` : ""}`,
  };
}

/** Drains that have outlasted the pool's drain timeout. The manager keeps trying: it never overrides a PodDisruptionBudget. */
export const blockedDrains = ({ document, ledger }: Pool, now: number): readonly string[] =>
  ledger.machines.flatMap((machine) => {
    const { obstacle, since = now } = machine.leaving ?? {};
    return obstacle !== undefined && now - since > document.drainTimeoutSec * 1000
      ? [`${nodeNameOf(machine)} cannot be drained: ${obstacle}`]
      : [];
  });

export interface Progress {
  /** Machines that the rolling update has yet to finish replacing. */
  readonly outdated: number;
  /** null if the manager is working on them, or there are none. */
  readonly wait: UpdateWait | null;
}

export function progressOf(pool: Pool, nodes: readonly KubeObject[], now: number, managerRuns: boolean): Progress {
  const { document, ledger } = pool;
  const unfinished = (machine: MachineRecord): boolean =>
    machine.failure === undefined && (isOutdated(document, machine) || isJoiningReplacement(machine));
  const names = new Set(ledger.machines.filter(unfinished).map(({ name, replaces }, _, all) => slotOf(name, replaces, all)));
  return { outdated: names.size, wait: names.size === 0 ? null : waitOf(pool, nodes, now, managerRuns) };
}

/** Without surge, the old machine is gone before its replacement is Ready. */
const isJoiningReplacement = ({ updates, readyAt, leaving }: MachineRecord): boolean =>
  updates === true && readyAt === undefined && leaving === undefined;

/** A machine and its replacement count as one. */
const slotOf = (name: string, replaces: string | undefined, all: readonly MachineRecord[]): string =>
  replaces !== undefined && all.some((other) => other.name === replaces) ? replaces : name;

function waitOf(pool: Pool, nodes: readonly KubeObject[], now: number, managerRuns: boolean): UpdateWait | null {
  const { document, ledger } = pool;
  const held = startWait(document, nodes, now);
  if (held !== null) return held;
  if (!managerRuns) return { cause: "manager-down", text: "the autoscaling manager is not running" };
  if (ledger.cloudError !== undefined) return { cause: "cloud-error", text: ledger.cloudError };
  const [blocked] = blockedDrains(pool, now);
  if (blocked !== undefined) return { cause: "drain-blocked", text: blocked };
  const ready = new Set(nodes.filter((node) => readiness(node).ready).map(({ metadata }) => metadata.name));
  const updated = ledger.machines.filter((one) => one.updates && one.readyAt !== undefined && isStaying(one) && !isOutdated(document, one));
  const broken = updated.flatMap((machine) => nodeNameOf(machine) ?? []).find((name) => !ready.has(name));
  if (broken !== undefined) return { cause: "machine-failed", text: `${broken} has the new revision but is not Ready` };
  const { lastFailure } = ledger;
  if (lastFailure?.revision !== document.revision.id) return null;
  return { cause: "machine-failed", text: `a machine of the new revision failed, and the manager keeps retrying: ${lastFailure.message}` };
}
