// What every client of elastic machines guarantees (provider/clouds/shared/machines.ts), to run against a cloud's API or its fake.

import { randomBytes, randomUUID } from "node:crypto";
import { gzipSync } from "node:zlib";
import { expect, it, vi } from "vitest";
import { systemClock } from "../../../provider/base/clock.js";
import type { KubeClient } from "../../../provider/clients/kube/client.js";
import type { Caller, CloudAccess, CloudMachine, CloudResult, MachineCloud, NewMachine } from "../../../provider/clouds/shared/machines.js";
import { removePool } from "../../../provider/cluster/autoscaling/remove.js";

export interface Rig {
  readonly access: CloudAccess;
  readonly connect: (access: CloudAccess, caller: Caller) => MachineCloud;
  /** All but its name. */
  readonly machine: Omit<NewMachine, "name">;
  /** The number of machines, disks and ports in the account. */
  readonly objects: () => Promise<number>;
  /** How often to ask while a machine starts or ends, in milliseconds. */
  readonly interval: number;
}

export const signal = new AbortController().signal;

/** Incompressible, and as large as the smallest limit of a cloud allows. */
export const userData = gzipSync(randomBytes(16_000)).toString("base64");

export function must<T>(result: CloudResult<T>): T {
  if (!result.ok) throw new Error(`${result.failure.kind}: ${result.failure.message}`);
  return result.value;
}

export const failureOf = <T>(result: CloudResult<T>) => (result.ok ? undefined : result.failure);

export const newName = (): string => `demo-web-x${randomBytes(3).toString("hex")}`;

/** Lists until the machine runs. */
export const running = (cloud: MachineCloud, id: string, interval: number): Promise<CloudMachine> =>
  vi.waitFor(
    async () => {
      const found = must(await cloud.list(signal)).find((machine) => machine.id === id);
      if (found?.state !== "running" || found.address === null) throw new Error(`not running: ${JSON.stringify(found)}`);
      return found;
    },
    { timeout: 180_000, interval },
  );

export async function deleteAll(cloud: MachineCloud, interval: number): Promise<void> {
  for (const machine of must(await cloud.list(signal))) must(await cloud.delete(machine, signal));
  await vi.waitFor(async () => expect(must(await cloud.list(signal))).toEqual([]), { timeout: 180_000, interval });
}

export function machineContract(rigOf: () => Rig): void {
  it("creates a machine once, lists it after a restart, and deletes it with its disks and ports", async () => {
    const { access, connect, machine: wanted, objects, interval } = rigOf();
    const manager = connect(access, "manager");
    const before = await objects();
    expect(must(await manager.list(signal)), "a machine of Terraform is not elastic").toEqual([]);
    const machine = { ...wanted, name: newName() };
    const { name, pool, revision, zone, instanceType } = machine;
    const created = must(await manager.create(machine, signal));
    expect(created).toMatchObject({ name, pool, revision, zone, instanceType });

    const restarted = connect(access, "manager");
    expect(must(await restarted.create(machine, signal)).id).toBe(created.id);
    const listed = await running(restarted, created.id, interval);
    expect(listed).toMatchObject({ name, pool, revision, zone, instanceType, address: expect.stringMatching(/^10\.98\./) });
    expect(Math.abs(listed.createdAt - created.createdAt)).toBeLessThan(600_000);
    expect(must(await restarted.list(signal))).toHaveLength(1);
    expect(await objects()).toBeGreaterThan(before);
    expect(must(await connect({ ...access, clusterUid: randomUUID() }, "provider").list(signal)), "same name, other cluster").toEqual([]);

    await deleteAll(connect(access, "provider"), interval);
    await vi.waitFor(async () => expect(await objects()).toBe(before), { timeout: 180_000, interval });
    must(await manager.delete(listed, signal));
  });

  it("lets the provider delete a pool's machines while the cluster is dead, and no other pool's", async () => {
    const { access, connect, machine, interval } = rigOf();
    const manager = connect(access, "manager");
    const cloud = connect(access, "provider");
    for (const pool of [machine.pool, "other"]) must(await manager.create({ ...machine, pool, name: newName() }, signal));
    const unreachable = async () => ({ ok: false, failure: { kind: "unreachable", message: "connection refused" } });
    const client = new Proxy({} as KubeClient, { get: () => unreachable });
    const waiting = { clock: systemClock, deadline: Date.now() + 180_000, everyMs: interval, signal, log: () => undefined };
    expect(await removePool({ client, cloud, group: machine.pool, withoutApi: true, drainTimeoutMs: 0, ...waiting })).toEqual({
      removed: true,
    });
    expect(must(await cloud.list(signal))).toMatchObject([{ pool: "other" }]);
    await deleteAll(cloud, interval);
  });

  it("describes an instance type, and rejects one that does not exist", async () => {
    const { access, connect, machine } = rigOf();
    const cloud = connect(access, "manager");
    const { cpus, memoryMib, ...rest } = must(await cloud.describeType(machine.instanceType, signal));
    expect([cpus >= 1, memoryMib >= 512]).toEqual([true, true]);
    expect(rest).toMatchObject({ gpus: 0, architecture: "amd64" });
    expect(failureOf(await cloud.describeType("no-such.type", signal))).toMatchObject({ kind: "rejected" });
  });

  it("returns a failure instead of throwing when it is interrupted", async () => {
    const { access, connect } = rigOf();
    expect(failureOf(await connect(access, "manager").list(AbortSignal.abort()))).toMatchObject({ kind: "unavailable" });
  });
}
