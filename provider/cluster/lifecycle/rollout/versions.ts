// The version skew policy: every comparison of a desired Kubernetes version with a running one is made here. It uses what the
// machines report, never Terraform's state, because a pending revision is in the state but on no machine yet. Pure.
import type { Problem } from "../../../../constructs/spec/problem.js";
import {
  compareVersions,
  nextVersions,
  parseVersion,
  skewProblem,
  unsupported,
  upgradeProblem,
  type Version,
} from "../../../../constructs/spec/version.js";
import { list, withVerb } from "./name-list.js";

/** Versions by control plane node or by node group; null if none was reported. */
export type Running = Readonly<Record<string, string | null>>;

interface Seen {
  readonly name: string;
  readonly text: string;
  readonly version: Version;
}

const seenOf = (running: Running): readonly Seen[] =>
  Object.entries(running)
    .flatMap(([name, text]) => {
      const version = parseVersion(text ?? "");
      return text === null || version === null ? [] : [{ name, text, version }];
    })
    .sort((a, b) => compareVersions(a.version, b.version) || (a.name < b.name ? -1 : 1));

const versionPath = ["version"] as const;

/**
 * Why control plane nodes at the `running` versions cannot move to `wanted`; null if they can. If none has reported a version,
 * the cluster has none yet and any supported version is allowed.
 *
 * An upgrade may go one minor version beyond the oldest API server, because API servers must not differ by more. A downgrade is
 * refused, except to roll back an upgrade that has just begun: one node is upgraded and another still serves the old version.
 */
export function controlPlaneVersionProblem(wanted: string, running: Running): Problem | null {
  const seen = seenOf(running);
  const [oldest] = seen;
  const newest = seen.at(-1);
  if (oldest === undefined || newest === undefined) return unsupported(wanted, versionPath);
  // No change. A cluster may keep running a version that honest-paas no longer supports.
  if (seen.every(({ text }) => text === wanted)) return null;
  const target = parseVersion(wanted);
  const unknown = unsupported(wanted, versionPath);
  if (unknown !== null || target === null) return unknown && withAllowedUpgrades(unknown, newest.text);

  const newer = seen.filter(({ version }) => compareVersions(version, target) > 0);
  const isRollback = newer.length === 1 && seen.some(({ text }) => text === wanted);
  if (newer.length > 0 && !isRollback) {
    const problem = upgradeProblem(newest.text, wanted, versionPath);
    const who = withVerb(
      newer.map(({ name }) => name),
      "runs",
      "run",
    );
    return problem && { ...problem, message: `is older than the ${newest.text} that ${who}; Kubernetes does not support downgrades` };
  }
  return upgradeProblem(oldest.text, wanted, versionPath);
}

/** Limits the allowed versions to those reachable from `from`, and drops a fix that suggests another one. */
function withAllowedUpgrades({ fix, ...problem }: Problem, from: string): Problem {
  const next = nextVersions(from);
  const leads = fix !== undefined && next.some((version) => fix.endsWith(version));
  return { ...problem, allowed: next.join(", "), ...(leads ? { fix } : {}) };
}

/** The oldest of the versions; null if none can be parsed. */
export const oldestOf = (versions: readonly string[]): string | null =>
  seenOf(Object.fromEntries(versions.map((version) => [version, version])))[0]?.text ?? null;

/** Why a control plane at version `control` would be too far ahead of the kubelets of a node group; null if it would not. */
export function leftBehind(control: string, kubelets: Running): Problem | null {
  const late = seenOf(kubelets).filter(({ text, version }) => {
    const target = parseVersion(control);
    // A newer kubelet implies a control plane downgrade, which controlPlaneVersionProblem checks.
    return target !== null && compareVersions(version, target) < 0 && skewProblem(control, text, versionPath) !== null;
  });
  if (late.length === 0) return null;
  const names = list(late.map(({ name }) => name));
  return {
    code: "version.skew",
    path: versionPath,
    message: `is more than three minor versions newer than the kubelets of node group ${names} (${late[0]?.text})`,
    got: control,
    fix: `upgrade node group ${names} first`,
  };
}

/** Why the cluster cannot move to `wanted`, given its control plane nodes and the oldest kubelet of each node group; null if it can. */
export const clusterVersionProblem = (wanted: string, seen: { readonly running: Running; readonly kubelets: Running }): Problem | null =>
  controlPlaneVersionProblem(wanted, seen.running) ?? leftBehind(wanted, seen.kubelets);

/** Why a worker cannot run `worker` under a control plane at `control`: it is newer, or more than three minor versions older. */
export const workerVersionProblem = (control: string, worker: string, path: Problem["path"]): Problem | null =>
  skewProblem(control, worker, path);

/** Why no new machine can be created at `version`; null if one can. */
export const newMachineVersionProblem = (version: string): Problem | null => unsupported(version, versionPath);

/** The distinct versions of the API servers, oldest first, if they differ (as they do during an upgrade); otherwise empty. */
export function mixedVersions(versions: readonly string[]): readonly string[] {
  const distinct = [...new Set(versions)].sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
  return distinct.length > 1 ? distinct : [];
}

type Nodes = Readonly<Record<string, { readonly version: string | null }>>;

/** The version that each of the named nodes reports. */
export const runningVersions = (names: readonly string[], nodes: Nodes): Running =>
  Object.fromEntries(names.map((name) => [name, nodes[name]?.version ?? null]));

/** The control plane nodes that a kubelet at `wanted` would be newer than, including those that report no version. */
export const controlPlaneNodesOlderThan = (wanted: string, members: readonly string[], nodes: Nodes): readonly string[] =>
  members.filter((member) => isOlder(nodes[member]?.version ?? null, wanted));

/** More lenient than parseVersion, so that a suffix in a reported version cannot block workers forever. */
function isOlder(running: string | null, wanted: string): boolean {
  if (running === null) return true;
  const parts = (version: string): readonly number[] => version.split(".").map((part) => Number.parseInt(part, 10) || 0);
  const a = parts(running);
  const b = parts(wanted);
  const at = [0, 1, 2].find((n) => (a[n] ?? 0) !== (b[n] ?? 0));
  return at !== undefined && (a[at] ?? 0) < (b[at] ?? 0);
}
