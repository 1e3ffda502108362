// Answers the Cluster Autoscaler. It sees one node group for each pool and zone, with only the elastic machines, so it never removes a
// worker that Terraform manages. A call that changes a group returns once the change is stored; the reconcile loop carries it out.

import { describeFailure } from "../../clients/kube/outcome.js";
import { isStaying, type Ledger, type MachineRecord, sizeOf } from "../../cluster/autoscaling/ledger.js";
import { acceleratorLabel, nodeNameOf } from "../../cluster/autoscaling/names.js";
import { activeRevision } from "../../cluster/autoscaling/progress.js";
import type { StoredPool } from "../../cluster/autoscaling/store.js";
import { record } from "../../cluster/lifecycle/facts/node-status.js";
import type { Decoded } from "../../terraform/protocol/wire.js";
import { errorClass, instanceState, type methods } from "./messages.js";
import { leave, newRecord } from "./observe.js";
import type { Reconciler, View } from "./reconciler.js";
import { waitsForPredecessor } from "./replace.js";
import { templateNode } from "./template-node.js";

interface Group {
  /** "GROUP/ZONE" */
  readonly id: string;
  readonly pool: StoredPool;
  readonly zone: string;
}

/** A Node, or a machine without one, which the autoscaler names by its instance ID. */
interface NamedNode {
  readonly providerId?: string;
  readonly name?: string;
}

/** Without a replacement that waits for a drain: the drained pods may need another node meanwhile. */
const machinesOf = ({ pool: { document, ledger }, zone }: Omit<Group, "id">): readonly MachineRecord[] =>
  ledger.machines.filter((machine) => machine.zone === zone && !waitsForPredecessor(document, ledger, machine));
const targetOf = (group: Omit<Group, "id">): number => machinesOf(group).filter(isStaying).length;
const roomIn = ({ document, ledger }: StoredPool): number => Math.max(0, document.maxSize - sizeOf(ledger));

/**
 * A zone's part of the room that is left in its pool; the smallest zones get the remainder. The autoscaler adds up the zones' room and
 * asks each for its own, so offering all of it everywhere would put a burst into the first zone. While there is any room, each zone gets
 * at least one, so pods that are tied to a zone can use all of it in successive scale-ups.
 */
function shareOf({ pool, zone }: Group): number {
  const room = roomIn(pool);
  const size = (one: string): number => targetOf({ pool, zone: one });
  const zones = Object.keys(pool.document.zones).sort((a, b) => size(a) - size(b));
  return Math.max(Math.min(room, 1), Math.ceil((room - zones.indexOf(zone)) / zones.length));
}

const describe = (group: Group): Decoded => ({ id: group.id, minSize: 0, maxSize: targetOf(group) + shareOf(group), debug: group.id });

const placeholderOf = ({ name }: MachineRecord): string => `honest-paas://starting/${name}`;
const isNamedBy = (machine: MachineRecord, { name, providerId }: NamedNode): boolean =>
  providerId === placeholderOf(machine) || (name !== undefined && name === nodeNameOf(machine));

function instanceOf(machine: MachineRecord, { nodes }: View): Decoded {
  const { providerID } = record(nodes.get(nodeNameOf(machine) ?? "")?.spec);
  const id = typeof providerID === "string" ? providerID : placeholderOf(machine);
  const { leaving, failure, readyAt } = machine;
  if (leaving) return { id, status: { state: instanceState.deleting } };
  if (!failure) return { id, status: { state: readyAt === undefined ? instanceState.creating : instanceState.running } };
  // The autoscaler deletes a creating instance that has an error, backs off from its group and tries another.
  const kind = failure.kind === "no-capacity" || failure.kind === "quota" ? errorClass.outOfResources : errorClass.other;
  return { id, status: { state: instanceState.creating, error: { code: failure.kind, message: failure.message, errorClass: kind } } };
}

export type Handlers = Readonly<Record<keyof typeof methods, (request: Decoded) => Decoded | Promise<Decoded>>>;

export function autoscalerHandlers(reconciler: Reconciler, now: () => number, log: (message: string) => void): Handlers {
  const view = (): View => {
    if (reconciler.view) return reconciler.view;
    throw new Error("the manager does not hold its Lease, or has not read the cluster lately");
  };
  const groups = (): readonly Group[] => {
    view();
    const open = reconciler.pools.all().filter(({ closed }) => !closed);
    return open.flatMap((pool) => Object.keys(pool.document.zones).map((zone) => ({ id: `${pool.document.group}/${zone}`, pool, zone })));
  };
  const groupOf = ({ id }: Decoded): Group => {
    const found = groups().find((group) => group.id === id);
    if (found) return found;
    throw new Error(`there is no node group ${JSON.stringify(id ?? "")}`);
  };
  const change = async (group: Group, machines: (current: Group) => Ledger["machines"]): Promise<Decoded> => {
    const changed = (pool: StoredPool): Ledger => {
      if (pool.closed) throw new Error(`node group ${group.id} is being deleted`);
      return { ...pool.ledger, machines: machines({ ...group, pool }) };
    };
    const stored = await reconciler.pools.update(group.pool.document.group, changed, view().signal);
    if (!stored.ok) throw new Error(describeFailure(stored.failure));
    if (stored.value === undefined) throw new Error(`node group ${group.id} was deleted`);
    log(`the target size of ${group.id} is ${targetOf({ ...group, pool: stored.value })}`);
    return {};
  };
  const without = ({ pool }: Group, leaving: readonly MachineRecord[]): Ledger["machines"] =>
    pool.ledger.machines.map((machine) =>
      leaving.includes(machine) ? leave(machine, machine.failure ? "failed" : "scale-down", now()) : machine,
    );

  return {
    // After an error here, the autoscaler skips its whole iteration.
    Refresh() {
      view();
      return {};
    },
    Cleanup: () => ({}),
    GPULabel: () => ({ label: acceleratorLabel }),
    GetAvailableGPUTypes: () => ({ types: { nvidia: {} } }),
    NodeGroups: () => ({ groups: groups().map(describe) }),
    NodeGroupForNode(request) {
      const named = (request.node ?? {}) as NamedNode;
      const found = groups().find((group) => machinesOf(group).some((machine) => isNamedBy(machine, named)));
      return found ? { group: describe(found) } : {};
    },
    NodeGroupTargetSize: (request) => ({ size: targetOf(groupOf(request)) }),
    NodeGroupNodes: (request) => ({ instances: machinesOf(groupOf(request)).map((machine) => instanceOf(machine, view())) }),
    NodeGroupTemplateNodeInfo(request) {
      const { id, pool, zone } = groupOf(request);
      const { instanceTypes } = pool.document.revision;
      const types = reconciler.clouds.of(pool.document)?.described(instanceTypes) ?? [];
      if (types.length === 0) throw new Error(`the cloud has not described ${instanceTypes.join(" or ")} for node group ${id}`);
      return { node: templateNode(pool.document, zone, types) };
    },
    NodeGroupIncreaseSize: (request) =>
      change(groupOf(request), ({ id, pool, zone }) => {
        const delta = Number(request.delta ?? 0);
        const { marker, nodes } = view();
        if (delta < 1) throw new Error(`cannot add ${delta} machines to ${id}: the number must be at least 1`);
        if (marker.tornDown) throw new Error("the cluster is being destroyed");
        const revision = activeRevision(pool.document, [...nodes.values()]);
        if (!revision) throw new Error(`the control plane must be upgraded to ${pool.document.revision.version} before ${id} can grow`);
        // Another zone may have taken the room. After an error the autoscaler would avoid this zone for five minutes, whereas it
        // reads the real target size in its next iteration.
        const length = Math.min(delta, roomIn(pool));
        return [...pool.ledger.machines, ...Array.from({ length }, () => newRecord(pool.document, zone, revision.id, now()))];
      }),
    NodeGroupDeleteNodes: (request) =>
      change(groupOf(request), (group) => {
        const named = (request.nodes as readonly NamedNode[]).map((node) => {
          const found = machinesOf(group).find((machine) => isNamedBy(machine, node));
          if (found) return found;
          throw new Error(`${node.name ?? node.providerId} is not an elastic machine of ${group.id}`);
        });
        // A surge machine is not needed for one that goes away.
        const surge = machinesOf(group).filter(
          ({ replaces, readyAt }) => readyAt === undefined && named.some((one) => one.name === replaces && isStaying(one)),
        );
        return without(group, [...named, ...surge]);
      }),
    NodeGroupDecreaseTargetSize: (request) =>
      change(groupOf(request), (group) => {
        const count = -Number(request.delta ?? 0);
        const unjoined = machinesOf(group).filter(
          (one) => isStaying(one) && one.readyAt === undefined && !view().nodes.has(nodeNameOf(one) ?? ""),
        );
        if (count < 1 || count > unjoined.length)
          throw new Error(`cannot decrease the target size of ${group.id} by ${count}: ${unjoined.length} of its machines have no Node`);
        return without(group, unjoined.slice(-count));
      }),
  };
}
