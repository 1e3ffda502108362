import { expect, it } from "vitest";
import { machineRoutes } from "../../../../../../provider/clouds/local/api/machine-routes.js";
import type { ApiConfig } from "../../../../../../provider/clouds/local/api/protocol.js";
import { fakeEngine } from "../../../../../support/fakes/docker/engine.js";

const label = (name: string): string => `honest-paas.dev/${name}`;
const container = (id: string, name: string, more: object = {}) => ({
  Id: `c-${id}`,
  State: "running",
  Created: 1,
  NetworkSettings: null,
  Labels: { [label("id")]: id, [label("name")]: name, ...more },
});
const containers = [container("i-1", "demo-cp-a"), container("i-2", "demo-web-a-x11111", { [label("pool")]: "web" })];
const template = { revision: "r1", image: "machine", instanceTypes: ["2x999999"], zones: ["a"] };
const request = { pool: "web", revision: "r1", zone: "a", instanceType: "2x999999", userData: "" };

async function call(method: string, name: string, body?: unknown) {
  const { fake, core } = await fakeEngine({
    "GET /containers/json": ({ query }) => {
      const [, wanted] = /dev\/name=([\w-]+)/.exec(String(query.get("filters"))) ?? [];
      return { json: containers.filter(({ Labels }) => wanted === undefined || Labels[label("name")] === wanted) };
    },
    "GET /volumes": { json: { Volumes: [{ Name: "t", Labels: { [label("template")]: JSON.stringify(template) } }] } },
    "GET /info": { json: { MemTotal: 2 ** 33 } },
  });
  const route = machineRoutes.find((one) => one.method === method);
  const result = await route
    ?.handle({ core, config: { cluster: "demo" } as ApiConfig, params: [name], body })
    .catch((cause: unknown) => cause);
  expect(fake.seen.filter((one) => one.method !== "GET")).toEqual([]);
  return result;
}

it("neither lists nor deletes a machine that Terraform manages", async () => {
  expect(await call("GET", "")).toMatchObject([{ id: "i-2", pool: "web", state: "running" }]);
  expect(await call("DELETE", "i-1")).toBeUndefined();
  expect(await call("PUT", "demo-cp-a", request)).toMatchObject({ code: "local-name-conflict" });
});

it("answers a repeated request with the existing machine", async () => {
  expect(await call("PUT", "demo-web-a-x11111", request)).toMatchObject({ id: "i-2" });
});

it.each([
  [{ image: "other" }, "invalid-request"],
  [{ userData: 1 }, "invalid-request"],
  [{ revision: "r2" }, "local-template-not-found"],
  [{ zone: "b" }, "local-template-not-found"],
  [{ instanceType: "2x2048" }, "local-template-not-found"],
  [{}, "local-no-capacity"],
])("creates nothing for %j", async (change, code) => {
  expect(await call("PUT", "demo-web-a-x22222", { ...request, ...change })).toMatchObject({ code });
});
