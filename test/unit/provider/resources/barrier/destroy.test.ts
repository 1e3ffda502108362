import { expect, it } from "vitest";
import type { KubeClient } from "../../../../../provider/clients/kube/client.js";
import { writeMarker } from "../../../../../provider/clients/kube/marker.js";
import { failed } from "../../../../../provider/clients/kube/outcome.js";
import { tearDown } from "../../../../../provider/resources/barrier/destroy.js";
import { cloudIntegration } from "../../../../../provider/resources/barrier/parts/cloud-integration.js";
import { tornDownClusters } from "../../../../../provider/resources/shared/torn-down.js";
import type { Context } from "../../../../../provider/terraform/framework/resource.js";
import { type ObjectValue, unknown } from "../../../../../provider/terraform/framework/value.js";
import { FakeStorageApi } from "../../../../support/fakes/kube/storage-api.js";
import { testContext } from "../../../../support/fixtures/context.js";
import { partial } from "../../../../support/fixtures/values.js";
import { testClock } from "../../../../support/harness/clock.js";

const barrier = (cloud: string, more: ObjectValue = {}): ObjectValue => ({
  cluster: "prod",
  complete: true,
  access: { endpoint: "https://127.0.0.1:1", ca_bundle: "", client_ca_cert: "", client_ca_key: "" },
  cloud_integration: { cloud },
  ...more,
});

function contextWith(client: KubeClient): Context {
  const context = testContext({ clock: testClock() });
  return { ...context, once: (key, make) => (key.startsWith("cluster/client/") ? (client as never) : context.once(key, make)) };
}

const refuse = async () => failed({ kind: "unreachable", message: "connection refused" });
const dead = { get: refuse, list: refuse } as unknown as KubeClient;

async function cluster(...objects: readonly ("volume" | "service")[]): Promise<KubeClient> {
  const api = new FakeStorageApi();
  await writeMarker(api.client, { complete: true, tornDown: false, uid: "u", cni: null });
  const spec = {
    csi: { driver: "ebs.csi.aws.com", volumeHandle: "vol-1" },
    capacity: { storage: "8Gi" },
    claimRef: { namespace: "db", name: "data" },
  };
  if (objects.includes("volume")) api.put({ apiVersion: "v1", kind: "PersistentVolume", metadata: { name: "pv" }, spec });
  // No controller ever finishes its deletion.
  const served = { spec: { type: "LoadBalancer" }, status: { loadBalancer: { ingress: [{ hostname: "lb.example.com" }] } } };
  if (objects.includes("service")) api.put({ apiVersion: "v1", kind: "Service", metadata: { name: "web", namespace: "apps" }, ...served });
  return api.client;
}

it("lists kept volumes by their IDs", async () => {
  expect(await tearDown(partial(barrier("aws")), contextWith(await cluster("volume")))).toMatchObject({
    state: null,
    diagnostics: [{ code: "volumes-kept", detail: expect.stringContaining("vol-1 (8Gi, claim db/data)") }],
  });
});

it.each([
  ["aws", "the tag kubernetes.io/cluster/prod"],
  ["openstack", "kube_service_prod_"],
  ["hcloud", "hcloud-ccm/service-uid"],
  ["local", "prod.disk.csi."],
])("goes on without an API on %s, and says how to find what is left", async (cloud, words) => {
  const context = contextWith(dead);
  expect(await tearDown(partial(barrier(cloud, { on_destroy_volumes: "delete" })), context)).toMatchObject({
    state: null,
    diagnostics: [{ severity: "warning", code: "teardown-unreachable", detail: expect.stringContaining(words) }],
  });
  expect(tornDownClusters(context).get("prod")).toBe("delete");
});

it("stops for a load balancer that stays, except on the local cloud, whose API deletes it", async () => {
  const outcomeOn = async (cloud: string) => tearDown(partial(barrier(cloud)), contextWith(await cluster("service")));
  expect(await outcomeOn("aws")).toMatchObject({
    state: { cluster: "prod" },
    diagnostics: [{ code: "teardown-failed", detail: expect.stringContaining("apps/web") }],
  });
  expect(await outcomeOn("local")).toMatchObject({ state: null, diagnostics: [{ code: "teardown-incomplete" }] });
});

it.each([
  [{ cloud: "gcp" }, ['cloud is "gcp". Allowed: aws']],
  [{ cloud: "local", settings: { api_url: "" } }, ["has no api_url", "has no token"]],
  [{ cloud: "local", settings: { api_url: unknown }, credentials: unknown }, []],
])("validates %j", (cloud_integration, words) => {
  expect(cloudIntegration.validate?.({ cloud_integration }).map(({ detail }) => detail)).toEqual(
    words.map((text) => expect.stringContaining(text)),
  );
});

it("refuses to turn off only the part of the integration that is in use", async () => {
  const details = async (client: KubeClient, cloud_integration: ObjectValue | null) => {
    const proposed = barrier("aws", { cloud_integration });
    const planned = await cloudIntegration.plan?.({ prior: barrier("aws"), config: proposed, proposed }, contextWith(client));
    return planned?.diagnostics?.map(({ detail }) => detail);
  };
  expect(await details(await cluster(), null)).toEqual([]);
  expect(await details(await cluster("volume"), { cloud: "aws", load_balancers: false })).toEqual([]);
  expect(await details(await cluster("volume"), { cloud: "aws", volumes: false })).toEqual([expect.stringContaining("vol-1")]);
  expect(await details(await cluster("service"), null)).toEqual([expect.stringContaining("apps/web")]);
  expect(await details(dead, null)).toEqual([expect.stringContaining("may still be in use")]);
  expect(await details(dead, { cloud: "aws" })).toEqual([]);
});
