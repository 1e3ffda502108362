// The plan of honest_hosted_control_plane: refuses what would lose data or trust, and decides whether a restart waits for the window.

import { keyKinds } from "../../clients/pki/keyring.js";
import { parsePki } from "../../cluster/lifecycle/boot/document.js";
import { controlPlaneVersionProblem, type Running } from "../../cluster/lifecycle/rollout/versions.js";
import { namesOf } from "../../terraform/framework/decode.js";
import { type Diagnostic, error, warning } from "../../terraform/framework/diagnostic.js";
import { equalValues } from "../../terraform/framework/equal.js";
import { proposePlan } from "../../terraform/framework/plan.js";
import type { Context, PlanRequest, PlanResponse } from "../../terraform/framework/resource.js";
import { hasUnknown, isUnknown, known, unknown } from "../../terraform/framework/value.js";
import { keyRotationRefused } from "../shared/key-rotation.js";
import { versionRefused } from "../shared/messages.js";
import { isReplacementAllowed, replaceVariable } from "../shared/overrides.js";
import { desiredRevision, lettersOf, restoreNumberOf } from "./input.js";
import type { Hosted } from "./schema.js";
import { controlPlaneSchema, decodeHosted } from "./schema.js";

/** The private state: what the last refresh or apply found. */
export interface Observed {
  readonly running?: Running;
  readonly allReady?: boolean;
  /** When the closed maintenance window opens; absent while it is open. */
  readonly opens?: string;
}

/** The namespaces whose members this process has read. A create that is planned for one of them is half of a replacement. */
export const refreshed = ({ once, oncePerWalk }: Context): Set<string> => (oncePerWalk ?? once)("hosted/refreshed", () => new Set());

const outputs: readonly (keyof Hosted)[] = ["id", "revision", "running_version", "pending", "pending_count"];
const longestRestoreMs = 7 * 86_400_000;
const differs = (prior: Hosted, proposed: Hosted, name: keyof Hosted): boolean =>
  !hasUnknown(proposed[name]) && !equalValues(prior[name], proposed[name]);

function fixedProblems(prior: Hosted, proposed: Hosted): readonly Diagnostic[] {
  const refuse = (name: keyof Hosted, why: string): Diagnostic =>
    error("hosted-change-refused", `Cannot change ${name}`, `Cluster ${prior.cluster}: ${why}. Nothing was changed.`, [name]);
  const from = (name: keyof Hosted): string =>
    `${name} is ${JSON.stringify(proposed[name])}, but the members have ${JSON.stringify(prior[name])}`;
  const uid = parsePki(decodeHosted(proposed).pki)?.uid;
  return [
    ...(["cluster", "shard", "namespace", "port_set", "pod_ipv4_cidr", "service_ipv4_cidr"] as const)
      .filter((name) => differs(prior, proposed, name))
      .map((name) => refuse(name, `${from(name)}. Set it back; to change the shard, use control_plane.move`)),
    ...(!isUnknown(proposed.volume_gib) && decodeHosted(proposed).volume_gib < decodeHosted(prior).volume_gib
      ? [refuse("volume_gib", `${from("volume_gib")}, and a volume cannot shrink`)]
      : []),
    ...(uid !== undefined && uid !== parsePki(decodeHosted(prior).pki)?.uid
      ? [refuse("pki", "pki belongs to another cluster than the members' volumes. Destroy the cluster before you create its CAs again")]
      : []),
  ];
}

function restoreDiagnostics(prior: Hosted | null, proposed: Hosted, now: number): readonly Diagnostic[] {
  const wanted = restoreNumberOf(proposed);
  const held = restoreNumberOf(prior);
  const refuse = (why: string, path: string): readonly Diagnostic[] => [
    error("restore-refused", "Cannot restore this snapshot", `Cluster ${proposed.cluster}: ${why}. Nothing was changed.`, [path]),
  ];
  if (hasUnknown(proposed.restore) || hasUnknown(proposed.restore_source) || wanted === held) return [];
  if (wanted < held)
    return refuse(`restore.number is ${wanted || "not set"}, but the members have ${held}. The number must never decrease`, "restore");
  if (proposed.move !== null) return prior === null ? [] : refuse("a migration is under way. Finish or reverse it first", "restore");
  const source = decodeHosted(proposed).restore_source;
  if (source === null)
    return refuse(
      "restore.number was increased, but restore.url and restore.not_after are missing. Run honest-paas snapshot restore to get them",
      "restore",
    );
  const deadline = source.not_after;
  const left = Date.parse(deadline) - now;
  if (!(left > 0 && left <= longestRestoreMs))
    return refuse(`restore.not_after is ${deadline}. Set a time within the next 7 days`, "restore_source");
  const detail = `All members restart at once, from the snapshot of restore number ${wanted}. All writes made after the snapshot are lost, and the API is unavailable until the first member is up. The current data on their volumes is moved aside, not deleted.`;
  return [warning("restore-planned", `Cluster ${proposed.cluster} will be restored from a snapshot`, detail)];
}

/** A member that is two states behind another cannot read its Secrets or verify its certificates and tokens. */
function skippedStepProblems(prior: Hosted, proposed: Hosted): readonly Diagnostic[] {
  if (!prior.pending_count) return [];
  const why = "the members have not all restarted with the previous state. Set it back and apply until no update is pending";
  return keyKinds.flatMap((kind) => {
    const [before, wanted] = [prior, proposed].map(({ api_server }) => known(known(api_server)?.[kind])?.state);
    const isStep = before && wanted && wanted !== before && wanted !== "create";
    return isStep ? [keyRotationRefused(decodeHosted(prior).cluster, kind, why, ["api_server", kind])] : [];
  });
}

/** Why the members stay as they are in this apply; null if they may be restarted. A repair, a restore and a CA rotation never wait. */
function waitReason(prior: Hosted, planned: Hosted, observed: Observed): Diagnostic | null {
  const waits = (code: string, why: string) =>
    warning(code, "Rolling update is pending", `Cluster ${prior.cluster}, control plane: ${why}.`);
  if (planned.move !== null) return waits("rollout-waiting", "the members restart after the migration");
  const isUrgent =
    prior.revision === "" || !observed.allReady || (["restore", "rotation"] as const).some((name) => differs(prior, planned, name));
  if (isUrgent || observed.opens === undefined || planned.window === null) return null;
  return waits("rollout-outside-window", `the maintenance window is closed; it opens at ${observed.opens}`);
}

const replacementRefused = (cluster: string): Diagnostic =>
  error(
    "hosted-change-refused",
    "Cannot replace a running control plane",
    `A replacement would delete the etcd volumes of cluster ${cluster}. To restart a member, delete its pod. To start again with an empty cluster, destroy the cluster, or set ${replaceVariable}=${cluster}.`,
  );

export async function planControlPlane(
  { prior, config, proposed: given, private: held }: PlanRequest<Hosted>,
  context: Context,
): Promise<PlanResponse<Hosted>> {
  if (config === null || given === null) return { planned: null };
  const observed = held as Observed;
  // `born` becomes true in the first refresh, and matters only in a create.
  const keepsBorn = prior !== null && typeof prior.born === "boolean" && typeof config.born === "boolean";
  const proposed = keepsBorn ? (proposePlan(controlPlaneSchema, { ...config, born: prior.born }, prior) as Hosted) : given;
  const { cluster, namespace } = decodeHosted(proposed);
  const version = known(proposed.version);
  const skew = version === null ? null : controlPlaneVersionProblem(version, prior === null ? {} : (observed.running ?? {}));
  const diagnostics = [
    ...(skew ? [versionRefused(cluster, skew, ["version"])] : []),
    ...restoreDiagnostics(prior, proposed, context.clock.now()),
    ...(prior === null ? [] : [...fixedProblems(prior, proposed), ...skippedStepProblems(prior, proposed)]),
    ...(prior === null && refreshed(context).has(namespace) && !isReplacementAllowed(cluster) ? [replacementRefused(cluster)] : []),
  ];
  const isKnown = namesOf(proposed).every((name) => outputs.includes(name) || !hasUnknown(proposed[name]));
  if (prior === null || !isKnown || diagnostics.some(({ severity }) => severity === "error"))
    return { planned: { ...proposed, id: prior?.id ?? unknown }, private: held, diagnostics };
  const { revision } = await desiredRevision(proposed);
  const letters = lettersOf(proposed);
  const current: Partial<Hosted> = { id: prior.id, revision, running_version: version, pending: null, pending_count: 0 };
  const kept: Partial<Hosted> = { ...current, revision: prior.revision, running_version: prior.running_version };
  const wait = prior.revision === revision ? null : waitReason(prior, proposed, observed);
  // A move's source loses its members one by one, which is no drift.
  if (proposed.move === "leaves") return { planned: { ...proposed, ...kept }, private: held, diagnostics };
  if (wait && prior.revision !== "") {
    const pending: Partial<Hosted> = { pending: revision, pending_count: letters.length };
    return { planned: { ...proposed, ...kept, ...pending }, private: held, diagnostics: [...diagnostics, wait] };
  }
  return { planned: { ...proposed, ...current }, private: held, diagnostics };
}
