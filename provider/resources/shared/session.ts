// What the resources in one provider process share about a cluster: a client, one reading of its state, and the state of the run.
import { createHash } from "node:crypto";
import type { Access } from "../../clients/kube/access.js";
import { connect, type KubeClient } from "../../clients/kube/client.js";
import type { Outcome } from "../../clients/kube/outcome.js";
import { readFacts } from "../../cluster/lifecycle/facts/read.js";
import type { OperationOptions } from "../../cluster/lifecycle/membership/operation.js";
import type { Facts } from "../../cluster/lifecycle/rollout/facts.js";
import type { Context } from "../../terraform/framework/resource.js";
import { ClusterRunState } from "./run-state.js";

export const accessKey = ({ endpoint, ca_bundle, client_ca_cert, server_name }: Access): string =>
  createHash("sha256")
    .update([endpoint, ca_bundle, client_ca_cert, server_name ?? ""].join("\n"))
    .digest("hex")
    .slice(0, 16);

export const clusterClient = (context: Context, access: Access): KubeClient =>
  context.once(`cluster/client/${accessKey(access)}`, () =>
    connect(access, {
      issue: async (request) => (await import("../../clients/pki/issue.js")).issueClient(request),
    }),
  );

/**
 * Read once per process. With separate reads, a replacement that finishes in between would let one plan replace two machines. For Read
 * only: an operation that waits for a change must poll.
 */
export const clusterFacts = (context: Context, access: Access): Promise<Outcome<Facts>> =>
  context.once(`cluster/facts/${accessKey(access)}`, () => readFacts(clusterClient(context, access), context.signal));

/** Options for a cluster operation that starts now. `fields` are added to each progress message. */
export const operationOptions = ({ clock, signal, log }: Context, timeoutMs: number, fields: Record<string, string>): OperationOptions => ({
  deadline: clock.now() + timeoutMs,
  clock,
  signal,
  log: (message) => log("info", message, fields),
});

export const clusterRunState = (context: Context, access: Access): ClusterRunState =>
  context.once(`cluster/run/${accessKey(access)}`, () => new ClusterRunState());
