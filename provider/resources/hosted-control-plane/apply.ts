// Create, update, read and delete of honest_hosted_control_plane.

import { secret } from "../../clients/kube/object.js";
import { describeFailure, type Failure } from "../../clients/kube/outcome.js";
import { memberObjects } from "../../cluster/hosted/members/layout.js";
import { describeUnready, type MemberState, readMembers } from "../../cluster/hosted/members/observe.js";
import { type Operation, retrying } from "../../cluster/hosted/members/operation.js";
import { applySettings, reconcile } from "../../cluster/hosted/members/reconcile.js";
import { deleteControlPlane } from "../../cluster/hosted/members/remove.js";
import { expandVolumes, readClaims } from "../../cluster/hosted/members/volumes.js";
import { oldestOf } from "../../cluster/lifecycle/rollout/versions.js";
import { formatOpening, windowState } from "../../cluster/lifecycle/rollout/window.js";
import { type Diagnostic, error, warning } from "../../terraform/framework/diagnostic.js";
import type { ApplyRequest, Context, DeleteRequest, ReadRequest, StateResponse } from "../../terraform/framework/resource.js";
import { accessFrom } from "../shared/access.js";
import { capital } from "../shared/messages.js";
import { isLost, isSnapshotSkipped, lostVariable } from "../shared/overrides.js";
import { clusterClient, operationOptions } from "../shared/session.js";
import { timeoutMs } from "../shared/timeouts.js";
import { windowOf } from "../shared/window.js";
import { controlPlaneInput, desiredRevision, lettersOf, placementOf } from "./input.js";
import { type Observed, refreshed } from "./plan.js";
import type { Hosted } from "./schema.js";
import { decodeHosted } from "./schema.js";
import { volumesLost } from "./validate.js";

const managementClient = (value: Hosted, context: Context) => clusterClient(context, accessFrom({ access: value.management }));

const operationOn = (value: Hosted, verb: "create" | "update" | "delete", context: Context): Operation => ({
  ...operationOptions(context, timeoutMs(decodeHosted(value), verb), { cluster: decodeHosted(value).cluster }),
  client: managementClient(value, context),
  input: placementOf(value),
  everyMs: 500,
});

const notApplied = (value: Hosted, failure: Failure): Diagnostic =>
  error(
    "hosted-control-plane-failed",
    `Cannot apply the control plane of cluster ${value.cluster}`,
    `${capital(describeFailure(failure))}. The next apply continues from here. Its pods are in namespace ${value.namespace} of the management cluster; the container "agent" logs what a member waits for.`,
  );

const notExpanded = (prior: Hosted, planned: Hosted, failure: Failure): Diagnostic =>
  error(
    "hosted-change-refused",
    `Cannot expand the etcd volumes of cluster ${prior.cluster} to ${planned.volume_gib} GiB`,
    `${capital(describeFailure(failure))}. The members are unchanged. Set the size back to ${prior.volume_gib}, or migrate to a shard whose StorageClass allows expansion.`,
    ["volume_gib"],
  );

/** A failed create stores nothing: a tainted resource would be replaced, and its volumes deleted. */
export async function applyControlPlane(
  { prior, planned, private: held }: ApplyRequest<Hosted>,
  context: Context,
): Promise<StateResponse<Hosted>> {
  const refused = (diagnostic: Diagnostic): StateResponse<Hosted> => ({ state: prior, private: held, diagnostics: [diagnostic] });
  const input = controlPlaneInput(planned, prior);
  const revision = await desiredRevision(planned);
  const base = operationOn(planned, prior === null ? "create" : "update", context);
  const operation = { ...base, input, revision, skipSnapshot: isSnapshotSkipped(input.cluster) };
  const members = await retrying(operation, "reading the members", () => readMembers(base.client, input, { signal: base.signal }));
  if (!members.ok) return refused(notApplied(planned, members.failure));
  // First: a member with a full volume never becomes ready, and a size that is stored cannot be taken back.
  if (prior !== null && input.move !== "leaves" && input.volumeGib > decodeHosted(prior).volume_gib) {
    const expanded = await expandVolumes(operation);
    if (!expanded.ok)
      return refused(
        expanded.failure.kind === "status" ? notExpanded(prior, planned, expanded.failure) : notApplied(planned, expanded.failure),
      );
  }
  if (prior !== null && (input.move === "leaves" || typeof planned.pending === "string")) {
    const applied = await applySettings(operation, members.value);
    return applied.ok ? { state: planned, private: held } : refused(notApplied(planned, applied.failure));
  }
  if (!input.mayBootstrap && input.restoreSource === null && input.move === null) {
    const claims = await readClaims(operation);
    if (!claims.ok) return refused(notApplied(planned, claims.failure));
    if (claims.value.length === 0) return refused(volumesLost(input.cluster, input.namespace));
  }
  const reconciled = await reconcile(operation, members.value);
  if (!reconciled.ok) return refused(notApplied(planned, reconciled.failure));
  const outputs: Partial<Hosted> = {
    id: input.namespace,
    revision: revision.revision,
    running_version: input.version,
    pending: null,
    pending_count: 0,
  };
  const running = Object.fromEntries(input.letters.map((letter) => [letter, input.version]));
  return { state: { ...planned, ...outputs }, private: { ...held, running, allReady: true } satisfies Observed };
}

/** Empty unless the wanted members, and no others, run one revision. While a restart waits, so does a change of their number. */
function commonRevision(state: Hosted, members: readonly MemberState[]): string {
  const revisions = new Set(members.flatMap(({ revision, templateRevision }) => [revision, templateRevision]));
  const isComplete = state.pending !== null || members.map(({ letter }) => letter).join() === lettersOf(state).join();
  return isComplete && revisions.size === 1 ? ([...revisions][0] ?? "") : "";
}

export async function readControlPlane({ state, private: held }: ReadRequest<Hosted>, context: Context): Promise<StateResponse<Hosted>> {
  const client = managementClient(state, context);
  const place = placementOf(state);
  const call = { signal: context.signal };
  const unread = (failure: Failure): StateResponse<Hosted> => {
    const detail = `${capital(describeFailure(failure))}. The members keep serving without it. The state is unchanged, and changes to the control plane fail until the host that runs Terraform can reach ${client.endpoint}.`;
    const summary = `The management cluster of ${place.cluster} could not be read`;
    return { state, private: held, diagnostics: [warning("cluster-unreadable", summary, detail)] };
  };
  const [members, settings] = await Promise.all([
    readMembers(client, place, call),
    client.get(secret(memberObjects.settings, place.namespace), call),
  ]);
  if (!members.ok) return unread(members.failure);
  if (!settings.ok) return unread(settings.failure);
  if (members.value.length > 0) refreshed(context).add(place.namespace);
  const window = windowOf(state);
  const { open, opens } = windowState(window, client.now());
  const unready = describeUnready(members.value);
  const observed: Observed = {
    running: Object.fromEntries(members.value.map(({ name, version }) => [name, version])),
    allReady: unready === "",
    ...(open || window === null ? {} : { opens: opens ? formatOpening(window, opens) : "an unknown time" }),
  };
  if (state.move === "leaves") return { state, private: { ...observed } };
  const found: Partial<Hosted> = {
    revision: settings.value ? commonRevision(state, members.value) : "",
    running_version: oldestOf(members.value.flatMap(({ version }) => version ?? [])) ?? state.running_version,
  };
  const unwell = warning("hosted-members-unready", `Cluster ${place.cluster} has members that do not serve`, `${unready}.`);
  return { state: { ...state, ...found }, private: { ...observed }, diagnostics: unready && state.move === null ? [unwell] : [] };
}

export async function removeControlPlane({ prior }: DeleteRequest<Hosted>, context: Context): Promise<StateResponse<Hosted>> {
  const { shard, cluster } = placementOf(prior);
  if (isLost(shard)) return { state: null };
  const deleted = await deleteControlPlane(operationOn(prior, "delete", context));
  if (deleted.ok) return { state: null };
  const detail = `${capital(describeFailure(deleted.failure))}. Run it again to continue. If the management cluster is lost for good, set ${lostVariable}=${shard}.`;
  return {
    state: prior,
    diagnostics: [error("hosted-control-plane-failed", `Cannot delete the control plane of cluster ${cluster}`, detail)],
  };
}
