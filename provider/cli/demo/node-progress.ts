// Shows the state of each node while Terraform applies.
import { readFile } from "node:fs/promises";
import { type Clock, systemClock } from "../../base/clock.js";
import { messageOf } from "../../base/error-message.js";
import type { KubeClient } from "../../clients/kube/client.js";
import type { KubeObject } from "../../clients/kube/object.js";
import { clustersIn } from "../../cluster/access/access.js";
import { clientOf } from "../../cluster/access/client.js";
import type { NodePhase, PhaseReader } from "../../cluster/health/local/node-phases.js";
import type { State } from "../../terraform/runner/state.js";
import type { Stage } from "./stages.js";

const intervalMs = 2_000;
/** Limit of one request to the API server, and of the last poll, which delays the end of the stage. */
const limitMs = 2_000;

const labels: Readonly<Record<NodePhase, string>> = {
  booting: "booting",
  installing: "installing Kubernetes",
  starting: "starting Kubernetes",
  etcd: "starting etcd",
  "control-plane": "starting the control plane",
  joining: "joining the cluster",
  "not-ready": "joined, not Ready yet",
  ready: "Ready",
  cordoned: "cordoned",
  stopped: "stopped",
};

export interface NodeSource {
  /** The most recent list that the API server returned; empty before the first. */
  list(signal: AbortSignal): Promise<readonly KubeObject[]>;
  close(): Promise<void>;
}

/** Connects as soon as the state file has the cluster's credentials. Terraform updates that file after each resource. */
export function nodesFromState(stateFile: string | undefined, cluster: string): NodeSource {
  let client: KubeClient | undefined;
  let nodes: readonly KubeObject[] = [];
  return {
    async list(signal) {
      client ??= await connectFromState(stateFile, cluster);
      const listed = await client?.list("v1", "Node", { signal, timeoutMs: limitMs });
      if (listed?.ok) nodes = listed.value;
      return nodes;
    },
    close: async () => client?.close(),
  };
}

/** Undefined until the state file has the cluster's credentials. */
export async function connectFromState(stateFile: string | undefined, cluster: string): Promise<KubeClient | undefined> {
  if (stateFile === undefined) return undefined;
  try {
    const { resources = [] } = JSON.parse(await readFile(stateFile, "utf8")) as Partial<State>;
    const access = clustersIn({ resources }).find((one) => one.cluster === cluster);
    return access && clientOf(access);
  } catch (cause) {
    // not written yet, or being rewritten
    if (cause instanceof SyntaxError || (cause as NodeJS.ErrnoException).code === "ENOENT") return undefined;
    throw cause;
  }
}

export interface NodeProgress {
  readonly stage: Pick<Stage, "node" | "detail">;
  readonly phases: PhaseReader;
  readonly nodes: NodeSource;
  readonly clock?: Clock;
}

/** Polls while `work` runs and once more when it has succeeded. A failed poll never fails the work. Closes `nodes`. */
export async function withNodeProgress<T>({ stage, phases, nodes, clock = systemClock }: NodeProgress, work: () => Promise<T>): Promise<T> {
  const seen = new Set<string>();
  const poll = async (signal: AbortSignal): Promise<void> => {
    try {
      const current = await phases(await nodes.list(signal), signal);
      for (const name of current.keys()) seen.add(name);
      for (const name of seen) {
        const phase = current.get(name);
        stage.node(name, phase ? labels[phase] : "deleted");
      }
    } catch (cause) {
      if (!signal.aborted) stage.detail(`cannot read the state of the nodes: ${messageOf(cause)}`);
    }
  };
  const stop = new AbortController();
  const polling = (async () => {
    while (!stop.signal.aborted) {
      await poll(stop.signal);
      await clock.sleep(intervalMs, stop.signal);
    }
  })();
  try {
    const result = await work().finally(() => {
      stop.abort();
      return polling;
    });
    await poll(AbortSignal.timeout(limitMs));
    return result;
  } finally {
    await nodes.close();
  }
}
