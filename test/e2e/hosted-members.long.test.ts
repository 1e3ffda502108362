// Day 2 of a hosted control plane's members, without nodes. Each describe has a control plane of its own.
import { once } from "node:events";
import { connect } from "node:tls";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { configMap } from "../../provider/clients/kube/object.js";
import type { ObjectValue } from "../../provider/terraform/framework/value.js";
import { startWriter } from "../support/clusters/api-writer.js";
import { run } from "../support/clusters/demo-project.js";
import { must } from "../support/clusters/user-project.js";
import { type Management, managementCluster, weighWorkers } from "../support/hosted/management.js";
import { type Members, membersIn, patiently } from "../support/hosted/members.js";

let management: Management;
let members: Members;

beforeAll(async () => {
  management = await managementCluster(2);
  await weighWorkers(management, 3);
});
afterAll(() => management.close());

function withMembers(name: string, attributes: ObjectValue): void {
  beforeAll(async () => {
    members = await membersIn(management, name);
    await members.apply(attributes);
  });
  afterAll(() => members?.close());
}

/** Returns what the writer saw. */
async function underWriter(work: () => Promise<unknown>) {
  const writer = startWriter(members.client, "writer", 250);
  await work().catch((cause) => writer.stop().then(() => Promise.reject(cause)));
  const written = await writer.stop();
  console.log(written);
  expect(written.writes).toBeGreaterThan(0);
  expect(written.lost).toEqual([]);
  return written;
}

const pods = async () => (await members.read()).map(({ pod }) => pod?.metadata.uid);
const memberIds = async () => (await members.notes<{ members?: { id: string }[] }>("etcd"))[1]?.members?.map(({ id }) => id) ?? [];

describe("membership", () => {
  withMembers("members", { replicas: 1 });

  it("grows from one member to three without restarting the first", async () => {
    const [first] = await pods();
    await underWriter(() => members.apply({ replicas: 3 }));
    await members.whole(3);
    expect((await pods())[0]).toBe(first);
  });

  it("takes a member that lost its volume back without an apply", async () => {
    const [lost, ...kept] = await memberIds();
    await underWriter(async () => {
      await members.loseVolumes("a");
      await expect.poll(memberIds, patiently).toEqual([expect.not.stringMatching(`^${lost}$`), ...kept]);
      await members.whole(3);
    });
  });

  it("shrinks to one member, and deletes the others' volumes", async () => {
    await underWriter(() => members.apply({ replicas: 1 }));
    await members.whole(1);
    expect(await members.kubectl("get", "pvc", "-o", "name")).toBe("persistentvolumeclaim/etcd-member-a-0\n");
  });

  it("refuses a larger volume before anything restarts, if the StorageClass cannot expand it", async () => {
    const before = await pods();
    await expect(members.apply({ volume_gib: 3, size: "medium" })).rejects.toThrow(/to 3 GiB: .*Set the size back to 2/);
    await members.apply({ volume_gib: 2, size: "small" });
    expect(await pods()).toEqual(before);
  });

  it("expands the claim without a restart, if the StorageClass allows it", async ({ onTestFinished }) => {
    // The local driver cannot grow a volume, so only the request changes.
    const allow = (allowVolumeExpansion: boolean) =>
      members.kubectl("patch", "storageclass", "standard", "-p", JSON.stringify({ allowVolumeExpansion })).then(() => undefined);
    await allow(true);
    onTestFinished(() => allow(false));
    const before = await pods();
    await members.apply({ volume_gib: 3 });
    expect(await members.kubectl("get", "pvc", "-o", "jsonpath={..spec.resources.requests.storage}")).toBe("3Gi");
    expect(await pods()).toEqual(before);
  });
});

describe("upgrade", () => {
  // A second Kubernetes takes too long to build, so the older version is the same programs under another tag.
  beforeAll(async () => {
    for (const machine of await management.workers())
      for (const image of ["apiserver", "controller-manager", "scheduler"].map((name) => `registry.k8s.io/kube-${name}`))
        await must(
          run("docker", ["exec", machine, "ctr", "-n", "k8s.io", "images", "tag", "--force", `${image}:v1.36.3`, `${image}:v1.36.2`]),
        );
  });
  withMembers("upgrade", { replicas: 3, version: "1.36.2" });

  it("takes a snapshot, then restarts one member at a time", async () => {
    const seen: { down: number; upgraded: number; asked: boolean }[] = [];
    const look = async () => {
      const all = await members.read();
      const snapshots = await members.notes<{ asked?: { name?: string } }>("snapshots");
      const count = (test: (member: (typeof all)[number]) => boolean) => all.filter(test).length;
      const asked = snapshots.some((one) => one.asked?.name);
      seen.push({ down: count(({ unready }) => unready !== null), upgraded: count(({ version }) => version === "1.36.3"), asked });
    };
    const watching = setInterval(() => look().catch(() => undefined), 2_000);
    const written = await underWriter(() => members.apply({ version: "1.36.3" })).finally(() => clearInterval(watching));
    await look();
    expect(seen.find(({ down, upgraded }) => down + upgraded > 0)).toMatchObject({ asked: true });
    expect([Math.max(...seen.map(({ down }) => down)), seen.at(-1)?.upgraded, written.failedTwice]).toEqual([1, 3, 0]);
    expect((await members.kubectl("get", "secrets", "-o", "name")).trim().split("\n")).toHaveLength(2);
  });
});

describe("without an apply", () => {
  withMembers("unattended", {
    replicas: 1,
    certificate_lifetime: "3m",
    certificate_renew_before: "135s",
    component_flags: { "etcd.quota-backend-bytes": String(24 << 20) },
  });

  it("renews three-minute certificates three times, and restarts nothing", async () => {
    const { hostname: host, port } = new URL(members.access.endpoint);
    const serials = new Set<string>();
    const served = async (): Promise<number> => {
      const socket = connect({ host, port: Number(port), servername: members.access.server_name ?? "", ca: members.access.ca_bundle });
      await once(socket, "secureConnect");
      serials.add(socket.getPeerCertificate().serialNumber);
      socket.destroy();
      return serials.size;
    };
    const before = await pods();
    await underWriter(() => expect.poll(served, patiently).toBeGreaterThan(3));
    expect(await pods()).toEqual(before);
    expect(await members.kubectl("get", "pods", "-o", "jsonpath={..restartCount}")).toBe("0 0 0 0 0 0");
    expect(await members.notes("certificates")).toMatchObject([{ problem: null }]);
    expect(await members.notes("availability")).toMatchObject([{ day: { probes: expect.toSatisfy((count) => count > 20) } }]);
  });

  it("repairs an etcd that is full", async () => {
    const { apiVersion, kind, ...metadata } = configMap("ballast", "default");
    const write = (text: string) => members.client.apply({ apiVersion, kind, metadata, data: { text } });
    let refusal = "";
    for (let n = 0; n < 100 && !refusal.includes("space exceeded"); n += 1) {
      const wrote = await write(`${n}${"x".repeat(900_000)}`);
      refusal = wrote.ok ? "" : wrote.failure.message;
    }
    expect(refusal).toContain("space exceeded");
    await expect.poll(async () => (await write("small")).ok, patiently).toBe(true);
    await expect.poll(async () => JSON.stringify(await members.notes("health")), patiently).toContain("alarm disarmed");
  });
});
