// The order of an apply, against a management cluster in memory whose pods start at the next read.
import { expect, it } from "vitest";
import type { KubeClient } from "../../../../../../provider/clients/kube/client.js";
import type { KubeObject, ObjectKey } from "../../../../../../provider/clients/kube/object.js";
import { ok } from "../../../../../../provider/clients/kube/outcome.js";
import { revisionLabel } from "../../../../../../provider/cluster/hosted/members/layout.js";
import { revisionOf } from "../../../../../../provider/cluster/hosted/members/objects.js";
import { readMembers } from "../../../../../../provider/cluster/hosted/members/observe.js";
import { reconcile } from "../../../../../../provider/cluster/hosted/members/reconcile.js";
import { record } from "../../../../../../provider/cluster/lifecycle/facts/node-status.js";
import type { ObjectValue } from "../../../../../../provider/terraform/framework/value.js";
import { testClock } from "../../../../../support/harness/clock.js";
import { controlPlaneInputOf, withDefaults } from "../../../../../support/hosted/control-plane-config.js";

function management() {
  const objects = new Map<string, KubeObject>();
  const log = [] as string[];
  const unready = new Set<string>();
  const clock = testClock();
  const all = (kind: string) => [...objects.values()].filter((object) => object.kind === kind);
  const put = (object: KubeObject) => objects.set(`${object.kind}/${object.metadata.name}`, object);
  const settings = () => JSON.parse(atob(String(record(objects.get("Secret/settings")?.data)["settings.json"])));
  const isBroken = (pod: KubeObject) => unready.has(pod.metadata.name) || JSON.stringify(pod.spec).includes("--v=broken");
  const remove =
    (verb: string) =>
    async ({ kind, name }: ObjectKey) => {
      if (kind === "Pod" || kind === "StatefulSet") log.push(`${verb} ${name}`);
      if (kind === "StatefulSet") objects.delete(`Pod/${name}-0`);
      unready.delete(name);
      return ok(objects.delete(`${kind}/${name}`));
    };
  const routes: string[] = [];
  let asked: unknown = null;
  const reports = (): KubeObject => {
    const at = new Date(clock.now()).toISOString();
    const names = Object.keys(settings().members);
    const notes = { etcd: { at, members: names.map((name) => ({ name })) }, snapshots: { asked } };
    const annotations = Object.fromEntries(Object.entries(notes).map(([name, note]) => [`honest-paas.dev/${name}`, JSON.stringify(note)]));
    const data = Object.fromEntries(names.map((name) => [name, JSON.stringify({ at, ready: true, annotations })]));
    return { apiVersion: "v1", kind: "ConfigMap", metadata: { name: "reports" }, data };
  };
  const client = {
    now: clock.now,
    apply: async (object: KubeObject) => ok(put(object)),
    get: async ({ kind, name }: ObjectKey) => ok(name === "reports" && objects.size > 0 ? reports() : objects.get(`${kind}/${name}`)),
    async list(apiVersion: string, kind: string, { labelSelector }: { labelSelector: string }) {
      if (kind !== "Pod")
        return ok(all(kind).filter(({ metadata }) => labelSelector !== revisionLabel || metadata.labels?.[revisionLabel]));
      const pods = all("Pod").map((pod) => ({
        ...pod,
        status: { conditions: [{ type: "Ready", status: isBroken(pod) ? "False" : "True" }] },
      }));
      for (const { metadata, spec } of all("StatefulSet").filter((set) => !objects.has(`Pod/${set.metadata.name}-0`))) {
        const { template } = spec as { template: KubeObject };
        put({ ...template, apiVersion, kind, metadata: { ...template.metadata, name: `${metadata.name}-0` } });
      }
      return ok(pods);
    },
    async patch(
      _: ObjectKey,
      { data, spec }: { data?: { _snapshot?: string }; spec?: { publishNotReadyAddresses: boolean; selector: object } },
    ) {
      if (spec)
        routes.push(
          `${spec.publishNotReadyAddresses ? "all" : "ready"} of ${Object.values(spec.selector)[0] ?? "any"} with ${all("StatefulSet").length}`,
        );
      if (data?._snapshot) {
        asked = { at: JSON.parse(data._snapshot).at, name: "taken" };
        log.push("snapshot");
      }
      return ok({});
    },
    delete: remove("delete"),
    post: remove("evict"),
  } as unknown as KubeClient;

  async function apply(over: ObjectValue) {
    log.length = 0;
    const input = controlPlaneInputOf(over, objects.size > 0 ? withDefaults({}) : null);
    const members = await readMembers(client, input, {});
    const options = { clock, deadline: clock.now() + 30_000, signal: new AbortController().signal, log: () => undefined };
    const outcome = await reconcile(
      { ...options, client, input, revision: revisionOf(input, {}), skipSnapshot: false },
      members.ok ? members.value : [],
    );
    return [...log, ...(outcome.ok ? [] : [outcome.failure.kind])];
  }
  return { apply, unready, routes, settings, members: () => all("StatefulSet").length, secrets: () => all("Secret").length };
}

const flag = (level: string) => ({ component_flags: { "kube-apiserver.v": level } });

it("ends the permission to bootstrap, and then changes nothing", async () => {
  const cluster = management();
  expect([await cluster.apply({}), cluster.settings().may_bootstrap, await cluster.apply({})]).toEqual([[], false, []]);
});

it("upgrades after a snapshot, by eviction, and deletes the previous keys", async () => {
  const cluster = management();
  await cluster.apply({ version: "1.35.8" });
  expect(await cluster.apply({})).toEqual(["snapshot", "evict member-a-0", "evict member-b-0", "evict member-c-0"]);
  expect(cluster.secrets()).toBe(2);
});

it("stops at a member that does not come back, and the corrected apply begins with it", async () => {
  const cluster = management();
  await cluster.apply({});
  expect(await cluster.apply(flag("broken"))).toEqual(["evict member-a-0", "timeout"]);
  expect(await cluster.apply({})).toEqual(["delete member-a-0"]);
});

it("restarts a member that is down before any that serves", async () => {
  const cluster = management();
  await cluster.apply({});
  cluster.unready.add("member-c-0");
  expect(await cluster.apply(flag("2"))).toEqual(["delete member-c-0", "evict member-a-0", "evict member-b-0"]);
});

it("removes a member that is down before one that the quorum needs", async () => {
  const cluster = management();
  await cluster.apply({});
  cluster.unready.add("member-b-0");
  expect(await cluster.apply({ replicas: 1 })).toEqual(["delete member-b", "delete member-c"]);
  expect(Object.keys(cluster.settings().members)).toEqual(["demo-one-a"]);
});

it("restarts all members at once for a restore, and then forgets the snapshot's URL", async () => {
  const cluster = management();
  await cluster.apply({});
  const restore = { restore: { number: 1, sha256: "0" }, restore_source: { url: "https://a/b", not_after: "" } };
  expect(await cluster.apply(restore)).toEqual(["delete member-a-0", "delete member-b-0", "delete member-c-0"]);
  expect(cluster.settings().restore).toBeNull();
});

it("routes the API to an unready pod only while there is no other member", async () => {
  const cluster = management();
  for (const replicas of [1, 3, 1]) await cluster.apply({ replicas });
  expect(cluster.routes).toEqual(["all of a with 0", "all of a with 1", "ready of any with 1", "ready of any with 3", "all of a with 1"]);
});

it("starts a new control plane with one member, which has the API until the others serve", async () => {
  const cluster = management();
  cluster.unready.add("member-a-0");
  expect([await cluster.apply({}), cluster.members(), cluster.routes]).toEqual([["timeout"], 1, ["all of a with 0"]]);
  const other = management();
  await other.apply({});
  expect(other.routes).toEqual(["all of a with 0", "ready of any with 3"]);
});
