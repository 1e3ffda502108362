// Every member keeps its tunnel to the node. hosted-keys.long.test.ts checks the same through a CA rotation.
import { afterAll, beforeAll, expect, it } from "vitest";
import { hostedNamespace } from "../../constructs/spec/hosted-names.js";
import { type Management, managementCluster } from "../support/hosted/management.js";
import { shardIn, type TestShard } from "../support/hosted/shard.js";
import { baseProps, merged, workloadCluster } from "./workloads/cluster.js";

const tenant = workloadCluster("e2e-tunnel");
const patiently = { timeout: 360_000, interval: 2_000 };
let management: Management;
let shard: TestShard;

beforeAll(async () => {
  management = await managementCluster(2);
  shard = await shardIn(management, "tunnel");
  const controlPlane = { mode: "hosted", hosted: { shard: shard.handle } };
  await tenant.change(merged(baseProps, { controlPlane, certificates: { lifetime: "3m" } }));
});

afterAll(async () => {
  await tenant.destroy();
  await shard.close();
  await management.close();
});

const inNamespace = (...args: string[]) => management.cluster.kubectl("-n", hostedNamespace("tunnel", tenant.name), ...args);
const agents = () => tenant.kubectl("-n", "kube-system", "get", "pods", "-l", "k8s-app=konnectivity-agent", "-o", "name");

/** Each call is a new connection to any member, so twenty in a row miss one of three once in 3,000 times. */
async function everyMemberServesLogs(): Promise<boolean> {
  for (let call = 0; call < 20; call++)
    if ((await tenant.project.kubectl(["-n", "kube-system", "logs", "daemonset/kube-proxy", "--tail=1"])).code !== 0) return false;
  return true;
}

it("serves logs from new members after a change of replicas", async () => {
  await tenant.change({ controlPlane: { replicas: 3 } });
  await expect.poll(everyMemberServesLogs, patiently).toBe(true);
});

it("replaces the agent's pod when the kubelet's certificate is renewed, and that pod finds a restarted member", async () => {
  await expect.poll(agents, patiently).toContain("pod/konnectivity-8132-");
  const before = (await agents()).trim().split("\n");
  await expect.poll(async () => (await agents()).split("\n").some((name) => before.includes(name)), patiently).toBe(false);
  await inNamespace("delete", "pod", "member-b-0");
  await expect.poll(() => inNamespace("get", "pod", "member-b-0", "--no-headers").catch(String), patiently).toContain("6/6");
  await expect.poll(everyMemberServesLogs, patiently).toBe(true);
});
