// What the tests on the OpenStack with a data plane ask of the example's cluster.
import { expect, vi } from "vitest";
import { type KubeNode, type NodeSummary, summaryOf } from "../../clusters/demo-project.js";
import { must } from "../../clusters/user-project.js";
import { inventory } from "../inventory.js";
import { type Cloud, mirrorName } from "./control.js";
import type { Project } from "./project.js";

export const controlPlaneNodes = ["prod-cp-a", "prod-cp-b", "prod-cp-c"] as const;

export const soon = <T>(check: () => Promise<T>): Promise<T> => vi.waitFor(check, { timeout: 420_000, interval: 3_000 });

export async function nodesOf(project: Project, cluster = ""): Promise<readonly NodeSummary[]> {
  return (JSON.parse(await project.kubectl(["get", "nodes", "-o", "json"], { cluster })) as { items: KubeNode[] }).items.map(summaryOf);
}

export const etcdctl = (command: string): string => {
  const pki = "/etc/kubernetes/pki/etcd";
  return `etcdctl --cacert=${pki}/ca.crt --cert=${pki}/peer.crt --key=${pki}/peer.key ${command}`;
};

/** Five Ready nodes on five running servers, three healthy etcd members, and three API servers that Octavia finds healthy. */
export async function expectHealthy(cloud: Cloud, project: Project): Promise<void> {
  await soon(async () => {
    const servers = await cloud.servers();
    expect(servers.map(({ status }) => status)).toEqual(Array(5).fill("ACTIVE"));
    const nodes = await nodesOf(project);
    expect(nodes.map(({ ready, unschedulable }) => ready && !unschedulable)).toEqual(Array(5).fill(true));
    const health = await must(cloud.sh(controlPlaneNodes[0], etcdctl("endpoint health --cluster -w json")));
    expect(JSON.parse(health.stdout)).toMatchObject(Array(3).fill({ health: true }));
    const [pool] = await cloud.member.list("load-balancer", "/lbaas/pools", "pools");
    const members = await cloud.member.list("load-balancer", `/lbaas/pools/${pool?.id}/members`, "members");
    expect(members.map((member) => member.operating_status)).toEqual(Array(3).fill("ONLINE"));
  });
}

/** Every check passes, but for the snapshot, which needs a backup target. */
export async function expectSmokePasses(project: Project, ...flags: readonly string[]): Promise<void> {
  const { code, stdout, stderr } = await project.cli("smoke", "--json", "--timeout", "10m", "--outside-name", mirrorName, ...flags);
  expect(code, stdout + stderr).toBe(0);
  const { checks } = JSON.parse(stdout) as { checks: { name: string; status: string }[] };
  expect(checks.filter(({ status }) => status !== "passed").map(({ name }) => name)).toEqual(["snapshot"]);
}

/** The project is empty, and the cloud has only what its operator created for Octavia: a port, its DHCP port and a security group. */
export const expectNothingLeft = ({ member, admin }: Cloud): Promise<void> =>
  soon(async () =>
    expect(await inventory(member, admin)).toEqual({
      ports: expect.toSatisfy((ports: readonly string[]) => ports.length === 2 && ports.includes("octavia")),
      security_groups: ["amphorae"],
    }),
  );
