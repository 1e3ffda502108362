// The responses are those of a real Docker Engine; acceptance/local-iaas/half-removed.long.test.ts reproduces them.
import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { removeContainer } from "../../../../../provider/clouds/local/container-remove.js";
import { type FakeAnswer, type FakeTable, inTurn, message } from "../../../../support/fakes/docker/docker.js";
import { fakeEngine } from "../../../../support/fakes/docker/engine.js";

const state = (Status: string): FakeAnswer => ({ json: { State: { Status } } });
const done = { status: 204 };
const gone = message(404, "No such container: c1");
const halfWay = message(500, 'container c1: driver "overlay2" failed to remove root filesystem: unlinkat /x: directory not empty');
const underWay = message(409, "removal of container c1 is already in progress");

async function engine(removal: FakeTable[string], look: FakeTable[string]) {
  const { fake, core } = await fakeEngine({ "DELETE /containers/c1": removal, "GET /containers/c1/json": look });
  return { core, asked: () => fake.calls().filter((call) => call.startsWith("DELETE")).length };
}

it.each<[string, FakeTable[string], FakeTable[string], number]>([
  ["that goes at once", done, gone, 1],
  ["that is gone already", gone, gone, 1],
  ["whose removal fails half-way, twice", inTurn(halfWay, halfWay, done), state("dead"), 3],
  ["whose removal fails and is finished by another client", halfWay, gone, 1],
  ["that another client stops and removes", inTurn(underWay, underWay, gone), inTurn(state("running"), state("removing")), 3],
  ["that another client leaves half removed", inTurn(underWay, done), state("dead"), 2],
])("returns when a container is gone %s", async (_, removal, look, requests) => {
  const { core, asked } = await engine(removal, look);
  await removeContainer(core, "c1");
  expect(asked()).toBe(requests);
});

it.each([
  [halfWay, "dead", /c1 still exists \(status "dead"\) after 0.3 s of retries; .* reports: .*directory not empty/],
  [underWay, "removing", /c1 still exists \(status "removing"\) after 0.3 s of retries; .* reports: .*already in progress/],
])("fails when the container still exists after the timeout: %j", async (removal, status, words) => {
  const { core } = await engine(removal, state(status));
  await expect(removeContainer(core, "c1", 0.3)).rejects.toThrow(words);
});

it.each([message(500, "could not kill running container"), message(403, "authorization denied")])(
  "does not retry an error that left the container intact: %j",
  async (removal) => {
    const { core, asked } = await engine(removal, state("running"));
    await expect(removeContainer(core, "c1")).rejects.toMatchObject({ status: removal.status });
    expect(asked()).toBe(1);
  },
);

it.each([
  [{ cut: true }, gone],
  [halfWay, { cut: true }],
] as const)("never treats a lost connection as a removal: %j, %j", async (removal, look) => {
  const { core } = await engine(removal, look);
  await expect(removeContainer(core, "c1")).rejects.toMatchObject({ kind: "unreachable" });
});

it("is the only code in provider/clouds/local that removes a container", () => {
  const folder = new URL("../../../../../provider/clouds/local/", import.meta.url);
  const removing = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter(
    (file) => file.endsWith(".ts") && readFileSync(new URL(file, folder), "utf8").includes("drop(`/containers/"),
  );
  expect(removing).toEqual(["container-remove.ts"]);
});
