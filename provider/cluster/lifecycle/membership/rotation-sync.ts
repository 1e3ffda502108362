// A machine that boots during a CA rotation may have outdated CAs in its boot document. Its agent updates the files and the kubelet after
// the node is already Ready.
import type { KubeClient } from "../../../clients/kube/client.js";
import { node } from "../../../clients/kube/object.js";
import { type Outcome, ok } from "../../../clients/kube/outcome.js";
import { done, notYet, poll } from "../../../clients/kube/poll.js";
import { trustReport } from "../facts/node-status.js";
import { type OperationOptions, waitOptions } from "./operation.js";

const limitMs = 120_000;

/**
 * Waits until the node reports the current rotation state, so that the plan after a rolling update finds all nodes there. Returns at once
 * if the CAs were never rotated. A timeout after two minutes is no failure: the node works, and a plan that depends on its state reports
 * what is missing.
 */
export async function awaitRotationSync(client: KubeClient, nodeName: string, options: OperationOptions): Promise<Outcome<void>> {
  const waited = await poll(
    async () => {
      const found = await client.get(node(nodeName), { signal: options.signal });
      if (!found.ok) return found;
      const waits = (found.value && trustReport(found.value)?.waits) ?? null;
      return ok(waits === null ? done(undefined) : notYet(waits));
    },
    waitOptions(options, `waiting for ${nodeName} to catch up with the CA rotation`, limitMs),
  );
  return !waited.ok && waited.failure.kind === "timeout" ? ok(undefined) : waited;
}
