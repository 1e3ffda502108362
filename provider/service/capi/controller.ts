// One pass over all objects of the provider: owners, pausing, finalizers and status around each kind's reconciler.
import type { Clock } from "../../base/clock.js";
import { inParallel } from "../../base/parallel.js";
import { describeKey, type KubeObject, keyOf } from "../../clients/kube/object.js";
import type { Controller } from "../../manager/feature.js";
import { deleteControlPlane, reconcileCluster, reconcileControlPlane } from "./control-plane.js";
import { EksError } from "./eks.js";
import { deletePool, reconcilePool } from "./machine-pool.js";
import {
  apiVersionOf,
  type ControlPlane,
  type CoreCluster,
  type Custom,
  clusterNameLabel,
  coreApi,
  kinds,
  type MachinePool,
  type Pool,
  pluralOf,
} from "./objects.js";
import { condition, hasFinalizer, must, NotSynced, type Pass, type Report, setFinalizer, writeStatus } from "./pass.js";

export interface ControllerOptions extends Omit<Pass, "signal" | "now" | "sent"> {
  readonly clock: Clock;
  /** @default all */
  readonly namespace?: string | undefined;
  /** How often it asks the service, which has no watch. */
  readonly everyMs: number;
}

interface Task {
  readonly object: Custom<unknown>;
  /** undefined until Cluster API has made its Cluster or MachinePool the owner. */
  readonly reconcile: ((report: Report) => Promise<void>) | undefined;
  /** Only for a kind that has something in the service. */
  readonly remove?: () => Promise<void>;
}

async function perform(pass: Pass, { object, reconcile, remove }: Task, cluster: CoreCluster | undefined): Promise<void> {
  const paused = cluster?.spec?.paused === true || object.metadata.annotations?.["cluster.x-k8s.io/paused"] !== undefined;
  const deleting = object.metadata.deletionTimestamp !== undefined;
  if (deleting ? !hasFinalizer(object) : !reconcile) return;
  const report: Report = { status: {}, conditions: [condition("Paused", paused, paused ? "Paused" : "NotPaused")] };
  if (paused) return writeStatus(pass, object, report);
  if (remove && !deleting) await setFinalizer(pass, object, true);
  try {
    await (deleting ? remove?.() : reconcile?.(report));
    if (deleting) return await setFinalizer(pass, object, false);
    report.conditions.push(condition("Synced", true, "Synced"));
  } catch (cause) {
    if (pass.signal.aborted || !(cause instanceof NotSynced || cause instanceof EksError)) throw cause;
    report.conditions.push(condition("Synced", false, cause instanceof EksError ? cause.type : cause.reason, cause.message));
  }
  await writeStatus(pass, object, report);
}

const watched = [
  ...Object.values(kinds).map((kind) => ({ apiVersion: apiVersionOf(kind), kind: kind.kind })),
  ...["Cluster", "MachinePool"].map((kind) => ({ apiVersion: coreApi, kind })),
];

async function reconcileAll(pass: Pass, namespace: string | undefined): Promise<readonly string[]> {
  const call = { signal: pass.signal, ...(namespace ? { namespace } : {}) };
  const lists = watched.map(async ({ apiVersion, kind }) =>
    must(await pass.client.list(apiVersion, kind, call), `list ${pluralOf({ kind })}`),
  );
  const all = (await Promise.all(lists)).flat();
  const ofKind = <T extends KubeObject>(kind: string): readonly T[] => all.filter((one) => one.kind === kind) as T[];
  const beside = <T extends KubeObject>({ metadata }: KubeObject, kind: string, test: (other: T) => boolean): T | undefined =>
    ofKind<T>(kind).find((other) => other.metadata.namespace === metadata.namespace && test(other));
  const ownerOf = <T extends KubeObject>(object: KubeObject, kind: string): T | undefined =>
    beside<T>(object, kind, ({ metadata }) =>
      (object.metadata.ownerReferences ?? []).some((one) => one.kind === kind && one.name === metadata.name),
    );
  // By label, which is still there when the Cluster is gone.
  const clusterName = ({ metadata }: KubeObject): string | undefined => metadata.labels?.[clusterNameLabel];
  const planeOf = (object: KubeObject) =>
    beside<ControlPlane>(object, kinds.controlPlane.kind, (one) => clusterName(one) === clusterName(object));

  const tasks: readonly Task[] = [
    ...ofKind<ControlPlane>(kinds.controlPlane.kind).map((object): Task => {
      const owner = ownerOf(object, "Cluster");
      const reconcile = owner && ((report: Report) => reconcileControlPlane(pass, object, owner.metadata.name, report));
      return { object, reconcile, remove: () => deleteControlPlane(pass, object) };
    }),
    ...ofKind<Custom<unknown>>(kinds.cluster.kind).map(
      (object): Task => ({
        object,
        reconcile: ownerOf(object, "Cluster") && ((report) => reconcileCluster(pass, object, planeOf(object), report)),
      }),
    ),
    ...ofKind<Pool>(kinds.pool.kind).map((object): Task => {
      const owner = ownerOf<MachinePool>(object, "MachinePool");
      const reconcile = owner && ((report: Report) => reconcilePool(pass, object, owner, planeOf(object), report));
      return { object, reconcile, remove: () => deletePool(pass, object, planeOf(object)) };
    }),
  ];
  const problems = await inParallel(tasks, 8, (task) => {
    const cluster = beside<CoreCluster>(task.object, "Cluster", ({ metadata }) => metadata.name === clusterName(task.object));
    return perform(pass, task, cluster).then(
      () => [],
      (cause: Error) => [`${describeKey(keyOf(task.object))}: ${cause.message}`],
    );
  });
  return problems.flat();
}

export function capiController({ clock, namespace, everyMs, ...options }: ControllerOptions): Controller {
  const sent: Pass["sent"] = new Map();
  return {
    name: "cluster-api",
    everyMs,
    watches: watched.map(
      ({ apiVersion, kind }) => `/apis/${apiVersion}${namespace ? `/namespaces/${namespace}` : ""}/${pluralOf({ kind })}`,
    ),
    reconcile: (signal) => reconcileAll({ ...options, sent, signal, now: clock.now() }, namespace),
  };
}
