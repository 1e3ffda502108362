// What the node agents are told about konnectivity, and what they report.
import type { KubeClient } from "../../../clients/kube/client.js";
import { type KubeObject, prefix } from "../../../clients/kube/object.js";
import { type Outcome, ok } from "../../../clients/kube/outcome.js";
import { done, notYet, poll } from "../../../clients/kube/poll.js";
import { annotation, readiness } from "../../lifecycle/facts/node-status.js";
import { type OperationOptions, waitOptions } from "../../lifecycle/membership/operation.js";
import { konnectivityAgent } from "./agent.js";

const tunnelsAnnotation = `${prefix}konnectivity`;
/** A node agent reads its policy every 30 s, and may then have to pull the image. */
const connectMs = 3 * 60_000;

/** The container that each node runs for each of the load balancer's ports. */
export const tunnelsOf = (host: string, ports: readonly number[]): Readonly<Record<string, object>> =>
  Object.fromEntries(ports.map((port) => [port, konnectivityAgent({ host, port })]));

export const isConnected = (node: KubeObject, port: number): boolean => annotation(node, tunnelsAnnotation)?.[port] === true;

/** Returns which Ready nodes have no tunnel, or null. That is no failure, because another node's tunnel serves in their place. */
export async function awaitTunnels(client: KubeClient, options: OperationOptions): Promise<Outcome<string | null>> {
  const waited = await poll(
    async () => {
      const nodes = await client.list("v1", "Node", { signal: options.signal });
      if (!nodes.ok) return nodes;
      const lacking = nodes.value
        .filter((node) => readiness(node).ready && !Object.values(annotation(node, tunnelsAnnotation) ?? {}).includes(true))
        .map(({ metadata }) => metadata.name);
      return ok(lacking.length === 0 ? done(null) : notYet(`the konnectivity agent on ${lacking.join(", ")} is not connected`));
    },
    waitOptions(options, "waiting for konnectivity", connectMs),
  );
  return !waited.ok && waited.failure.kind === "timeout" ? ok(waited.failure.message) : waited;
}
