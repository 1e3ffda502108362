// A cluster on stock-like Debian under QEMU, from the OpenStack mapping's user-data and upstream's files: docs/internals/testing-vm.md.
import { randomUUID } from "node:crypto";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { parse } from "yaml";
import {
  deployProbe,
  listRouting,
  nodesReady,
  podReachableAcrossNodes,
  podResolvesNames,
  programSums,
  routingAssertion,
  routingListed,
  until,
} from "../support/vm/checks.js";
import { Cloud } from "../support/vm/cloud.js";
import { hasKvm } from "../support/vm/host.js";
import { metadataAddress } from "../support/vm/layout.js";
import { applyMinutes } from "../support/vm/stack.js";

/**
 * Emulation is many times slower than hardware, and the components' default timeouts would restart them over and
 * over. These are ordinary component_flags of the spec; with KVM there are none.
 */
const emulationFlags = {
  // a request times out after 5 s plus twice the election timeout
  "etcd.election-timeout": "5000",
  "etcd.heartbeat-interval": "500",
  "kube-apiserver.etcd-healthcheck-timeout": "15s",
  "kube-apiserver.etcd-readycheck-timeout": "15s",
  "kube-controller-manager.leader-elect": "false",
  "kube-controller-manager.node-monitor-grace-period": "5m",
  "kube-scheduler.leader-elect": "false",
};

describe("a cluster on stock Debian virtual machines", { timeout: (applyMinutes + 5) * 60_000 }, () => {
  let cloud: Cloud;
  let brokenBy: string | undefined;

  beforeAll(async () => {
    cloud = new Cloud(process.env.HONEST_VM_DIR);
    await cloud.create(hasKvm() ? {} : emulationFlags);
    await cloud.powerOn();
  }, 30 * 60_000);
  afterAll(() => cloud?.close());

  /** When a step fails that later ones build on, they are skipped: each would only wait for its own timeout. */
  function step(title: string, work: () => Promise<void>, { required = false } = {}): void {
    it(title, async ({ skip }) => {
      if (brokenBy !== undefined) skip(`"${brokenBy}" failed`);
      cloud.log(`--- ${title}`);
      try {
        await work();
      } catch (cause) {
        cloud.log(`FAILED: ${title}: ${(cause as Error).message}`);
        if (required) brokenBy = title;
        throw cause;
      }
    });
  }
  const requiredStep = (title: string, work: () => Promise<void>): void => step(title, work, { required: true });

  async function clusterWorks(): Promise<void> {
    await nodesReady(cloud);
    await podResolvesNames(cloud);
    await routingListed(cloud);
    await podReachableAcrossNodes(cloud);
  }

  /** Restarts both guests right after etcd has confirmed a write. */
  async function survives(restart: () => Promise<unknown>): Promise<void> {
    const programs = await programSums(cloud);
    for (const listing of programs) expect(listing).toContain("/usr/local/bin/kubelet");
    const bootIds = await cloud.each((guest) => guest.bootId());
    const name = await until(cloud, "a ConfigMap is written", async () => {
      const name = `written-${randomUUID()}`;
      await cloud.stack.kubectl(["create", "configmap", name, `--from-literal=name=${name}`, "--validate=false"]);
      return name;
    });

    await restart();
    await Promise.all(cloud.guests.map((guest, index) => guest.bootId(bootIds[index])));

    await clusterWorks();
    const read = ["get", "configmap", name, "--ignore-not-found", "--output=jsonpath={.data.name}"];
    expect(await until(cloud, "the API answers", () => cloud.stack.kubectl(read))).toBe(name);
    expect(await programSums(cloud)).toEqual(programs);
    await until(cloud, "the boot stage has finished", async () => {
      for (const guest of cloud.guests)
        expect(JSON.parse(await guest.sh("cat /var/lib/honest-paas/marker.json"))).toMatchObject({ stage: "ready", ok: true });
    });
  }

  requiredStep("boots with cgroup v2, systemd-networkd and systemd-resolved", async () => {
    await cloud.each(async (guest) => {
      await guest.bootId();
      expect(await guest.sh("stat -f -c %T /sys/fs/cgroup")).toBe("cgroup2fs");
      await until(cloud, `${guest.machine.pool} has its network services`, () =>
        guest.sh("systemctl is-active systemd-networkd; systemctl is-active systemd-resolved; grep 127.0.0.53 /etc/resolv.conf"),
      );
    });
  });

  requiredStep("finishes terraform apply", async () => {
    expect(await cloud.stack.terraform("apply", "-auto-approve")).toContain("Apply complete!");
  });

  step("has an empty plan afterwards", async () => {
    expect(await cloud.stack.terraform("plan", "-detailed-exitcode")).toContain("No changes.");
  });

  requiredStep("has both nodes Ready", () => nodesReady(cloud));

  step("has an amd64 control plane node and an arm64 worker", async () => {
    const architectures = ["get", "nodes", "--output=jsonpath={.items[*].status.nodeInfo.architecture}"];
    expect(await until(cloud, "the API lists the nodes", () => cloud.stack.kubectl(architectures), 5)).toBe("amd64 arm64");
    expect(cloud.networkLog()).toContainEqual(expect.stringMatching("^GET dl.k8s.io/.*/linux/arm64/kubelet 200$"));
  });

  requiredStep("resolves a cluster name and an outside name in a pod", async () => {
    await deployProbe(cloud);
    await podResolvesNames(cloud);
  });

  requiredStep("routes pod traffic between the nodes and guards the metadata address", async () => {
    await routingListed(cloud);
    await podReachableAcrossNodes(cloud);
  });

  step("downloaded from upstream's hosts, and retried what failed", async () => {
    const requests = cloud.networkLog();
    for (const host of ["dl.k8s.io", "github.com", "registry.k8s.io", "registry-1.docker.io"])
      expect(requests).toContainEqual(expect.stringMatching(`^GET ${host}/.* (200|30\\d)$`));
    const failed = requests.filter((line) => line.endsWith(" 503"));
    expect(failed).not.toEqual([]);
    for (const line of failed) expect(requests).toContainEqual(expect.stringMatching(`^${line.slice(0, -4)} (200|302)$`));
  });

  step("uses the systemd cgroup driver and reserves resources for the system", async () => {
    const config: unknown = parse(await cloud.controlPlane.sh("cat /var/lib/kubelet/config.yaml"));
    expect(config).toMatchObject({ cgroupDriver: "systemd", kubeReserved: { cpu: expect.any(String), memory: expect.any(String) } });
    expect(await cloud.controlPlane.sh("cat /proc/$(pgrep -xo kube-apiserver)/cgroup")).toMatch(
      /kubepods\.slice\/.*cri-containerd-\w+\.scope/,
    );
  });

  step("protects etcd from the OOM killer", async () => {
    expect(Number(await cloud.controlPlane.sh("cat /proc/$(pgrep -xo etcd)/oom_score_adj"))).toBeLessThanOrEqual(-900);
  });

  step("sizes the conntrack table", async () => {
    // kube-proxy's own minimum; the kernel's default for this much memory is lower
    expect(Number(await cloud.controlPlane.sh("cat /proc/sys/net/netfilter/nf_conntrack_max"))).toBeGreaterThanOrEqual(131_072);
  });

  step("has a crictl that works without flags", async () => {
    await until(
      cloud,
      "crictl lists the API server",
      async () => expect(await cloud.controlPlane.sh("crictl ps")).toContain("kube-apiserver"),
      1,
    );
  });

  step("passes honest-paas smoke", async () => {
    const report = await cloud.stack.cli("smoke", "--json", "--outside-name", "dl.k8s.io", "--timeout", "20m");
    const { checks } = JSON.parse(report) as { checks: { name: string; status: string }[] };
    // the cluster has no backup target
    expect(checks.filter(({ status }) => status !== "passed")).toMatchObject([{ name: "snapshot", status: "skipped" }]);
  });

  step("survives netplan apply and a restart of systemd-networkd", async () => {
    const assertRouting = await routingAssertion(cloud);
    for (const command of ["netplan apply", "systemctl restart systemd-networkd"]) {
      // listed at once and without a retry: that the agent or kube-router restores them later is not enough
      const script = `${command}; /usr/lib/systemd/systemd-networkd-wait-online --any; ${listRouting}`;
      await cloud.each(async (guest) => assertRouting(guest, await guest.sh(script, 600)));
    }
    await clusterWorks();
  });

  // together, because an emulated control plane takes a quarter of an hour to come back
  requiredStep("survives a power cut of the control plane node and a reboot of the worker", () =>
    survives(async () => {
      await cloud.controlPlane.cutPower();
      // a moment later, so that the shell can still answer
      await cloud.worker.sh("systemd-run --on-active=5 --timer-property=AccuracySec=1s systemctl reboot");
      await cloud.powerOn();
    }),
  );

  step("still has an empty plan", async () => {
    expect(await cloud.stack.terraform("plan", "-detailed-exitcode")).toContain("No changes.");
  });

  step("never sent a packet to the metadata address", async () => {
    expect(cloud.networkLog().filter((line) => line.includes(metadataAddress))).toEqual([]);
  });
});
