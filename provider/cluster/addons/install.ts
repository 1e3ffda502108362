// Installs, upgrades or repairs an addon. The record in the cluster is written before each stage, so that the next run resumes there.
import type { Rendered } from "../../clients/helm/render.js";
import { applyObject, type Conflicts } from "../../clients/kube/apply-object.js";
import { awaitEstablished, inApplyOrder } from "../../clients/kube/apply-order.js";
import { applySet } from "../../clients/kube/apply-set.js";
import type { KubeClient } from "../../clients/kube/client.js";
import { placeObjects } from "../../clients/kube/discovery.js";
import { readInventory, writeInventory } from "../../clients/kube/inventory.js";
import { describeKey, identityOf, isCrd, type KubeObject, keyOf, type ObjectKey } from "../../clients/kube/object.js";
import { type Outcome, ok, withContext } from "../../clients/kube/outcome.js";
import { done, notYet } from "../../clients/kube/poll.js";
import { releaseInstallers } from "./adopt.js";
import { hasHealth, healthIssue, podTrouble } from "./health.js";
import { runHooks } from "./hooks.js";
import { storedName } from "./names.js";
import { AddonFailed, type AddonOperation, attempt, waitFor } from "./operation.js";
import { borrowedCrds, otherOwners } from "./owners.js";
import { checkConflicts, checkOwners, ofUnknownKind, unknownKinds } from "./preflight.js";
import { imagesOf, withoutRepeats } from "./prepare.js";
import { type Pruned, pruneObjects } from "./prune.js";
import { type AddonRecord, deleteRenderings, nextRevision, readRecord, readRendering, writeRecord, writeRendering } from "./record.js";
import { ownedFields } from "./survey.js";

export interface Rendering extends Rendered {
  /** The chart could not see the cluster, because its own CRDs are missing there. Render it again once they exist. */
  readonly provisional?: boolean;
}

export interface Install extends Pick<AddonRecord, "digest" | "namespace" | "source" | "version" | "chartDigest"> {
  /** Called only if the cluster has no rendering with this digest. */
  readonly render: (revision: number) => Promise<Rendering>;
  /** Refuse to change an addon that is already installed with other inputs. */
  readonly isNew: boolean;
  readonly conflicts: Conflicts;
  readonly wait: boolean;
  /** A further wait, after the workloads are healthy. */
  readonly awaitReady?: (() => Promise<Outcome<unknown>>) | undefined;
  /** Workers may still join. Otherwise a pod that needs one ends the wait. */
  readonly expectsWorkers: boolean;
  /** Runs work while no other addon of the cluster does, so that two cannot claim one object. */
  readonly exclusively: <T>(work: () => Promise<T>) => Promise<T>;
  /** Called with each record that was written. Until the first call, the addon has changed nothing. */
  readonly onRecord: (record: AddonRecord) => void;
}

export interface Installed extends Pruned {
  readonly record: AddonRecord;
  /** The wait ended early, because the pods need a worker. */
  readonly needsWorker: boolean;
}

const allOf = ({ objects, hooks }: Rendered): readonly KubeObject[] => [...objects, ...hooks.map(({ object }) => object)];
const distinct = (keys: readonly ObjectKey[]): readonly ObjectKey[] => [...new Map(keys.map((key) => [identityOf(key), key])).values()];

async function placed(operation: AddonOperation, rendered: Rendered, namespace: string): Promise<Rendered> {
  const all = await attempt(operation, () => placeObjects(operation.client, allOf(rendered), namespace, { signal: operation.signal }));
  const count = rendered.objects.length;
  const hooks = rendered.hooks.map((hook, n) => ({ ...hook, object: all[count + n] ?? hook.object }));
  return { objects: withoutRepeats(all.slice(0, count)), hooks, crdFolder: rendered.crdFolder };
}

/** Adds the objects to the inventory, and returns them without the CRDs of other addons. Those of unknown kinds have no certain key yet. */
async function claim(operation: AddonOperation, install: Install, given: Rendered, hooksRemain: boolean): Promise<Rendered> {
  const { client, signal, name } = operation;
  const unknown = await ofUnknownKind(operation, allOf(given));
  if (!hooksRemain && unknown.length > 0) throw unknownKinds(unknown);
  const [rendered, borrowed] = await install.exclusively(async () => {
    const owners = await attempt(operation, () => otherOwners(client, name, { signal }));
    const crds = borrowedCrds(given, owners);
    const own = { ...given, objects: given.objects.filter((object) => !crds.includes(object)) };
    checkOwners(owners, allOf(own));
    if (install.conflicts === "fail") await checkConflicts(operation, own);
    const before = await attempt(operation, () => readInventory(client, storedName(name), { signal }));
    const keys = own.objects.filter((object) => !unknown.includes(object)).map(keyOf);
    await attempt(operation, () => writeInventory(client, storedName(name), [...before, ...keys], { signal }));
    return [own, crds] as const;
  });
  if (borrowed.length > 0) operation.log(`addon ${name}: leaving ${borrowed.length} CRDs to the addon that installed them`);
  // Their addon may be part of the same apply, and may serve other versions.
  await attempt(operation, () => awaitEstablished(client, borrowed.map(withoutVersions), operation));
  return rendered;
}

const withoutVersions = ({ apiVersion, kind, metadata }: KubeObject): KubeObject => ({ apiVersion, kind, metadata });

/** Namespaces and CRDs, which hooks and `lookup` need. The addon's namespace is created if it is missing, and never deleted. */
async function applyFoundation(operation: AddonOperation, install: Install, rendered: Rendered, withCrds: boolean): Promise<void> {
  const { client, signal, name } = operation;
  const isUsed = allOf(rendered).some(({ metadata }) => metadata.namespace === install.namespace);
  const namespace = { apiVersion: "v1", kind: "Namespace", metadata: { name: install.namespace } };
  if (isUsed && !(await attempt(operation, () => client.get(keyOf(namespace), { signal }))))
    await attempt(operation, () => client.apply(namespace, { signal }));
  if (!withCrds) return;
  const first = inApplyOrder(rendered.objects.filter((object) => isCrd(object) || object.kind === "Namespace"));
  for (const object of first)
    await attempt(operation, async () => {
      const applied = await applyObject(client, object, {
        signal,
        fieldManager: storedName(name),
        conflicts: install.conflicts,
        strict: true,
      });
      return applied.ok ? applied : withContext(applied.failure, `could not apply ${describeKey(keyOf(object))}`);
    });
  await attempt(operation, () => awaitEstablished(client, first.filter(isCrd), operation));
}

async function applyObjects(operation: AddonOperation, { conflicts }: Install, objects: readonly KubeObject[]) {
  const { signal, clock, name } = operation;
  const results = new Map<string, KubeObject>();
  const client: KubeClient = {
    ...operation.client,
    async apply(object, options) {
      const result = await operation.client.apply(object, options);
      if (result.ok && !options?.dryRun) results.set(identityOf(keyOf(object)), result.value);
      return result;
    },
  };
  let pruned: Pruned = { deleted: [], kept: [], stuck: [] };
  const prune = async (keys: readonly ObjectKey[]) => {
    pruned = await pruneObjects(operation, keys, { staying: new Set([...results.values()].map(({ metadata }) => metadata.uid)) });
    return ok(pruned.deleted);
  };
  const set = { inventory: storedName(name), fieldManager: storedName(name), objects, conflicts, strict: true, prune, clock };
  operation.log(`addon ${name}: applying ${objects.length} objects`);
  await attempt(operation, () => applySet(client, set, { signal, timeoutMs: 60_000 }));
  const applied = objects.map(keyOf).map((key) => {
    const result = results.get(identityOf(key));
    return result ? { ...key, owned: ownedFields(result, name) } : key;
  });
  return { pruned, applied };
}

/** Returns true if the pods need a worker and none is expected. */
function awaitHealthy(operation: AddonOperation, keys: readonly ObjectKey[], expectsWorkers: boolean): Promise<boolean> {
  const { client, signal } = operation;
  return waitFor(operation, `waiting for addon ${operation.name}`, async () => {
    for (const key of keys.filter(hasHealth)) {
      const live = await client.get(key, { signal });
      if (!live.ok) return live;
      const issue = live.value && healthIssue(live.value);
      if (!live.value || !issue) continue;
      const trouble = await podTrouble(client, live.value, { signal });
      if (!trouble.ok) return trouble;
      const { needsWorker, reason } = trouble.value;
      return ok(needsWorker && !expectsWorkers ? done(true) : notYet(reason ? `${issue} (${reason})` : issue));
    }
    return ok(done(false));
  });
}

/** @throws UserError */
export async function installAddon(operation: AddonOperation, install: Install): Promise<Installed> {
  const { client, signal, name } = operation;
  const { digest, namespace, source, version, chartDigest, expectsWorkers } = install;
  const call = { signal };
  const before = await attempt(operation, () => readRecord(client, name, call));
  if (install.isNew && before?.phase === "complete" && before.digest !== digest)
    throw new AddonFailed("exists", "The cluster already has an addon of this name with other settings. Import it, or use another name.");
  const stored = before?.digest === digest ? await attempt(operation, () => readRendering(client, before, call)) : undefined;
  const installed = before?.installed ?? false;
  const verb = installed ? "upgrade" : "install";
  const revision = stored ? (before?.revision ?? 1) : nextRevision(before);
  const phase = before?.digest === digest ? before.phase : "pending";
  const hooksRemain = ({ hooks }: Rendered): boolean => phase === "pending" && hooks.some(({ events }) => events.includes(`pre-${verb}`));

  let written: AddonRecord | undefined;
  const save = async (record: AddonRecord): Promise<AddonRecord> => {
    await attempt(operation, () => writeRecord(client, record, call));
    written = record;
    install.onRecord(record);
    return record;
  };
  /** A provisional rendering gets no digest, so that it is never resumed. */
  const begin = async (given: Rendering, more: boolean): Promise<readonly [Rendered, AddonRecord]> => {
    const rendered = await claim(operation, install, await placed(operation, given, namespace), more);
    const rendering = await attempt(operation, () => writeRendering(client, name, rendered, call));
    const hooks = distinct([...((written ?? before)?.hooks ?? []), ...rendered.hooks.map(({ object }) => keyOf(object))]);
    const contents = { rendering, objects: rendered.objects.map(keyOf), hooks, images: imagesOf(rendered) };
    const inputs = { name, digest: given.provisional ? "" : digest, namespace, source, version, chartDigest, revision };
    return [rendered, await save({ ...inputs, phase, installed, failed: false, ...contents })];
  };

  try {
    const first: Rendering = stored ?? (await install.render(revision));
    let [rendered, record] = await begin(first, hooksRemain(first));
    await applyFoundation(operation, install, rendered, first.provisional === true || hooksRemain(rendered));
    if (first.provisional) {
      const second = await install.render(revision);
      [rendered, record] = await begin({ ...second, provisional: false }, hooksRemain(second));
    }
    if (hooksRemain(rendered)) {
      await runHooks(operation, rendered.hooks, { event: `pre-${verb}`, rendering: record.rendering.id, expectsWorkers });
      // The hooks may have installed CRDs, which discovery lists a moment later.
      const until = operation.clock.now() + 10_000;
      while ((await ofUnknownKind(operation, allOf(rendered))).length > 0 && operation.clock.now() < until && !signal.aborted)
        await operation.clock.sleep(500, signal);
      [rendered, record] = await begin(rendered, false);
    }
    if (phase === "pending") record = await save({ ...record, phase: "applying" });
    // An earlier release of honest-paas left the ownership of adopted objects shared.
    if (installed && install.conflicts === "overwrite") await releaseInstallers(operation, record.objects);
    const { pruned, applied } = await applyObjects(operation, install, rendered.objects);
    const owned = new Set(before?.phase === "complete" ? before.objects.map(identityOf) : []);
    await releaseInstallers(
      operation,
      record.objects.filter((key) => !owned.has(identityOf(key))),
    );
    record = await save({ ...record, objects: applied });
    const needsWorker = install.wait && (await awaitHealthy(operation, applied, expectsWorkers));
    if (install.wait && !needsWorker && install.awaitReady) await attempt(operation, install.awaitReady);
    if (phase !== "complete")
      await runHooks(operation, rendered.hooks, { event: `post-${verb}`, rendering: record.rendering.id, expectsWorkers });
    await attempt(operation, () => deleteRenderings(client, name, record.rendering.id, call));
    return { ...pruned, needsWorker, record: await save({ ...record, phase: "complete", installed: true }) };
  } catch (cause) {
    // Only for reports, so a failure to write it is ignored.
    if (written) await writeRecord(client, { ...written, failed: true }, { timeoutMs: 5_000 });
    throw cause;
  }
}
