// How many more clusters fit into a shard, and which shard should take the next. Pure.
import { type HostedSize, memberSizes } from "../../../../constructs/spec/hosted-names.js";
import { isNewerKit } from "./admission.js";
import { offersVersion, type ShardSettings } from "./settings.js";

const resources = ["memory", "cpu", "pods", "volumes"] as const;

/** Bytes, cores, pods and volume attachments. */
export type Amounts = Readonly<Record<(typeof resources)[number], number>>;

/** A node that can take the shard's members. */
export interface NodeRoom {
  readonly zone: string | null;
  readonly free: Amounts;
  /** What the members on it need elsewhere if it is lost. */
  readonly members: Amounts;
}

export interface ShardRoom {
  readonly settings: ShardSettings;
  readonly clusters: number;
  readonly nodes: readonly NodeRoom[];
  /** What is promised to members that have no node yet. */
  readonly unscheduled: Amounts;
  readonly freePorts: number;
}

export interface Demand {
  readonly size: HostedSize;
  readonly replicas: number;
  /** Empty for all zones. */
  readonly zones: readonly string[];
}

export interface Room {
  readonly clusters: number;
  /** What runs out first. */
  readonly limit: "slots" | "ports" | "nodes" | keyof Amounts;
}

/** The API and konnectivity. */
export const portsPerCluster = 2;

export const memberAmounts = (size: HostedSize): Amounts => ({
  memory: memberSizes[size].memoryMib * 2 ** 20,
  cpu: memberSizes[size].cpuMillis / 1000,
  pods: 1,
  volumes: 1,
});

export const amountsOf = (amount: (resource: keyof Amounts) => number): Amounts =>
  Object.fromEntries(resources.map((resource) => [resource, amount(resource)])) as Amounts;

/** Cores are sums of fractions. */
const rounding = 1e-6;

/** The members that fit after the worst loss of one node, as far as `counted` goes. */
function membersFitting(nodes: readonly NodeRoom[], unscheduled: Amounts, need: Amounts, counted: readonly (keyof Amounts)[]): number {
  const fits = nodes.map(({ free }) => Math.max(0, Math.min(...counted.map((name) => Math.floor(free[name] / need[name] + rounding)))));
  const taken = (amounts: Amounts): number => Math.max(...counted.map((name) => Math.ceil(amounts[name] / need[name] - rounding)));
  const without = (lost: number): number => fits.reduce((sum, fit, index) => (index === lost ? sum : sum + fit), 0);
  return Math.min(...nodes.map(({ members }, lost) => without(lost) - taken(members))) - taken(unscheduled);
}

export function roomOf(shard: ShardRoom, { size, replicas, zones }: Demand): Room {
  const nodes = shard.nodes.filter(({ zone }) => zones.length === 0 || zones.includes(zone ?? ""));
  const fitting = (counted: readonly (keyof Amounts)[]): number =>
    nodes.length < 2 ? 0 : membersFitting(nodes, shard.unscheduled, memberAmounts(size), counted) / replicas;
  const scarcest = resources.reduce((a, b) => (fitting([b]) < fitting([a]) ? b : a));
  const limits: readonly Room[] = [
    { limit: "slots", clusters: shard.settings.capacity - shard.clusters },
    { limit: "ports", clusters: shard.freePorts / portsPerCluster },
    { limit: nodes.length < 2 ? "nodes" : scarcest, clusters: fitting(resources) },
  ];
  return limits
    .map(({ limit, clusters }) => ({ limit, clusters: Math.max(0, Math.floor(clusters)) }))
    .reduce((a, b) => (b.clusters < a.clusters ? b : a));
}

export interface Request extends Demand {
  /** Of Kubernetes. */
  readonly version: string;
  /** Of honest-paas. */
  readonly kitVersion: string;
}

export interface Candidate extends Room {
  readonly shard: string;
  /** Why it cannot take the cluster; null if it can. */
  readonly refusal: string | null;
}

const shortages: Readonly<Record<Room["limit"], string>> = {
  slots: "all its slots are taken",
  ports: "its management cluster has no free node ports",
  nodes: "it has fewer than two usable nodes, so it would not survive the loss of one",
  memory: "it would lack memory with one node lost",
  cpu: "it would lack CPU with one node lost",
  pods: "it would reach its nodes' pod limit with one node lost",
  volumes: "it would reach its nodes' volume attachment limit with one node lost",
};

function refusalOf({ settings, nodes }: ShardRoom, room: Room, request: Request): string | null {
  if (settings.state !== "open") return `it is ${settings.state}`;
  if (isNewerKit(settings.kit_version, request.kitVersion)) return `it needs honest-paas ${settings.kit_version} or later`;
  if (!offersVersion(settings, request.version)) return `it offers only Kubernetes ${settings.versions.join(", ")}`;
  const missing = request.zones.filter((wanted) => !nodes.some(({ zone }) => zone === wanted));
  if (missing.length > 0) return `it has no usable node in zone ${missing.join(", ")}`;
  return room.clusters === 0 ? shortages[room.limit] : null;
}

/** Those that can take the cluster come first, the one with the most room at the top. Ties keep their order. */
export const rankShards = (shards: readonly ShardRoom[], request: Request): readonly Candidate[] =>
  shards
    .map((shard) => {
      const room = roomOf(shard, request);
      return { shard: shard.settings.name, ...room, refusal: refusalOf(shard, room, request) };
    })
    .sort((a, b) => Number(a.refusal !== null) - Number(b.refusal !== null) || b.clusters - a.clusters);
