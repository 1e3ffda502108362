// The meter against a real kubelet, checked against the kernel's own counters.
import { expect, it } from "vitest";
import { hostedNamespace, shardNamespace } from "../../../constructs/spec/hosted-names.js";
import type { KubeObject } from "../../../provider/clients/kube/object.js";
import { type OpenRecord, parseOpen, usageNamespace } from "../../../provider/cluster/hosted/usage/records.js";
import { eventually, run } from "../../support/clusters/demo-project.js";
import { must } from "../../support/clusters/user-project.js";
import type { HostedScenario } from "./scenario.js";

interface Pod {
  readonly metadata: { readonly uid: string };
  readonly spec: { readonly nodeName: string };
  readonly status: Readonly<Record<"containerStatuses" | "initContainerStatuses", readonly { name: string; containerID: string }[]>>;
}

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);
const hoursOf = ({ days }: OpenRecord) => Object.values(days).flatMap(({ hours }) => Object.values(hours));
const chargedCpu = (record: OpenRecord): number => sum(hoursOf(record).map((hour) => hour.cpu_milliseconds));
const countedCpu = ({ counters }: OpenRecord): number => sum(Object.values(counters).map((counter) => counter.cpu_milliseconds));

/** Of the four Kubernetes containers, in milliseconds. A local machine's container has the name of its Node. */
async function cgroupCpu({ spec, status }: Pod): Promise<number> {
  const ids = [...status.initContainerStatuses, ...status.containerStatuses]
    .filter(({ name }) => /^(etcd|kube-.*)$/.test(name))
    .map(({ containerID }) => containerID.replace(/.*\//, ""));
  expect(ids).toHaveLength(4);
  const find = ["find", "/sys/fs/cgroup", "-ignore_readdir_race", "(", "-name", "cpu.stat", "-o", "-name", "cpuacct.usage", ")"];
  const only = ["-regextype", "egrep", "-regex", `.*(${ids.join("|")})[^/]*/[^/]*`];
  const { stdout } = await must(run("docker", ["exec", spec.nodeName, ...find, ...only, "-exec", "cat", "{}", "+"]));
  const matches = (pattern: RegExp): number => sum([...stdout.matchAll(pattern)].map(([, digits]) => Number(digits)));
  // cgroup v1 has nanoseconds in a file of their own
  return matches(/^(\d+)$/gm) / 1e6 || matches(/^usage_usec (\d+)$/gm) / 1e3;
}

export const meter: HostedScenario = {
  tests(hosting) {
    it("meters CPU time across restarts of the meter, never above the cgroups' counters, and shows it in honest-paas usage", async () => {
      const { kubectl } = hosting.management.cluster;
      const shard = hosting.shard.handle.name;
      const cluster = hosting.tenant.name;
      const own = ["-n", shardNamespace(shard)];
      const pod: Pod = JSON.parse(await kubectl("-n", hostedNamespace(shard, cluster), "get", "pod", "member-a-0", "-o", "json"));
      /** A meter that is stopped writes its records. Its replacement starts at once, so for a moment there are two. */
      const restarted = async (): Promise<OpenRecord | undefined> => {
        await kubectl(...own, "rollout", "status", "deployment/meter", "--timeout=120s");
        expect(await kubectl(...own, "logs", "deployment/meter")).toContain("metering shard");
        await kubectl(...own, "delete", "pods", "--all");
        const { items }: { items: KubeObject[] } = JSON.parse(
          await kubectl("-n", usageNamespace(shard), "get", "configmaps", "-l", "honest-paas.dev/usage=open", "-o", "json"),
        );
        const isOurs = ({ counters }: OpenRecord) => Object.keys(counters).filter((key) => key.startsWith(pod.metadata.uid)).length === 4;
        return items.map(parseOpen).find((record) => record.state === "charged" && isOurs(record));
      };
      const before = await eventually("the meter reads all four containers", 240, restarted);
      const after = await eventually("the counters have advanced", 240, async () => {
        const record = await restarted();
        return record && countedCpu(record) > countedCpu(before) && hoursOf(record).some((hour) => hour.memory_byte_seconds > 0)
          ? record
          : undefined;
      });
      expect(chargedCpu(after)).toBeGreaterThan(0);
      expect(chargedCpu(after) - chargedCpu(before)).toBeLessThanOrEqual(countedCpu(after) - countedCpu(before));
      expect(countedCpu(after)).toBeLessThanOrEqual(await cgroupCpu(pod));

      const month = new Date(after.at - 1000).toISOString().slice(0, 7);
      const { stdout } = await must(hosting.shard.project.tool(["usage", "--month", month]));
      expect(stdout).toMatch(new RegExp(`^${cluster} +${cluster}( +\\d+\\.\\d\\d){6} `, "m"));
    });
  },
};
