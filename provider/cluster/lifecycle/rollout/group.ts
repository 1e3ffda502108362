// Summarizes what a whole pool does in this plan. Terraform folds warnings with equal summaries and shows only one, so all
// machines must produce the same text: each one decides for its whole pool, from the facts and the roster alone.

import type { Facts } from "./facts.js";
import { perObject, recentAnswers } from "./memo.js";
import { list, withVerb } from "./name-list.js";
import { decideUpdate, nodesOf, type UpdateDecision, type UpdateInput, type WaitCause } from "./order.js";

/** Why machines wait: `cause` is for code, `text` is for the operator. */
export interface Wait {
  readonly cause: WaitCause;
  readonly text: string;
}

type Decisions = ReadonlyMap<string, UpdateDecision>;
interface PoolView {
  /** Each machine's decision as its peers compute it. */
  readonly decisions: Decisions;
  readonly wait: Wait | null;
}

const unread: Facts["nodes"] = {};
const views = perObject((_: Facts["nodes"]) => perObject((_: UpdateInput["roster"]) => recentAnswers<PoolView>()));

/** null if no machine waits: a plan that does everything that was asked needs no warning. */
export function poolWait(input: UpdateInput): Wait | null {
  const { name, current: _current, wanted: _wanted, lost: _lost, roster, facts, ...shared } = input;
  const key = JSON.stringify([shared, facts && { ...facts, nodes: null }]);
  const { decisions, wait } = views(facts?.nodes ?? unread)(roster)(key, () => poolView(input));
  const wanted = roster[name];
  const assumed = decisions.get(name);
  if (wanted === undefined || assumed === undefined) return wait;
  const own = decideUpdate({ ...input, wanted });
  const alike = own.action === assumed.action && (own.action !== "wait" || own.reason === assumed.reason);
  return alike ? wait : describeWait(new Map(decisions).set(name, own));
}

function poolView(input: UpdateInput): PoolView {
  const decisions = new Map(
    Object.entries(input.roster).map(([name, wanted]) => [
      name,
      decideUpdate({ ...input, lost: false, name, wanted, current: reportedRevision(input, name, wanted) }),
    ]),
  );
  return { decisions, wait: describeWait(decisions) };
}

function describeWait(byName: Decisions): Wait | null {
  const decisions = [...byName].map(([name, decision]) => ({ name, ...decision }));
  const updating = decisions.filter((d) => d.action === "take").map((d) => d.name);
  const waits = decisions.filter((d) => d.action === "wait").sort((a, b) => (a.name < b.name ? -1 : 1));
  if (waits.length === 0) return null;
  const blocked = waits.find((d) => d.cause !== "queued");
  const cause = blocked?.cause ?? "queued";
  if (updating.length === 0)
    return { cause, text: `no machine can be updated now: ${blocked?.reason ?? "other machines are updated first"}` };
  const names = waits.map((d) => d.name);
  const rest = blocked ? `${list(names)} must wait: ${blocked.reason}` : withVerb(names, "is queued", "are queued");
  return { cause, text: `updating ${list(updating)} now; ${rest}` };
}

/** A machine knows its own revision from its state. For the others it relies on what the cluster reports. */
function reportedRevision({ facts, role }: UpdateInput, name: string, wanted: string): string {
  const revisions = facts ? nodesOf(facts, role, name).map((node) => node.release) : [];
  return revisions.includes(wanted) ? wanted : (revisions.find((revision) => revision !== null) ?? "");
}
