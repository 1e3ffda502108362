// What must hold of the cluster after bootstrap and after every disruption.
import { setTimeout as sleep } from "node:timers/promises";
import { expect } from "vitest";
import { imageNames } from "../../../provider/clients/mirror/images.js";
import type { Cloud } from "./cloud.js";
import type { Guest } from "./guest.js";
import { metadataAddress, worker } from "./layout.js";
import { components } from "./mirror.js";

interface Node {
  readonly metadata: { readonly name: string };
  readonly spec: { readonly podCIDR: string };
  readonly status: {
    readonly nodeInfo: { readonly bootID: string };
    readonly conditions: readonly { readonly type: string; readonly status: string; readonly message: string }[];
  };
}

/** Retries until `check` passes, and logs why it waits. The pause is long because each try takes CPU from the guests. */
export async function until<T>(cloud: Cloud, what: string, check: () => Promise<T>, minutes = 20): Promise<T> {
  const deadline = Date.now() + minutes * 60_000;
  let loggedAt = 0;
  for (;;) {
    try {
      const value = await check();
      cloud.log(`${what}: yes`);
      return value;
    } catch (cause) {
      for (const guest of cloud.guests) guest.qemu.assertRunning();
      if (Date.now() > deadline) throw cause;
      if (Date.now() - loggedAt > 60_000) {
        cloud.log(`${what}: not yet: ${(cause as Error).message.replace(/\s+/g, " ").slice(-300)}`);
        loggedAt = Date.now();
      }
    }
    await sleep(8000);
  }
}

async function nodes(cloud: Cloud): Promise<readonly Node[]> {
  return (JSON.parse(await cloud.stack.kubectl(["get", "--raw", "/api/v1/nodes"])) as { items: Node[] }).items;
}

/** By boot id: after a restart, a Node says Ready for a while with what its kubelet reported before. */
export async function nodesReady(cloud: Cloud): Promise<void> {
  const bootIds = await cloud.each((guest) => guest.bootId());
  await until(cloud, "both nodes are Ready", async () => {
    const found = await nodes(cloud);
    for (const [index, { machine }] of cloud.guests.entries()) {
      const status = found.find(({ metadata }) => metadata.name === machine.node)?.status;
      const ready = status?.conditions.find(({ type }) => type === "Ready");
      expect(status?.nodeInfo.bootID, `boot id of ${machine.node}`).toBe(bootIds[index]);
      expect(ready?.status, `${machine.node}: ${ready?.message}`).toBe("True");
    }
  });
}

export async function deployProbe(cloud: Cloud): Promise<void> {
  const labels = { app: "probe" };
  const container = { name: "probe", image: imageNames(components()).agnhost, args: ["netexec", "--http-port=8080"] };
  const pod = { nodeSelector: { "kubernetes.io/hostname": worker.node }, terminationGracePeriodSeconds: 1, containers: [container] };
  const items = [
    {
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata: { name: "probe" },
      spec: { replicas: 1, selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod } },
    },
    { apiVersion: "v1", kind: "Service", metadata: { name: "probe" }, spec: { selector: labels, ports: [{ port: 80, targetPort: 8080 }] } },
  ];
  // validation would have the API server build its OpenAPI document, which takes minutes under emulation
  const apply = ["apply", "--server-side", "--validate=false", "--filename=-"];
  const list = JSON.stringify({ apiVersion: "v1", kind: "List", items });
  await until(cloud, "the probe is deployed", () => cloud.stack.kubectl(apply, list), 5);
}

/** Each name is resolved and connected to from the probe pod on the worker. */
export async function podResolvesNames(cloud: Cloud): Promise<void> {
  for (const target of ["probe.default.svc.cluster.local:80", "dl.k8s.io:443"]) {
    const connect = ["exec", "deployment/probe", "--", "/agnhost", "connect", "--timeout=30s", target];
    await until(cloud, `a pod connects to ${target}`, () => cloud.stack.kubectl(connect));
  }
}

export async function podReachableAcrossNodes(cloud: Cloud): Promise<void> {
  await until(cloud, "the control plane node reaches the pod on the worker", async () => {
    const address = await cloud.stack.kubectl(["get", "service", "probe", "--output=jsonpath={.spec.clusterIP}"]);
    expect(await cloud.controlPlane.sh(`curl -fsS --max-time 20 http://${address}/hostname`)).toMatch(/^probe-/);
  });
}

/** The guard is judged by its rules. No test sends anything to the metadata address. */
export const listRouting = "ip rule show; ip route show table all";

/** Returns an assertion on the output of `listRouting`. */
export async function routingAssertion(cloud: Cloud): Promise<(guest: Guest, listing: string) => void> {
  const found = await until(cloud, "the API lists the nodes", () => nodes(cloud), 5);
  return ({ machine }, listing) => {
    const lines = listing.split("\n");
    const expectLine = (...parts: readonly string[]): void => {
      const listed = lines.some((line) => parts.every((part) => line.includes(part)));
      expect(listed, `${listing}\n${machine.pool} has a line with ${parts.join(" and ")}`).toBe(true);
    };
    expectLine(`to ${metadataAddress}`, "uidrange 0-0", "lookup main");
    expectLine(`to ${metadataAddress}`, "prohibit");
    expect(found).toHaveLength(2);
    for (const { metadata, spec } of found) {
      if (metadata.name === machine.node) expectLine(`from ${spec.podCIDR} lookup`);
      else expectLine(spec.podCIDR, "dev tun-");
    }
  };
}

export async function routingListed(cloud: Cloud): Promise<void> {
  const assertRouting = await routingAssertion(cloud);
  await until(cloud, "guard rules and pod routes are listed", async () => {
    for (const guest of cloud.guests) assertRouting(guest, await guest.sh(listRouting));
  });
}

/** Checksum, size and path of each program that the boot stage installed. A CRC is enough here, and cheap. */
export function programSums(cloud: Cloud): Promise<string[]> {
  return cloud.each((guest) => guest.sh("find /usr/local/bin /opt/cni/bin -type f -executable | sort | xargs cksum", 600));
}
