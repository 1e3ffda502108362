// Waits until every node reports the current state of a CA rotation.

import type { KubeClient } from "../../clients/kube/client.js";
import { type Outcome, ok } from "../../clients/kube/outcome.js";
import { done, notYet, poll } from "../../clients/kube/poll.js";
import { isElasticNode } from "../lifecycle/facts/elastic-nodes.js";
import { readFacts } from "../lifecycle/facts/read.js";
import { type OperationOptions, waitOptions } from "../lifecycle/membership/operation.js";
import { trustLag } from "../lifecycle/rollout/trust.js";
import type { DesiredCluster } from "./install-types.js";
import type { RotationParts } from "./rotation.js";

/**
 * Returns at once if no rotation was ever requested. Waits for the configured machines, less those in `notReporting`, and for Ready nodes
 * that are not being drained: those of a pool, and in a run that changes the rotation also those of a honest_node_group. That leaves out
 * the Node of a replaced machine, which is deleted later.
 */
export async function awaitRotation(
  client: KubeClient,
  input: DesiredCluster,
  options: OperationOptions & { readonly rotates?: boolean },
  notReporting: readonly string[] = [],
): Promise<Outcome<void>> {
  if (input.rotation === null) return ok(undefined);
  const { number, state } = JSON.parse(input.rotation) as RotationParts;
  const expected = new Set([...Object.keys(input.members), ...input.workers.map((worker) => worker.nodeName)]);
  for (const name of notReporting) expected.delete(name);
  return poll(
    async () => {
      const facts = await readFacts(client, options.signal);
      if (!facts.ok) return facts;
      const nodes = Object.fromEntries(
        Object.entries(facts.value.nodes).filter(
          ([name, { ready, draining, machineId }]) =>
            expected.has(name) || (ready && !draining && (isElasticNode(name) || (options.rotates === true && machineId !== null))),
        ),
      );
      const behind = trustLag(nodes, { number, state });
      return ok(behind.length === 0 ? done(undefined) : notYet(behind.join("; ")));
    },
    waitOptions(options, `waiting for "${state}" of rotation ${number} on every node`),
  );
}
