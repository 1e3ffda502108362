// A hosted control plane of three members while its management cluster is maintained or down. It needs a management cluster of its own.
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { startWriter } from "../support/clusters/api-writer.js";
import { on } from "../support/clusters/control-plane-cluster.js";
import { run } from "../support/clusters/demo-project.js";
import { must } from "../support/clusters/user-project.js";
import { type Management, managementCluster } from "../support/hosted/management.js";
import { type Members, membersIn, patiently } from "../support/hosted/members.js";

const isVoting = 'import urllib.request as r; print(r.urlopen("http://127.0.0.1:2381/readyz").status)';

describe.skipIf(process.env.HONEST_MANAGEMENT)("outages of the management cluster", () => {
  let management: Management;
  let members: Members;
  const nodes = async () => (await members.kubectl("get", "pods", "-o", "jsonpath={.items[*].spec.nodeName}")).split(" ");

  beforeAll(async () => {
    management = await managementCluster(2);
    members = await membersIn(management, "outages");
    await members.apply({ replicas: 3 });
  });

  afterAll(async () => {
    await members?.close();
    await management.close();
  });

  it("loses no request while the node with two of the members is drained", async () => {
    const before = await nodes();
    expect(new Set(before).size).toBe(2);
    const drained = before.find((node, n) => before.indexOf(node) !== n) ?? "";
    const writer = startWriter(members.client, "writer", 250);
    await management.cluster.kubectl("drain", drained, "--ignore-daemonsets", "--delete-emptydir-data", "--timeout=400s");
    await members.whole(3);
    const written = await writer.stop();
    console.log(written);
    expect(await nodes()).not.toContain(drained);
    expect(written).toMatchObject({ lost: [], failures: 0 });
    await management.cluster.kubectl("uncordon", drained);
  });

  it("serves while the management API is down, and restarts a member's containers", async () => {
    const controlPlane = `${management.cluster.name}-cp-a`;
    const worker = (await nodes())[0] ?? "";
    const manifest = "/etc/kubernetes/manifests/kube-apiserver.yaml";
    const running = async (name: string) =>
      (await on(worker, "crictl", "ps", "-q", "--name", `^${name}$`, "--label", "io.kubernetes.pod.name=member-a-0")).trim();
    const writer = startWriter(members.client, "writer", 250);
    await on(controlPlane, "mv", manifest, "/root/kube-apiserver.yaml");
    try {
      await expect
        .poll(() => on(controlPlane, "crictl", "ps", "-q", "--name", "^kube-apiserver$").then((ids) => ids.trim()), patiently)
        .toBe("");
      for (const name of ["agent", "etcd"]) {
        const before = await running(name);
        await on(worker, "crictl", "stop", "--timeout=30", before);
        await expect.poll(() => running(name), patiently).toMatch(new RegExp(`^(?!${before})\\w+$`));
      }
      const ask = async () => on(worker, "crictl", "exec", await running("agent"), "python3", "-c", isVoting).catch(String);
      await expect.poll(ask, patiently).toMatch(/^200/);
      const confirmed = writer.confirmed();
      await expect.poll(() => writer.confirmed(), patiently).toBeGreaterThan(confirmed + 20);
    } finally {
      await on(controlPlane, "mv", "/root/kube-apiserver.yaml", manifest);
    }
    const written = await writer.stop();
    console.log(written);
    expect(written.lost).toEqual([]);
    await members.whole(3);
  });

  it("keeps its members running while the only gateway is down, and serves again when it is back", async () => {
    const gateway = `${management.cluster.name}-cp-a`;
    const worker = (await nodes())[0] ?? "";
    const running = async (name: string) => (await on(worker, "crictl", "ps", "-q", "--name", `^(${name})$`)).trim().split("\n").sort();
    const before = await running("etcd|kube-apiserver");
    const writer = startWriter(members.client, "writer", 250);
    await expect.poll(() => writer.confirmed(), patiently).toBeGreaterThan(0);
    await must(run("docker", ["stop", "-t", "0", gateway]));
    try {
      expect(await members.client.list("v1", "Namespace", { timeoutMs: 10_000 })).toMatchObject({ ok: false });
      for (const agent of await running("agent"))
        expect(await on(worker, "crictl", "exec", agent, "python3", "-c", isVoting)).toMatch(/^200/);
    } finally {
      await must(run("docker", ["start", gateway]));
    }
    const confirmed = writer.confirmed();
    await expect.poll(() => writer.confirmed(), patiently).toBeGreaterThan(confirmed + 20);
    await members.whole(3);
    expect((await writer.stop()).lost).toEqual([]);
    expect(await running("etcd|kube-apiserver")).toEqual(before);
  });

  it("starts all members again after their nodes reboot, and keeps every write", async () => {
    const writer = startWriter(members.client, "writer", 250);
    await expect.poll(() => writer.confirmed(), patiently).toBeGreaterThan(0);
    await must(run("docker", ["restart", "-t", "0", ...new Set(await nodes())]));
    const confirmed = writer.confirmed();
    await expect.poll(() => writer.confirmed(), patiently).toBeGreaterThan(confirmed + 20);
    await members.whole(3);
    const written = await writer.stop();
    console.log(written);
    expect(written.lost).toEqual([]);
  });
});
