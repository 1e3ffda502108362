// Finds the nodes that have not reached a state of a CA rotation. It is safe to rely on what each node reports: a false report
// can delay the rotation or lock that node out, but cannot lock out any other node.
import type { NodeFacts } from "./facts.js";

export interface RotationStep {
  readonly number: number;
  readonly state: string;
}

/** One message for each node that has not reached the state, sorted by node name. */
export function trustLag(nodes: Readonly<Record<string, NodeFacts>>, { number, state }: RotationStep): readonly string[] {
  return Object.entries(nodes)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([name, { agentFresh, trust }]) => {
      if (!agentFresh) return [`${name}: its agent is not reporting, so its progress is unknown`];
      if (trust === undefined || trust.number !== number || trust.state !== state) return [`${name}: it has not started this step`];
      return trust.waits === null ? [] : [`${name}: ${trust.waits}`];
    });
}

/** Nodes whose boot document has only the old CAs, so a recreated machine could not rejoin. */
export const oldDocuments = (nodes: Readonly<Record<string, NodeFacts>>): readonly string[] =>
  Object.entries(nodes)
    .filter(([, { trust }]) => trust?.document !== true)
    .map(([name]) => name)
    .sort();
