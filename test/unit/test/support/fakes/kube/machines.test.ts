import { expect, it } from "vitest";
import { Machines } from "../../../../../support/fakes/kube/machines.js";
import { Store } from "../../../../../support/fakes/kube/store.js";

const requests = {
  collection: "api/v1/configmaps",
  apiVersion: "v1",
  kind: "ConfigMap",
  namespace: "kube-system",
  name: "honest-paas-requests",
};

it("returns a control plane node to service if it is not deleted, and shuts it down only once for one request", () => {
  const store = new Store();
  const machines = new Machines(store, ["a"], { bootMs: 0, lingerMs: 0, patienceMs: 1000 });
  machines.start({ name: "a", role: "control-plane", release: "r", id: "i" });
  const now = Date.now() + 10;
  machines.tick(now);
  const request = { do: "retire", machine_id: "i", member_id: null, at: "t" };
  store.put(requests, { metadata: {}, data: { a: JSON.stringify(request) } });
  machines.tick(now);
  expect([0, 999, 1000, 5000].map((ms) => machines.apiUp(now + ms))).toEqual([false, false, true, true]);
  machines.tick(now + 5000);
  expect(machines.apiUp(now + 5000)).toBe(true);
  store.put(requests, { metadata: {}, data: { a: JSON.stringify({ ...request, at: "later" }) } });
  machines.tick(now + 5000);
  expect(machines.apiUp(now + 5000)).toBe(false);
  expect(machines.events).toEqual(["start a", "register a", "retire a", "resume a", "retire a"]);
});
