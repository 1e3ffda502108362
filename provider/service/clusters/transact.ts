// The one transaction of a request that changes something: role, idempotency, the change, validation, quota, audit and enqueue.
import { createHash } from "node:crypto";
import { canonicalJson } from "../../../constructs/blueprint/machine-spec.js";
import type { Json } from "../../base/json.js";
import { invalid, Refusal } from "../core/errors.js";
import { type Action, authorize, principalArn } from "../core/permissions.js";
import { audit } from "../store/audit.js";
import type { Database } from "../store/database.js";
import { secondsFromNow } from "../store/lease.js";
import { enqueueReconcile } from "../store/queue.js";
import { Change } from "./change.js";
import { refuseIfDetached } from "./detached.js";
import { lockQuota, watchQuota } from "./quota.js";
import type { Caller } from "./scope.js";
import { inTurn } from "./turns.js";
import { SpecProblems, validateCluster } from "./validate.js";

export interface ChangeRequest {
  readonly action: Action;
  readonly operation: string;
  /** Names the resource in the audit log, such as "prod/workers". */
  readonly target: string;
  readonly requestId: string;
  /** For 24 hours, the same token with the same input gets the first answer again. */
  readonly idempotency?: { readonly field: string; readonly token: string; readonly input: Json };
}

const sha256 = (value: unknown): Buffer => createHash("sha256").update(canonicalJson(value)).digest();

async function validate(tx: Database, clusterId: string): Promise<void> {
  const all = await tx.selectFrom("resources").selectAll().where("cluster_id", "=", clusterId).execute();
  const cluster = all.find(({ kind }) => kind === "cluster");
  if (cluster) validateCluster(cluster, all);
}

async function lockProject(tx: Database, caller: Caller) {
  const shared = await lockQuota(tx, caller.project.organization_id);
  // The project's row lock orders its changes, so that a quota and a token hold under concurrent requests.
  const locked = tx.selectFrom("projects").select(["id", "organization_id", "name", "settings", "quota"]).forNoKeyUpdate();
  const project = await locked.where("id", "=", caller.principal.projectId).executeTakeFirstOrThrow();
  return { project, shared };
}

async function run(tx: Database, caller: Caller, request: ChangeRequest, work: (change: Change) => Promise<Json>): Promise<Json> {
  const { project, shared } = await lockProject(tx, caller);
  const { operation, target, idempotency } = request;
  const entry = idempotency && { key: sha256([operation, target, idempotency.token]), digest: sha256(idempotency.input) };
  if (entry) {
    const sent = tx.selectFrom("idempotency").selectAll().where("project_id", "=", project.id).where("key", "=", entry.key);
    const earlier = await sent.where("created_at", ">", secondsFromNow(-86_400)).executeTakeFirst();
    if (earlier?.digest.equals(entry.digest)) return earlier.answer;
    if (earlier) throw invalid(idempotency.field, "was already used for a request with other parameters. Use a new token.");
  }

  const checkQuota = await watchQuota(tx, project, shared);
  const change = new Change(tx, { ...caller, project });
  const answer = await work(change);
  for (const clusterId of change.touched) await refuseIfDetached(tx, clusterId);
  // A deletion must stay possible when a newer release no longer accepts the cluster's spec.
  if (!change.removesOnly) for (const clusterId of change.touched) await validate(tx, clusterId);
  await checkQuota();
  for (const clusterId of change.touched) await enqueueReconcile(tx, clusterId);
  if (entry) {
    const row = { ...entry, answer: JSON.stringify(answer), created_at: secondsFromNow(0) };
    await tx
      .insertInto("idempotency")
      .values({ project_id: project.id, ...row })
      .onConflict((conflict) => conflict.columns(["project_id", "key"]).doUpdateSet(row))
      .execute();
  }
  await audit(tx, { ...request, projectId: project.id, actor: principalArn(caller.principal) });
  return answer;
}

/** Commits all of it or nothing. A refusal is audited as well. */
export async function transact(
  db: Database,
  caller: Caller,
  request: ChangeRequest,
  work: (change: Change) => Promise<Json>,
): Promise<Json> {
  try {
    authorize(caller.principal, request.action);
    return await inTurn(`changes/${caller.project.organization_id}`, () =>
      db.transaction().execute((tx) => run(tx, caller, request, work)),
    );
  } catch (cause) {
    const outcome = cause instanceof Refusal ? cause.kind : cause instanceof SpecProblems ? "invalid-parameter" : null;
    if (outcome) await audit(db, { ...request, projectId: caller.principal.projectId, actor: principalArn(caller.principal), outcome });
    throw cause;
  }
}

class RolledBack {
  constructor(readonly result: unknown) {}
}

/** Runs `work` as a change would run, and rolls it back. `overQuota` returns the refusal that a quota would give. */
export async function rehearse<T>(
  db: Database,
  caller: Caller,
  work: (change: Change, overQuota: () => Promise<string | null>) => Promise<T>,
): Promise<T> {
  const attempt = async (tx: Database): Promise<never> => {
    const { project, shared } = await lockProject(tx, caller);
    const checkQuota = await watchQuota(tx, project, shared);
    const change = new Change(tx, { ...caller, project });
    change.rehearsed = true;
    const overQuota = () =>
      checkQuota().then(
        () => null,
        (cause: unknown) => (cause instanceof Refusal ? cause.message : Promise.reject(cause)),
      );
    const result = await work(change, overQuota);
    for (const clusterId of change.touched) await refuseIfDetached(tx, clusterId);
    throw new RolledBack(result);
  };
  // A queue of their own, so that a viewer's previews do not hold up a change.
  const rehearsed = inTurn(`previews/${caller.project.organization_id}`, () => db.transaction().execute(attempt));
  return rehearsed.catch((cause: unknown) => (cause instanceof RolledBack ? (cause.result as T) : Promise.reject(cause)));
}
