// Containers that are removed during an operation. The responses are those of a real Docker Engine during a removal.
import { describe, expect, it } from "vitest";
import { hasFile, putFiles, readMachineFile } from "../../../../../provider/clouds/local/archive.js";
import { isGone } from "../../../../../provider/clouds/local/container-gone.js";
import { machineConsole } from "../../../../../provider/clouds/local/logs.js";
import { inTurn, message } from "../../../../support/fakes/docker/docker.js";
import { fakeEngine } from "../../../../support/fakes/docker/engine.js";

const state = (Status: string) => ({ json: { State: { Status }, Config: { Tty: true } } });
const gone = message(404, "No such container: c1");
const torn = message(500, "error processing tar file: Error after fallback to chroot: no such file or directory: exit status 1");
const nil = message(500, "RWLayer of container c1 is unexpectedly nil");

describe.each([
  ["it is gone by then", inTurn(gone)],
  ["it is being removed", inTurn(state("removing"), state("removing"), gone)],
  ["its removal failed halfway and another client finished it", inTurn(state("dead"), gone)],
])("an error while %s means that it is not there", (_, look) => {
  it.each([torn, nil])("%j", async (answer) => {
    const { core } = await fakeEngine({
      "GET /containers/c1/archive": answer,
      "HEAD /containers/c1/archive": { status: 500 },
      "PUT /containers/c1/archive": answer,
      "GET /containers/c1/json": look,
    });
    expect(await readMachineFile(core, "c1", "/disks.json")).toBeNull();
    expect(await hasFile(core, "c1", "/claim")).toBe(false);
    await expect(putFiles(core, "c1", [{ path: "/claim", content: "" }])).rejects.toMatchObject({
      code: "local-container-removed",
      status: 404,
    });
  });
});

it.each(["running", "exited", "created", "paused"])("an error while it is %s is an error", async (status) => {
  const { core } = await fakeEngine({
    "GET /containers/c1/archive": torn,
    "HEAD /containers/c1/archive": { status: 500 },
    "PUT /containers/c1/archive": torn,
    "GET /containers/c1/json": state(status),
  });
  await expect(readMachineFile(core, "c1", "/disks.json")).rejects.toThrow(/error processing tar file/);
  await expect(hasFile(core, "c1", "/claim")).rejects.toMatchObject({ status: 500 });
  await expect(putFiles(core, "c1", [{ path: "/claim", content: "" }])).rejects.toMatchObject({ status: 500 });
});

it("an unreachable Docker Engine never means that the container is gone", async () => {
  const { core } = await fakeEngine({ "GET /containers/c1/archive": torn, "GET /containers/c1/json": { cut: true } });
  await expect(readMachineFile(core, "c1", "/disks.json")).rejects.toMatchObject({ kind: "unreachable" });
});

it("the console of a container that is being removed is empty", async () => {
  const { core } = await fakeEngine({
    "GET /containers/c1/json": inTurn(state("running"), gone),
    "GET /containers/c1/logs": message(409, "can not get logs from container which is dead or marked for removal"),
  });
  expect(await machineConsole(core, "c1")).toBe("");
});

it("waits no longer than the timeout", async () => {
  const { core, clock } = await fakeEngine({ "GET /containers/c1/json": state("removing") });
  expect(await isGone(core, "c1", 0.2)).toBe(true);
  expect(clock.slept).toEqual([100, 100]);
});

it("does not wait for a dead container", async () => {
  const { fake, core } = await fakeEngine({ "GET /containers/c1/json": state("dead") });
  expect(await isGone(core, "c1")).toBe(true);
  expect(fake.calls()).toHaveLength(1);
});
