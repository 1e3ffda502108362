// The meter with its own ServiceAccount against a real API server and a real S3 server. Only the kubelet and the time are simulated.

import { mkdirSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, expect, it } from "vitest";
import { clientOver, type KubeClient } from "../../../provider/clients/kube/client.js";
import { configMap, type KubeObject, keyOf } from "../../../provider/clients/kube/object.js";
import { failed } from "../../../provider/clients/kube/outcome.js";
import type { Transport } from "../../../provider/clients/kube/transport.js";
import { shardObjects } from "../../../provider/cluster/hosted/shard/shard-objects.js";
import { claimKey } from "../../../provider/cluster/hosted/shard/slots.js";
import { meterObjects } from "../../../provider/cluster/hosted/usage/deploy.js";
import { readUsage, type UsageSource, type UsageTarget } from "../../../provider/cluster/hosted/usage/read.js";
import { openObject, parseOpen, usageNamespace } from "../../../provider/cluster/hosted/usage/records.js";
import type { HostedHour } from "../../../provider/fleet/billing/hosted.js";
import { parseMonth } from "../../../provider/fleet/billing/period.js";
import { accountTransport } from "../../../provider/manager/account.js";
import { kubeletReader } from "../../../provider/manager/meter/kubelet.js";
import { Meter } from "../../../provider/manager/meter/meter.js";
import { settingsOf } from "../../../provider/resources/shard/schema.js";
import { eventually } from "../../support/clusters/demo-project.js";
import { partial } from "../../support/fixtures/values.js";
import { addMembers, addNode, apiServerStatus, bareShardFlags, claim, succeeded, tenantOf } from "../../support/hosted/bare-shard.js";
import { type FakeKubelet, fakeKubelet } from "../../support/hosted/fake-kubelet.js";
import { type ApiServer, startApiServer } from "../../support/programs/api-server.js";
import { type S3Server, s3Program, startS3 } from "../../support/programs/s3-server.js";

const shard = "one";
const namespace = usageNamespace(shard);
const tenant = tenantOf(shard, "shop");
/** 75 seconds before the end of a month. */
const start = Date.parse("2026-11-30T23:58:45Z");
const gib = 2 ** 30;
const signal = new AbortController().signal;

let api: ApiServer;
let s3: S3Server;
let kubelet: FakeKubelet;
let account: Transport;
let pod: KubeObject;
let target: UsageTarget;
let now = start;

const accountFolder = (): string => join(api.folder, "account");
const run = (started: number): unknown =>
  kubelet.pods.set(pod.metadata.uid ?? "", [
    { name: "kube-apiserver", started, cores: 0.5, workingSetBytes: gib },
    { name: "agent", started, cores: 7, workingSetBytes: 7 * gib },
  ]);

beforeAll(async () => {
  [api, s3] = await Promise.all([startApiServer(bareShardFlags), s3Program(console.log).then(({ path }) => startS3(path))]);
  kubelet = await fakeKubelet(api, () => now);
  const { client } = api;
  const settings = settingsOf(partial({ name: shard, gateway: { cidr: "10.97.0.0/24" } }), 6443);
  for (const object of [...shardObjects(settings), ...meterObjects(shard, "", null)]) await succeeded(client.apply(object));
  await addNode(client, "node", { kubeletPort: kubelet.port });
  await claim(client, shard, tenant);
  [pod] = (await addMembers(client, tenant, "node")) as [KubeObject];
  const key = { apiVersion: "v1", kind: "ServiceAccount", namespace: `honest-shard-${shard}`, name: "meter" };
  const issued = (await succeeded(client.post(key, "token", { spec: {} }))) as { status: { token: string } };
  mkdirSync(accountFolder());
  writeFileSync(join(accountFolder(), "token"), issued.status.token, { mode: 0o600 });
  writeFileSync(join(accountFolder(), "ca.crt"), api.access.ca_bundle);
  account = accountTransport(api.access.endpoint, accountFolder());
  await eventually("the meter's permissions apply", 60, () => succeeded(clientWith(account).list("v1", "Pod")));
  const { endpoint, bucket, accessKeyId, secretAccessKey } = s3;
  target = { s3: { endpoint, bucket, accessKeyId, secretAccessKey, region: "us-east-1", ca: null }, prefix: "a b/" };
});

afterAll(async () => {
  await Promise.all([account?.close(), kubelet?.close(), s3?.close()]);
  await api?.close();
});

const stored = (): Promise<readonly KubeObject[]> => succeeded(api.client.list("v1", "ConfigMap", { namespace }));

async function reset(): Promise<void> {
  now = start;
  run(start - 3_600_000);
  for (const object of await stored()) await succeeded(api.client.delete(keyOf(object)));
  for (const name of readdirSync(s3.folder)) rmSync(join(s3.folder, name), { recursive: true });
}
beforeEach(reset);

const clientWith = (transport: Transport): KubeClient => clientOver(transport, api.access.endpoint);
const meter = (transport = account, to: UsageTarget = target): Meter =>
  new Meter({
    shard,
    client: clientWith(transport),
    intervalMs: 30_000,
    now: () => now,
    target: () => to,
    readKubelet: kubeletReader((endpoint) => accountTransport(endpoint, accountFolder())),
  });

/** One round, `seconds` after the last. */
function after(seconds: number, one: Meter, flush = false): Promise<readonly string[]> {
  now += seconds * 1000;
  return one.round(signal, flush);
}

async function total(months = ["2026-11", "2026-12"], source: UsageSource = { shard, client: api.client, target }): Promise<HostedHour> {
  const days = await Promise.all(months.map((month) => readUsage(source, parseMonth(month))));
  const sum: Record<string, number> = {};
  for (const hour of days.flat().flatMap(({ hours }) => Object.values(hours)))
    for (const [name, value] of Object.entries(hour)) sum[name] = (sum[name] ?? 0) + value;
  return sum as unknown as HostedHour;
}

const charged = (seconds: number): HostedHour => ({
  seconds,
  free_seconds: 0,
  gap_seconds: 0,
  member_seconds: seconds,
  cpu_milliseconds: seconds * 500,
  memory_byte_seconds: seconds * gib,
  disk_mib_seconds: seconds * 2048,
});

it("charges the Kubernetes containers, splits at midnight, and closes the day immutably and in the backup target", async () => {
  const one = meter();
  for (const seconds of [0, 30, 30, 30]) expect(await after(seconds, one)).toEqual([]);
  expect(await total(["2026-11"])).toEqual(charged(75));
  expect(await total(["2026-12"])).toEqual(charged(15));
  expect(await total(["2026-11"], { shard, target })).toEqual(charged(75));
  const edit = await api.client.patch(configMap("2026-11-30-uid-shop", namespace), { data: { "usage.json": "{}" } });
  expect(edit).toMatchObject({ ok: false, failure: { status: 422 } });
});

it.each(["before", "after"])("counts each second and each CPU millisecond once if it is killed %s any of its writes", async (when) => {
  let fatal = 1;
  for (let killed = true; killed; fatal += 1) {
    await reset();
    let writes = 0;
    const dying: Transport = {
      close: account.close,
      async send(request) {
        const isFatal = writes < fatal && request.method !== "GET" && ++writes === fatal;
        if (writes < fatal) return account.send(request);
        if (isFatal && when === "after") await account.send(request);
        return failed({ kind: "unreachable", message: "killed" });
      },
    };
    let one = meter(dying);
    killed = false;
    for (let round = 0; round < 6; round += 1) {
      await after(round === 0 ? 0 : 30, one, round === 1 || round === 5);
      if (writes === fatal && !killed) {
        one = meter();
        killed = true;
      }
    }
    if (!killed) one = meter();
    await after(30, one);
    await after(30, one, true);
    const open = (await stored()).filter(({ metadata }) => metadata.name.startsWith("open-")).map(parseOpen);
    const seconds = (now - (open[0]?.since ?? 0)) / 1000;
    const sum = await total();
    expect({ fatal, seconds: sum.seconds + sum.gap_seconds, cpu: sum.cpu_milliseconds }).toEqual({ fatal, seconds, cpu: seconds * 500 });
    expect(sum.memory_byte_seconds).toBe(sum.seconds * gib);
    expect(Object.keys(open[0]?.days ?? {})).toEqual(["2026-12-01"]);
    expect(await total(["2026-11"], { shard, target })).toEqual(await total(["2026-11"], { shard, client: api.client }));
  }
  // create, two replacements, the closed day, its removal from the open record, its label, and the last flush
  expect(fatal - 2).toBe(7);
});

it("counts once with two meters, whether they take turns or write at the same moment", async () => {
  const both = [meter(), meter()] as const;
  await Promise.all(both.map((one) => one.round(signal)));
  for (let round = 1; round <= 24; round += 1) {
    now += 10_000;
    const active = round % 3 === 2 ? both : [both[round % 3] as Meter];
    await Promise.all(active.map((one) => one.round(signal, round % 4 < 2)));
  }
  await after(10, meter(), true);
  const sum = await total();
  expect({ seconds: sum.seconds + sum.gap_seconds, cpu: sum.cpu_milliseconds }).toEqual({ seconds: 250, cpu: 125_000 });
});

it("leaves no gap when it starts before the meter that it replaces has stopped", async () => {
  const old = meter();
  const next = meter();
  await after(0, old);
  await after(10, next);
  await after(10, old, true);
  await after(20, next, true);
  expect(await total()).toEqual(charged(40));
});

it("recovers CPU time after a gap of its own or of the kubelet, and guesses no memory", async () => {
  const one = meter();
  await after(0, one);
  kubelet.broken = true;
  expect(await after(30, one)).toEqual([expect.stringContaining("cannot read the kubelet of node: HTTP 500")]);
  kubelet.broken = false;
  await after(30, one, true);
  await after(7200, meter(), true);
  expect(await total()).toEqual({ ...charged(7260), seconds: 30, gap_seconds: 7230, memory_byte_seconds: 30 * gib });
});

it("counts a restarted container from zero", async () => {
  const one = meter();
  await after(0, one);
  run(now + 20_000);
  await after(30, one, true);
  expect(await total()).toEqual({ ...charged(30), cpu_milliseconds: 5_000 });
});

it("charges nothing while the API does not answer or a move runs, but does once that is done", async () => {
  const one = meter();
  const serve = (ready: boolean) => succeeded(api.client.patch(keyOf(pod), { status: apiServerStatus(ready) }, { subresource: "status" }));
  await after(0, one);
  await serve(false);
  await after(30, one);
  await serve(true);
  await after(30, one);
  await claim(api.client, shard, { ...tenant, moving: true });
  await after(30, one);
  await succeeded(
    api.client.create({
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: { namespace: tenant.namespace, name: "move" },
      data: { state: "done" },
    }),
  );
  await after(30, one);
  expect(await after(30, one, true)).toEqual([]);
  await claim(api.client, shard, tenant);
  expect(await total()).toEqual({ ...charged(30), free_seconds: 120 });
});

it("keeps the usage of a deleted cluster, and deletes old days from the cluster only once the target has them", async () => {
  const refused = meter(account, { ...target, s3: { ...target.s3, secretAccessKey: "wrong" } });
  await after(0, refused);
  await after(30, refused);
  await succeeded(api.client.delete(claimKey({ shard, slot: 0 })));
  await after(30, refused);
  expect(await after(40 * 86_400, refused)).toEqual([expect.stringContaining("the secret access key is wrong")]);
  expect((await stored()).map(({ metadata }) => metadata.name)).toEqual(["2026-11-30-uid-shop"]);
  expect(await after(30, meter())).toEqual([]);
  await claim(api.client, shard, tenant);
  expect(await stored()).toEqual([]);
  expect(await total()).toEqual(charged(30));
});

it("leaves a record of a newer format alone, and says so", async () => {
  const open = openObject(shard, { uid: tenant.uid, at: now, since: now, state: "charged", counters: {}, days: {} });
  const data = { "usage.json": '{"format":2}' };
  await succeeded(api.client.create({ ...open, data }));
  expect(await after(0, meter(), true)).toEqual([expect.stringContaining("has format 2")]);
  expect(await stored()).toMatchObject([{ data }]);
});

it("may read no Secret and no ConfigMap of a tenant but that of its move, and may change no claim", async () => {
  const client = clientWith(account);
  const calls = [
    client.list("v1", "Secret", { namespace: tenant.namespace }),
    client.list("v1", "ConfigMap", { namespace: tenant.namespace }),
    client.delete(claimKey({ shard, slot: 0 })),
  ];
  for (const outcome of await Promise.all(calls)) expect(outcome).toMatchObject({ ok: false, failure: { status: 403 } });
});
