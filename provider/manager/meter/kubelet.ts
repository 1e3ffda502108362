// Reads CPU counters and working sets from a kubelet's summary API. Its resource metrics would be smaller, but lack the pod's uid.
import { isIPv6 } from "node:net";
import { statusAs } from "../../clients/kube/kinds.js";
import type { KubeObject } from "../../clients/kube/object.js";
import { failed, type Outcome, ok } from "../../clients/kube/outcome.js";
import { withTimeLimit } from "../../clients/kube/time-limit.js";
import type { Transport } from "../../clients/kube/transport.js";
import type { Sample } from "./accrue.js";

/** By pod uid, then by container name. */
export type NodeSamples = ReadonlyMap<string, Readonly<Record<string, Sample>>>;
export type ReadKubelet = (node: KubeObject, signal: AbortSignal) => Promise<Outcome<NodeSamples>>;

interface ContainerStats {
  readonly name: string;
  readonly startTime?: string;
  readonly cpu?: { readonly time?: string; readonly usageCoreNanoSeconds?: number };
  readonly memory?: { readonly workingSetBytes?: number };
}
interface Summary {
  readonly pods?: readonly { readonly podRef: { readonly uid: string }; readonly containers?: readonly ContainerStats[] }[];
}

function samplesOf(containers: readonly ContainerStats[]): Readonly<Record<string, Sample>> {
  const samples: Record<string, Sample> = {};
  for (const { name, startTime, cpu, memory } of containers) {
    const started = Date.parse(startTime ?? "");
    const read = Date.parse(cpu?.time ?? "");
    if (Number.isNaN(started + read) || typeof cpu?.usageCoreNanoSeconds !== "number") continue;
    // just after a restart the old container may be listed too
    if (started < (samples[name]?.started ?? 0)) continue;
    const cpu_milliseconds = Math.floor(cpu.usageCoreNanoSeconds / 1e6);
    samples[name] = { started, read, cpu_milliseconds, workingSetBytes: memory?.workingSetBytes ?? 0 };
  }
  return samples;
}

/** Asks kubelets directly: the API server's proxy would need `nodes/proxy`, which also allows exec. */
export const kubeletReader =
  (transportTo: (endpoint: string) => Transport): ReadKubelet =>
  async (node, stop) => {
    const { addresses = [], daemonEndpoints } = statusAs("Node", node);
    const address = addresses.find(({ type }) => type === "InternalIP")?.address;
    if (address === undefined) return failed({ kind: "unreachable", message: "the Node has no InternalIP address" });
    const transport = transportTo(
      `https://${isIPv6(address) ? `[${address}]` : address}:${daemonEndpoints?.kubeletEndpoint?.Port || 10_250}`,
    );
    try {
      const path = "/stats/summary?only_cpu_and_memory=true";
      const answer = await withTimeLimit(10_000, stop, (signal) => transport.send({ method: "GET", path, signal }));
      if (!answer.ok) return answer;
      const { status, text } = answer.value;
      if (status !== 200) return failed({ kind: "unreachable", message: `HTTP ${status}: ${text.slice(0, 200)}` });
      const { pods = [] } = JSON.parse(text) as Summary;
      return ok(new Map(pods.map(({ podRef, containers }) => [podRef.uid, samplesOf(containers ?? [])])));
    } catch (cause) {
      return failed({ kind: "unreachable", message: `its summary cannot be read: ${String(cause)}` });
    } finally {
      await transport.close();
    }
  };
