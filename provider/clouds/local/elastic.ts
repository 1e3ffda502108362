// Finds and deletes the elastic machines of a local cluster: the machine containers that have a pool label.
import type { CloudMachine, CloudResult, MachineCloud } from "../shared/machines.js";
import type { Core } from "./core.js";
import { dropTemplates } from "./elastic-templates.js";
import { EngineError } from "./error.js";
import { filterOf, idLabel, instanceTypeLabel, type Labels, nameLabel, poolLabel, revisionLabel, zoneLabel } from "./labels.js";
import { deleteMachine } from "./machine-delete.js";

interface Row {
  readonly State: string;
  /** Seconds since the epoch. */
  readonly Created: number;
  readonly Labels: Labels;
  readonly NetworkSettings: {
    readonly Networks: Readonly<Record<string, { readonly IPAMConfig: { readonly IPv4Address?: string } | null }>>;
  } | null;
}

/** A dead container needs another delete, so it does not count as being deleted. */
const states: Readonly<Record<string, CloudMachine["state"]>> = {
  created: "creating",
  running: "running",
  restarting: "running",
  removing: "deleting",
};

export async function listElasticMachines(core: Core, cluster: string): Promise<readonly CloudMachine[]> {
  const rows = await core.json<readonly Row[]>("/containers/json", { query: { all: true, filters: filterOf(cluster, "machine") } });
  return rows
    .filter(({ Labels }) => Labels[poolLabel] !== undefined)
    .map(({ State, Created, Labels, NetworkSettings }) => ({
      id: Labels[idLabel] ?? "",
      name: Labels[nameLabel] ?? "",
      pool: Labels[poolLabel] ?? "",
      revision: Labels[revisionLabel] ?? "",
      zone: Labels[zoneLabel] ?? "",
      instanceType: Labels[instanceTypeLabel] ?? "",
      state: states[State] ?? "stopped",
      address: Object.values(NetworkSettings?.Networks ?? {})[0]?.IPAMConfig?.IPv4Address ?? null,
      createdAt: Created * 1000,
    }));
}

async function asResult<T>(work: Promise<T>): Promise<CloudResult<T>> {
  try {
    return { ok: true, value: await work };
  } catch (cause) {
    if (!(cause instanceof EngineError)) throw cause;
    // Docker answers with an error while another process is removing the same container.
    return { ok: false, failure: { kind: cause.kind === "answer" ? "unavailable" : "rejected", message: cause.message } };
  }
}

export const engineMachines = (core: Core, cluster: string): Pick<MachineCloud, "list" | "delete"> => ({
  list: (signal) => asResult(listElasticMachines(core.withSignal(signal), cluster)),
  delete: ({ id }, signal) => asResult(deleteMachine(core.withSignal(signal), cluster, id)),
});

/** For the end of a cluster: what a pool that is in no state has left. */
export async function sweepElasticMachines(core: Core, cluster: string): Promise<void> {
  await dropTemplates(core, cluster);
  for (const { id } of await listElasticMachines(core, cluster)) await deleteMachine(core, cluster, id);
}
