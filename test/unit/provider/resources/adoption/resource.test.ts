import { afterEach, beforeEach, expect, it } from "vitest";
import { connect } from "../../../../../provider/clients/kube/client.js";
import { writeMarker } from "../../../../../provider/clients/kube/marker.js";
import { adoptedLabel } from "../../../../../provider/cluster/hosted/adoption/objects.js";
import { honestAdoption } from "../../../../../provider/resources/adoption/resource.js";
import { honestCluster } from "../../../../../provider/resources/cluster/resource.js";
import { createVendorFactory } from "../../../../../provider/resources/composite/session.js";
import { issueTestClient } from "../../../../support/fakes/kube/certificates.js";
import { type FakeCluster, fakeCluster } from "../../../../support/fakes/kube/cluster.js";
import { testContext } from "../../../../support/fixtures/context.js";
import { testClock } from "../../../../support/harness/clock.js";

let cluster: FakeCluster;
beforeEach(async () => {
  cluster = await fakeCluster();
  addNode("old", { [adoptedLabel]: "true" });
  cluster.workloads.pod("web", "old");
});
afterEach(() => cluster.close());

function addNode(name: string, labels: object): void {
  const status = { conditions: [{ type: "Ready", status: "True" }] };
  cluster.store.put({ collection: "api/v1/nodes", apiVersion: "v1", kind: "Node", name }, { metadata: { labels }, spec: {}, status });
}
const nodes = () => cluster.store.list("api/v1/nodes").map(({ metadata }) => [metadata.name, metadata.labels?.[adoptedLabel]]);

async function mark(tornDown: boolean): Promise<void> {
  const client = connect(cluster.access, { issue: issueTestClient });
  await writeMarker(client, { complete: !tornDown, tornDown, uid: "u", cni: "none" });
  await client.close();
}

async function remove(timeout = "1000h") {
  const prior = { cluster: "demo", access: { ...cluster.access }, old_access: { ...cluster.access }, timeouts: { delete: timeout } };
  const { state, diagnostics = [] } = await honestAdoption.delete({ prior, private: {} }, testContext({ clock: testClock(0) }));
  return { kept: state !== null, codes: diagnostics.map(({ code }) => code), pods: cluster.workloads.podsOn("old") };
}

it("drains the old nodes and deletes their Nodes", async () => {
  await mark(false);
  addNode("new", {});
  expect(await remove()).toEqual({ kept: false, codes: [], pods: [] });
  expect(nodes()).toEqual([["new", undefined]]);
});

it("evicts nothing while no new node is Ready", async () => {
  await mark(false);
  expect(await remove()).toEqual({ kept: true, codes: ["adoption-no-workers"], pods: ["web"] });
});

it("keeps the Nodes while a budget blocks the drain", async () => {
  await mark(false);
  addNode("new", {});
  cluster.workloads.pod("database", "old", { labels: { app: "database" } });
  cluster.workloads.budget("database", "database", 1);
  expect(await remove("10s")).toMatchObject({ kept: true, codes: ["adoption-drain-blocked"], pods: expect.arrayContaining(["database"]) });
  expect(nodes()).toHaveLength(2);
});

it.each([
  ["the cluster is destroyed", () => mark(true)],
  [
    "the adoption is given up before the migration",
    async () => {
      const metadata = { labels: { tier: "control-plane", component: "kube-apiserver" } };
      cluster.store.put(
        { collection: "api/v1/pods", apiVersion: "v1", kind: "Pod", namespace: "kube-system", name: "api" },
        { metadata, spec: {} },
      );
    },
  ],
])("only removes its label if %s", async (_, arrange) => {
  await arrange();
  expect(await remove()).toEqual({ kept: false, codes: [], pods: ["web"] });
  expect(nodes()).toEqual([["old", undefined]]);
});

it("lets a dead cluster be destroyed, with a warning", async () => {
  cluster.reachable = false;
  expect(await remove("2s")).toMatchObject({ kept: false, codes: ["adoption-left"] });
});

it("changes nothing in a cluster that it cannot read", async () => {
  cluster.reachable = false;
  const planned = { cluster: "demo", sa_pub: "", old_access: { ...cluster.access } };
  const { state, diagnostics } = await honestAdoption.create({ prior: null, config: planned, planned, private: {} }, testContext());
  expect([state, diagnostics]).toMatchObject([
    null,
    [{ code: "adoption-unreachable", detail: expect.stringContaining(cluster.access.endpoint) }],
  ]);
});

it("keeps an unprotected honest_cluster from being recreated during the adoption", async () => {
  const prior = { name: "demo", deletion_protection: false, control_plane: { move: { from: "adopted" } } };
  const { state, diagnostics } = await honestCluster(createVendorFactory([])).delete({ prior, private: {} }, testContext());
  expect([state, diagnostics]).toMatchObject([
    prior,
    [{ code: "adoption-unfinished", detail: expect.stringContaining("terraform untaint") }],
  ]);
});
