import { expect, it } from "vitest";
import type { KubeClient } from "../../../../../provider/clients/kube/client.js";
import type { KubeObject } from "../../../../../provider/clients/kube/object.js";
import { ok } from "../../../../../provider/clients/kube/outcome.js";
import { awaitDaemonSets } from "../../../../../provider/cluster/components/await-daemon-sets.js";
import { testClock } from "../../../../support/harness/clock.js";

const object = (kind: string, name: string): KubeObject => ({ apiVersion: "apps/v1", kind, metadata: { name, namespace: "kube-system" } });
const dns = object("Deployment", "coredns");
const objects = [object("DaemonSet", "kube-proxy"), object("DaemonSet", "kube-router"), dns];

it.each([
  { what: "until every DaemonSet runs on all nodes", routerAtMs: 3_000, exists: false, waitedMs: 3_000 },
  { what: "no longer than the kubelet's retry, and then goes on", routerAtMs: 99_000, exists: false, waitedMs: 15_000 },
  { what: "not at all in a cluster that has the Deployment", routerAtMs: 99_000, exists: true, waitedMs: 0 },
])("waits $what", async ({ routerAtMs, exists, waitedMs }) => {
  const clock = testClock(0);
  const client: Partial<KubeClient> = {
    async get({ kind, name }) {
      if (kind === "Deployment") return ok(exists ? dns : undefined);
      const numberReady = name === "kube-router" && clock.now() < routerAtMs ? 2 : 3;
      return ok({ ...object(kind, name), status: { desiredNumberScheduled: 3, numberReady } });
    },
  };
  const options = { clock, deadline: 600_000, signal: new AbortController().signal, log: () => undefined };
  expect(await awaitDaemonSets(client as KubeClient, objects, dns, options)).toEqual(ok(undefined));
  expect(clock.now()).toBe(waitedMs);
});
