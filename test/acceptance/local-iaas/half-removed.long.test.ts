// Removals that fail halfway. In practice that takes a reader at the wrong millisecond (parallel.long.test.ts). Here an undeletable file causes
// the same result every time: status 500 and a "dead" container.
import { afterAll, afterEach, beforeAll, describe, expect, it } from "vitest";
import { labelsOf } from "../../../provider/clouds/local/labels.js";
import { deleteMachine } from "../../../provider/clouds/local/machine-delete.js";
import { type Lab, noEngine, openLab, until } from "./fixture.js";

interface Inspected {
  readonly State: { readonly Status: string };
  readonly GraphDriver: { readonly Data: { readonly UpperDir?: string } | null };
}

const reason = await noEngine();

describe.skipIf(reason !== null)(`a removal that fails half-way${reason ? ` (skipped: ${reason})` : ""}`, () => {
  let lab: Lab;
  const pinned = new Set<string>();
  const whole = { balancer: {} };
  const machine = (): string => `${lab.cluster}-cp-a`;
  const both = (): readonly string[] => [machine(), `${lab.cluster}-api`];
  const inspect = (container: string) => lab.engine.find<Inspected>(`/containers/${container}/json`);
  const statusOf = async (container: string) => (await inspect(container))?.State.Status;

  /** Runs a script with the folder of the engine's host that holds a container's own files. */
  async function inLayer(layer: string, script: string): Promise<void> {
    const { Id } = await lab.engine.json<{ Id: string }>("/containers/create", {
      method: "POST",
      json: {
        Image: lab.image,
        Entrypoint: ["sh", "-c", script],
        Labels: labelsOf(lab.cluster, "helper", "pin"),
        HostConfig: { NetworkMode: "none", CapAdd: ["LINUX_IMMUTABLE"], Binds: [`${layer}:/layer`] },
      },
    });
    await (await lab.engine.call(`/containers/${Id}/start`, { method: "POST" })).bytes();
    const ended = await lab.engine.json(`/containers/${Id}/wait`, { method: "POST" });
    await lab.engine.drop(`/containers/${Id}`);
    expect(ended, script).toMatchObject({ StatusCode: 0 });
  }

  async function pin(container: string, skip: (why: string) => never): Promise<void> {
    const layer = (await inspect(container))?.GraphDriver.Data?.UpperDir ?? skip("the engine does not tell where a container's files are");
    pinned.add(layer);
    await inLayer(layer, "touch /layer/pin && chattr +i /layer/pin");
  }

  async function unpin(): Promise<void> {
    for (const layer of pinned) await inLayer(layer, "chattr -i /layer/pin");
    pinned.clear();
  }

  /** As somebody's `docker rm -f` leaves them. */
  async function leaveDead(skip: (why: string) => never): Promise<void> {
    for (const container of both()) {
      await pin(container, skip);
      await expect(lab.engine.drop(`/containers/${container}`, { force: true })).rejects.toThrow(/failed to remove root filesystem/);
      expect(await statusOf(container)).toBe("dead");
    }
    await unpin();
  }

  beforeAll(async () => {
    lab = await openLab(21);
  });
  afterEach(unpin);
  afterAll(() => lab?.close());

  it("is retried by the delete that started it", async ({ skip }) => {
    await lab.apply(whole);
    const id = String((await lab.resource("honest_local_machine.cp")).values.id);
    await pin(machine(), skip);
    await Promise.all([
      deleteMachine(lab.engine, lab.cluster, id),
      until("its removal has failed", 60, async () => (await statusOf(machine())) === "dead").then(unpin),
    ]);
    expect((await lab.engine.listOwned(lab.cluster)).filter(({ kind }) => kind.startsWith("machine"))).toEqual([]);
  });

  it("by another client is finished by the next apply, which recreates the machine and the load balancer", async ({ skip }) => {
    await lab.apply(whole);
    await leaveDead(skip);
    await lab.apply(whole);
    expect(await Promise.all(both().map(statusOf))).toEqual(["running", "running"]);
  });

  it("by another client is finished by a destroy, although the containers are no longer in the state", async ({ skip }) => {
    await lab.apply(whole);
    await leaveDead(skip);
    await lab.tf.destroy();
    expect(await lab.engine.listOwned(lab.cluster)).toEqual([]);
  });
});
