// Create, update and delete of honest_addon.

import type { Access } from "../../clients/kube/access.js";
import type { Conflicts } from "../../clients/kube/apply-object.js";
import { describeKey, type ObjectKey } from "../../clients/kube/object.js";
import { awaitCatalogueAddon } from "../../cluster/addons/catalogue/ready.js";
import { type Install, installAddon } from "../../cluster/addons/install.js";
import { AddonFailed, type AddonOperation, attempt } from "../../cluster/addons/operation.js";
import type { Pruned } from "../../cluster/addons/prune.js";
import { type AddonRecord, readRecord } from "../../cluster/addons/record.js";
import { surveyAddons } from "../../cluster/addons/survey.js";
import { uninstallAddon } from "../../cluster/addons/uninstall.js";
import { type Diagnostic, warning } from "../../terraform/framework/diagnostic.js";
import type { ApplyRequest, Context, DeleteRequest, StateResponse } from "../../terraform/framework/resource.js";
import { isUnknown, known, unknownAsNull } from "../../terraform/framework/value.js";
import { accessKey, clusterClient, operationOptions } from "../shared/session.js";
import { type Desired, desiredOf } from "./desired.js";
import { failureOf, redactor } from "./failure.js";
import { observed } from "./observe.js";
import { isSettled } from "./plan.js";
import { render, valuesOf } from "./rendering.js";
import type { Addon } from "./schema.js";
import { addonTimeoutMs, decodeAddon, isBeingCreated } from "./schema.js";
import { targetOf } from "./target.js";
import { notAHandle } from "./validate.js";

const modes: Readonly<Record<string, Conflicts>> = { NONE: "fail", OVERWRITE: "overwrite", PRESERVE: "preserve" };

/** Runs the calls with one key one after the other. */
function inTurn<T>(context: Context, key: string, work: () => Promise<T>): Promise<T> {
  const queue = context.once(`addon/queue/${key}`, (): { last: Promise<unknown> } => ({ last: Promise.resolve() }));
  const result = queue.last.then(work);
  queue.last = result.catch(() => undefined);
  return result;
}

const addonKey = (access: Access, value: Addon): string => `${accessKey(access)}/${value.addon_name}`;
/** The addons that this process has created. */
const created = (context: Context): Set<string> => context.once("addon/created", () => new Set<string>());

async function operationOf(value: Addon, access: Access, verb: "create" | "update" | "delete", context: Context): Promise<AddonOperation> {
  const { addon_name: name, cluster_name: cluster } = decodeAddon(value);
  const options = operationOptions(context, addonTimeoutMs(value, verb), { cluster: cluster ?? "" });
  const redact = await redactor(value);
  return { ...options, log: (line) => options.log(redact(line)), name, client: clusterClient(context, access) };
}

const listed = (keys: readonly ObjectKey[]): string => keys.map(describeKey).join(", ");

function leftBehind(name: string, { kept, stuck }: Pruned): readonly Diagnostic[] {
  const why =
    "Deleting CRDs, Namespaces, volumes and objects with helm.sh/resource-policy: keep could lose data. Delete them with kubectl.";
  const finalizers = "The cluster has no worker to run their controller. Check the cloud for resources that it created for them.";
  return [
    ...(kept.length > 0 ? [warning("addon-objects-kept", `Objects of addon ${name} were kept`, `${listed(kept)}. ${why}`)] : []),
    ...(stuck.length > 0
      ? [warning("addon-objects-stuck", `Objects of addon ${name} are terminating`, `${listed(stuck)}. ${finalizers}`)]
      : []),
  ];
}

function installOf(planned: Addon, desired: Desired, operation: AddonOperation, access: Access) {
  const { catalogue, namespace, source, name } = desired;
  const { client } = operation;
  const chartDigest = known(planned.chart_digest);
  const ready =
    catalogue && (() => awaitCatalogueAddon(catalogue.name, client, { addonName: name, namespace, values: valuesOf(desired) }, operation));
  return {
    digest: known(planned.input_digest) ?? "",
    namespace,
    chartDigest,
    wait: planned.wait !== false,
    awaitReady: ready ?? undefined,
    source: catalogue ? "catalogue" : source.kind === "chart" ? "chart" : "manifest",
    version: catalogue?.version ?? (source.kind === "chart" ? (source.chart.version ?? null) : null),
    render: (revision: number) => render(desired, chartDigest, { client, access }, revision),
    // Node groups are created at the same time as an addon that refers to their cluster.
    expectsWorkers: planned.cluster !== null,
  } satisfies Partial<Install>;
}

export async function applyAddon({ prior, planned }: ApplyRequest<Addon>, context: Context): Promise<StateResponse<Addon>> {
  // Only a setting has changed, such as a timeout.
  if (!isUnknown(planned.status)) return { state: planned };
  const target = targetOf(planned, context);
  const access = target?.access;
  if (!target || !access) return { state: prior, diagnostics: [notAHandle] };
  const isFirst = prior === null || isBeingCreated(prior);
  let record: AddonRecord | undefined;
  return inTurn(context, addonKey(access, planned), async () => {
    const operation = await operationOf(planned, access, prior ? "update" : "create", context);
    const { client, signal, name } = operation;
    const finish = async (done: AddonRecord): Promise<Addon> => {
      const survey = await attempt(operation, () => surveyAddons(client, { signal }));
      return { ...planned, ...observed(done, survey.live) };
    };
    try {
      // New credentials alone, as in a CA rotation, must not wait for the addon's health.
      const current = prior && isSettled(prior) ? await attempt(operation, () => readRecord(client, name, { signal })) : undefined;
      if (current?.phase === "complete" && current.digest === planned.input_digest) return { state: await finish(current) };
      const installed = await installAddon(operation, {
        ...installOf(planned, desiredOf(planned, target, context), operation, access),
        isNew: prior === null,
        conflicts: modes[known(isFirst ? planned.resolve_conflicts_on_create : planned.resolve_conflicts_on_update) ?? ""] ?? "fail",
        exclusively: (work) => inTurn(context, accessKey(access), work),
        onRecord(written) {
          record = written;
          if (prior === null) created(context).add(addonKey(access, planned));
        },
      });
      const waits = installed.needsWorker ? [needsWorker(name)] : [];
      return { state: await finish(installed.record), diagnostics: [...leftBehind(name, installed), ...waits] };
    } catch (cause) {
      const advice = record ? "What was applied stays, and the next apply continues from here." : "Nothing was changed.";
      const diagnostics = [await failureOf(cause, planned, context, advice)];
      if (!record) return { state: prior, diagnostics };
      // The prior inputs make the next plan show the change again. `preserve` is the way out of a deletion that cannot finish.
      const kept = prior && prior.status !== "IMPORTED" ? { ...prior, preserve: planned.preserve } : planned;
      return { state: unknownAsNull({ ...kept, status: isFirst ? "CREATE_FAILED" : "UPDATE_FAILED" }), diagnostics };
    }
  });
}

export async function deleteAddon({ prior, private: marks }: DeleteRequest<Addon>, context: Context): Promise<StateResponse<Addon>> {
  const access = targetOf(prior, context)?.access;
  // Terraform replaces an addon whose creation failed. The next create resumes it.
  if (!access || (marks.how !== "leave" && isBeingCreated(prior))) return { state: null };
  return inTurn(context, addonKey(access, prior), async () => {
    // Another resource has taken over the name, as with create_before_destroy.
    if (created(context).has(addonKey(access, prior))) return { state: null };
    const operation = await operationOf(prior, access, "delete", context);
    try {
      const left = await uninstallAddon(operation, prior.preserve === true);
      const skipped = left.skippedHooks.length > 0 ? [hooksSkipped(operation.name, left.skippedHooks)] : [];
      return { state: null, diagnostics: prior.preserve === true ? [] : [...leftBehind(operation.name, left), ...skipped] };
    } catch (cause) {
      if (cause instanceof AddonFailed && cause.code === "unreachable") return { state: null, diagnostics: [notDeleted(prior, cause)] };
      const advice = "The next apply continues the deletion. To leave the objects in the cluster, run terraform state rm on the addon.";
      return { state: prior, diagnostics: [await failureOf(cause, prior, context, advice)] };
    }
  });
}

const needsWorker = (name: string): Diagnostic =>
  warning(
    "addon-needs-worker",
    `Addon ${name} is waiting for a worker`,
    "Its objects are applied. Its pods start when the cluster has a worker.",
  );

const hooksSkipped = (name: string, hooks: readonly string[]): Diagnostic =>
  warning("addon-hooks-skipped", `Hooks of addon ${name} did not run`, `The cluster has no worker to run ${hooks.join(", ")}.`);

/** An error would make a dead cluster impossible to destroy, because its addons are deleted first. */
const notDeleted = (prior: Addon, cause: AddonFailed): Diagnostic =>
  warning(
    "addon-not-deleted",
    `Addon ${prior.addon_name} was removed only from the state`,
    `Its objects were not deleted, because ${cause.message}. If the cluster is being destroyed, check the cloud for load balancers and volumes of the addon. Otherwise honest-paas status still lists the addon: add it to the configuration, apply, and remove it again.`,
  );
