// Preflight checks: decides whether a control plane node may be taken down now. Pure. Every verdict names its rule (G1 to G9).
// "Down" always means that the node's etcd member is unreachable. Node readiness is not a safe measure: a half-drained machine
// and one with a broken kubelet would both count as down already, and two healthy voters would be removed.

import type { Facts, LeaseFacts } from "./facts.js";
import { moveOf } from "./move-lease.js";
import { isAre, list, membersUnreachable, withVerb } from "./name-list.js";

export interface PreflightInput {
  readonly name: string;
  /** "leave" (permanent removal) only if the plan explicitly marked the node as leaving. */
  readonly how: "leave" | "replace";
  /** The generation marker of the honest_node that is being destroyed. */
  readonly gen: string | null;
  readonly vmId: string;
  /** The planned machine ID, if it was known. If it equals `vmId`, the machine is kept. */
  readonly plannedVmId: string | null;
  /** All control plane nodes, according to the configuration last applied to this honest_node. */
  readonly members: readonly string[];
  /** All control plane nodes in the configuration being applied; null if the plan left no marks. @default members */
  readonly planned?: readonly string[] | null;
  readonly facts: Facts;
  /** honest_barrier began a teardown in this run. */
  readonly tornDown: boolean;
  /** The cluster has been ready at least once. */
  readonly everComplete: boolean;
  /**
   * The plan left no marks, because Terraform plans a tainted resource without its prior state. `everComplete: false` then
   * proves nothing, and the resource's create may never have finished.
   * @default true, the safe assumption
   */
  readonly markless?: boolean;
  /**
   * The cloud reported at plan time that the machine no longer exists, so nothing is taken down, whether or not the API server
   * responds. If two of three machines are deleted, the API server is down too and only the cloud can report the loss.
   * @default false
   */
  readonly machineGone?: boolean;
  /** The operator declared this node lost for this run. */
  readonly lost: boolean;
  /** The cluster is being restored from a snapshot, which discards this member's data. @default false */
  readonly restoring?: boolean;
}

export type PreflightRule = "G1" | "G2" | "G3" | "G4" | "G5" | "G6" | "G7" | "G8" | "G9" | "restore";

/** Why a node may not be taken down. Code branches on this, never on the text beside it. */
export type BlockCause =
  | "api-unreachable"
  | "etcd-not-reported"
  | "etcd-member-unreachable"
  | "etcd-member-joining"
  | "etcd-two-members"
  | "etcd-last-member"
  | "node-not-ready"
  | "machine-still-reporting"
  | "lease-held"
  | "drained-machine-still-running";

export type PreflightVerdict =
  | { readonly verdict: "pass"; readonly drain: boolean; readonly rule?: PreflightRule }
  | { readonly verdict: "wait" | "refuse"; readonly reason: string; readonly cause?: BlockCause; readonly rule?: PreflightRule }
  | { readonly verdict: "skip"; readonly rule?: PreflightRule };

/** Seconds that a drained machine may keep running before the others stop waiting: by then Terraform has no free slot to replace it. */
export const drainedGraceSec = 120;

const pass = (rule: PreflightRule, drain: boolean): PreflightVerdict => ({ verdict: "pass", drain, rule });
const wait = (rule: PreflightRule, cause: BlockCause, reason: string): PreflightVerdict => ({ verdict: "wait", cause, reason, rule });
const refuse = (rule: PreflightRule, cause: BlockCause, reason: string): PreflightVerdict => ({ verdict: "refuse", cause, reason, rule });

export function runPreflightChecks(input: PreflightInput): PreflightVerdict {
  const { name, how, gen, facts, vmId } = input;
  const node = facts.nodes[name];
  if (facts.reachable && node?.gen != null && gen !== null && node.gen !== gen) return { verdict: "skip", rule: "G1" };
  if (how === "replace" && input.plannedVmId === vmId) return { verdict: "skip", rule: "G2" };
  if (input.restoring && how === "replace") return pass("restore", false);
  if ((input.tornDown || (facts.reachable && facts.tornDown)) && how === "leave") return pass("G3", false);
  if (neverComplete(input)) return pass("G3", false);
  if (input.lost) return pass("G9", false);
  if (how === "replace" && input.machineGone === true) return checkDeletedMachine(input);
  if (!facts.reachable) return checkWithoutApi(input);

  if (Object.keys(facts.etcd).length === 0)
    return wait("G4", "etcd-not-reported", "no control plane node has reported etcd status in the last minute");
  const mine = facts.etcd[name] ?? "absent";
  // It is not voting, so taking it down cannot break quorum.
  if (mine === "dead" || mine === "absent") return pass("G4", false);

  const others = Object.keys(facts.etcd).filter((other) => other !== name);
  const lease = heldByOther(facts, name);
  if (lease) return checkOtherLease(lease, facts);
  const unreachable = others.filter((other) => facts.etcd[other] !== "answers");
  if (unreachable.length > 0) return wait("G5", "etcd-member-unreachable", membersUnreachable(unreachable));
  // Do not wait for nodes that are no longer configured or, if the plan left no marks, that have no Node.
  const { planned = input.members } = input;
  const wanted = planned ?? input.members.filter((member) => member in facts.nodes);
  const missing = wanted.filter((member) => member !== name && !others.includes(member));
  if (missing.length > 0) return wait("G6", "etcd-member-joining", `${withVerb(missing, "has", "have")} not joined etcd yet`);
  if (others.length === 0 && how === "leave") {
    return refuse("G8", "etcd-last-member", `${name} is the last etcd member and can be removed only by destroying the whole cluster`);
  }
  // Partway through scaling between one and three members. Another step of this run, or the next run, completes it.
  if (others.length === 1 && how === "replace")
    return wait(
      "G6",
      "etcd-two-members",
      `etcd has two members and needs both for quorum: ${list(others)} must leave, or a third member must join`,
    );
  const unhealthy = node?.ready !== true;
  const notReady = others.filter((other) => facts.nodes[other]?.ready !== true);
  if (notReady.length > 0 && !unhealthy) return wait("G6", "node-not-ready", `${list(notReady)} ${isAre(notReady)} not Ready`);
  return pass("G6", true);
}

/** A machine that still reports is not deleted: either the wrong cloud was queried, or the cloud's answer is out of date. */
function checkDeletedMachine({ name, facts, vmId }: PreflightInput): PreflightVerdict {
  const node = facts.nodes[name];
  const reports = facts.reachable && facts.etcd[name] === "answers" && node?.agentFresh === true && node.machineId === vmId;
  return reports
    ? wait(
        "G4",
        "machine-still-reporting",
        `the cloud reports that machine ${vmId} does not exist, but it still reports to the cluster as ${name}; check that the provider is configured for the right cloud and account`,
      )
    : pass("G4", false);
}

/** A cluster that was never ready has nothing to lose. An unreachable API server does not prove that; a plan that had the prior state does. */
export function neverComplete(input: Pick<PreflightInput, "facts" | "everComplete" | "how" | "markless">): boolean {
  const { facts, everComplete, how, markless = true } = input;
  if (everComplete) return false;
  return facts.reachable ? !facts.complete : how === "leave" || !markless;
}

/** The API server is unreachable. The provider cannot distinguish an outage from a network failure. */
function checkWithoutApi({ name, facts, members, how, markless = true }: PreflightInput): PreflightVerdict {
  // The create of the only control plane node failed. That explains the unreachable API server, even if the cluster was ready before.
  const alone = members.length > 0 && members.every((member) => member === name);
  if (alone && how === "replace" && markless) return pass("G4", false);
  const why = facts.unreachable ?? "the Kubernetes API is unreachable";
  return wait(
    "G4",
    "api-unreachable",
    `cannot run the preflight checks for ${name}: ${why}; this may be a cluster outage or a network failure`,
  );
}

/** The lease, if another node holds it. A lease whose holder has left both etcd and the cluster blocks nothing. */
export function heldByOther(facts: Facts, name: string): LeaseFacts | null {
  const { lease } = facts;
  return lease === null || lease.holder === name || abandonedBy(facts) !== undefined ? null : lease;
}

/** The holder of an abandoned lease: a run ended before releasing it, and the node has left both etcd and the cluster. */
export function abandonedBy(facts: Facts): string | undefined {
  const { lease, etcd, nodes } = facts;
  if (moveOf(lease?.holder)?.finished === false) return undefined;
  return lease !== null && !(lease.holder in etcd || lease.holder in nodes) ? lease.holder : undefined;
}

/** A replacement machine releases the lease once it is serving, so a held lease means that the node is not back yet. */
function checkOtherLease(lease: LeaseFacts, facts: Facts): PreflightVerdict {
  const { holder, drained, drain } = lease;
  if (moveOf(holder)) return wait("G6", "lease-held", "the control plane is migrating");
  const { ageSec } = drain ?? lease;
  const node = facts.nodes[holder];
  // Only the agent tells the drained machine from its replacement, which has the same name and the same etcd member.
  const machineRuns = node?.agentFresh === true && (drain === undefined || node.machineId === drain.machineId);
  if (drained && machineRuns && ageSec > drainedGraceSec) {
    return refuse(
      "G7",
      "drained-machine-still-running",
      `${holder} was drained ${ageSec} s ago, but its machine is still running: Terraform has not started to replace it`,
    );
  }
  return wait("G6", "lease-held", `${holder} is being replaced or removed`);
}
