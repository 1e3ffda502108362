// How far each machine of a local cluster is on its way to a Ready node: from its container, its boot marker and its Node.

import type { KubeObject } from "../../../clients/kube/object.js";
import { readMachineFile } from "../../../clouds/local/archive.js";
import type { Engine } from "../../../clouds/local/engine.js";
import { filterOf } from "../../../clouds/local/labels.js";
import { isUnschedulable, readiness } from "../../lifecycle/facts/node-status.js";
import { type Marker, markerFile, readMarker } from "./boot-output.js";

export type NodePhase =
  | "booting"
  | "installing"
  | "starting"
  | "etcd"
  | "control-plane"
  | "joining"
  | "not-ready"
  | "ready"
  | "cordoned"
  | "stopped";

/**
 * The stages of cloud-init/honest/boot.py that follow the preparation of the machine: the phase while a stage is retried, and after it.
 * The marker is written when a stage ends, so the second phase is that of the next stage.
 */
const stagePhases: Readonly<Record<string, readonly [pending: NodePhase, done: NodePhase]>> = {
  "container host": ["booting", "installing"],
  artefacts: ["installing", "installing"],
  containerd: ["installing", "installing"],
  images: ["installing", "starting"],
  gpu: ["starting", "starting"],
  certificates: ["starting", "etcd"],
  "etcd disk": ["etcd", "etcd"],
  "etcd bootstrap": ["etcd", "etcd"],
  // its name on machines that release 0.1.0 created
  "etcd birth": ["etcd", "etcd"],
  etcd: ["etcd", "control-plane"],
  components: ["control-plane", "control-plane"],
  "api server": ["control-plane", "joining"],
  role: ["joining", "joining"],
  trust: ["joining", "joining"],
  join: ["joining", "joining"],
  kubelet: ["joining", "joining"],
  certificate: ["joining", "joining"],
  scrub: ["joining", "joining"],
};

const hasBooted = (marker: Marker | undefined): boolean => marker?.stage === "ready" && marker.ok === true;

/** `state` is Docker's. The marker comes before the Node: a replaced control plane machine inherits a Node that may still be Ready. */
export function nodePhase(state: string, marker: Marker | undefined, node: KubeObject | undefined): NodePhase {
  if (state !== "running") return state === "created" ? "booting" : "stopped";
  if (!hasBooted(marker)) return stagePhases[marker?.stage ?? ""]?.[marker?.ok ? 1 : 0] ?? "booting";
  if (!node) return "joining";
  if (isUnschedulable(node)) return "cordoned";
  return readiness(node).ready ? "ready" : "not-ready";
}

interface Container {
  readonly Id: string;
  readonly Names: readonly string[];
  readonly State: string;
}

export type PhaseReader = (nodes: readonly KubeObject[], signal: AbortSignal) => Promise<ReadonlyMap<string, NodePhase>>;

/** The reader returns the phases by node name, which is also the name of the machine's container. */
export function createPhaseReader(engine: Engine, cluster: string): PhaseReader {
  // Docker starts a process for every file that it reads, so a marker is not read again once the boot is complete
  const markers = new Map<string, Marker | undefined>();
  return async (nodes, signal) => {
    const docker = engine.withSignal(signal);
    const query = { all: true, filters: filterOf(cluster, "machine") };
    const phases = new Map<string, NodePhase>();
    for (const { Id, Names, State } of await docker.json<readonly Container[]>("/containers/json", { query })) {
      const name = Names[0]?.replace(/^\//, "");
      if (!name) continue;
      if (State === "running" && !hasBooted(markers.get(Id))) markers.set(Id, readMarker(await readMachineFile(docker, Id, markerFile)));
      const node = nodes.find(({ metadata }) => metadata.name === name);
      phases.set(name, nodePhase(State, markers.get(Id), node));
    }
    return phases;
  };
}
