// Why a move must not start. Pure. The agents check the rest before each promotion: etcd's minor version and the round trip.
import type { Facts } from "../../lifecycle/rollout/facts.js";
import { moveOf } from "../../lifecycle/rollout/move-lease.js";
import { list, membersUnreachable, withVerb } from "../../lifecycle/rollout/name-list.js";

export interface MoveChecks {
  /** Of the old members and the cluster's nodes. */
  readonly facts: Facts;
  readonly version: string;
  /** Whether a Node is Ready that can carry a tunnel. */
  readonly hasNode: boolean;
}

export function moveBlocker({ facts: { etcd, nodes, lease }, version, hasNode }: MoveChecks): string | null {
  const members = Object.keys(etcd).sort();
  if (members.length === 0) return "no member of the control plane has reported etcd status in the last minute";
  const learners = members.filter((name) => etcd[name] === "learner");
  if (learners.length > 0) return `${withVerb(learners, "is", "are")} still joining etcd`;
  const silent = members.filter((name) => etcd[name] !== "answers");
  if (silent.length > 0) return membersUnreachable(silent);
  if (lease && moveOf(lease.holder) === null && (lease.holder in etcd || lease.holder in nodes))
    return `${lease.holder} is being replaced or removed; finish that first`;
  const others = members.filter((name) => nodes[name]?.version !== version);
  if (others.length > 0) return `${withVerb(others, "does", "do")} not run Kubernetes ${version}; upgrade and migrate in separate applies`;
  const rotating = members.filter(
    (name) => nodes[name]?.trust && (nodes[name].trust.state !== "retire" || nodes[name].trust.waits !== null),
  );
  if (rotating.length > 0) return `a CA rotation is in progress on ${list(rotating)}; bring it to the state "retire" first`;
  return hasNode
    ? null
    : "no node is Ready, and hosted members reach other members only through a node; add a worker, or restore a snapshot instead";
}
