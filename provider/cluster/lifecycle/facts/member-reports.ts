// The members' reports. A member has no Node, so its agent writes the annotations of a control plane Node into a ConfigMap instead: one in
// its namespace, which the provider trusts, and a copy in the cluster itself for commands that have only the cluster's credentials.
import type { CallOptions, KubeClient } from "../../../clients/kube/client.js";
import { configMap, type KubeObject } from "../../../clients/kube/object.js";
import { type Outcome, ok } from "../../../clients/kube/outcome.js";
import { agentStatus, controlPlaneLabel, etcdReport, isFresh, moment, record, string } from "./node-status.js";

/** The ConfigMap in the management cluster. */
export const reportsName = "reports";
const memberLabel = "honest-paas.dev/hosted-member";

/** Whether this is a member's report rather than a Node of the cluster. */
export const isMemberNode = (node: KubeObject): boolean => node.metadata.labels?.[memberLabel] !== undefined;

function parsed(text: unknown): Readonly<Record<string, unknown>> {
  try {
    return record(JSON.parse(String(text)));
  } catch {
    return {};
  }
}

/** Each report in the shape of a control plane Node, so that the readers of Nodes work on it. `now`: by the clock of that cluster. */
export const memberNodes = (reports: KubeObject | undefined, now: number): readonly KubeObject[] =>
  Object.entries(record(reports?.data))
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .map(([name, text]) => {
      const report = parsed(text);
      const fresh = isFresh(moment(report.at), now);
      const annotations = Object.entries(record(report.annotations)).filter((one): one is [string, string] => typeof one[1] === "string");
      const ready = {
        type: "Ready",
        status: fresh && report.ready === true ? "True" : "False",
        lastHeartbeatTime: report.at,
        reason: "Member",
        message: fresh ? (string(report.reason) ?? "") : "its agent is not reporting",
      };
      return {
        apiVersion: "v1",
        kind: "Node",
        metadata: { name, labels: { [controlPlaneLabel]: "", [memberLabel]: "" }, annotations: Object.fromEntries(annotations) },
        status: { conditions: [ready], nodeInfo: { kubeletVersion: string(report.image)?.split(":").at(-1) } },
      };
    });

/** From the management cluster if `namespace` is given, otherwise the copy in the cluster itself. Empty for a dedicated control plane. */
export async function readMemberNodes(client: KubeClient, call: CallOptions, namespace?: string): Promise<Outcome<readonly KubeObject[]>> {
  const found = await client.get(namespace ? configMap(reportsName, namespace) : configMap("honest-paas-members"), call);
  if (!found.ok) return found;
  const nodes = memberNodes(found.value, client.now());
  if (namespace) return ok(nodes);
  // Nothing deletes the copy of a member that has left, or that a restored snapshot brought back.
  const fresh = nodes.filter((node) => isFresh(agentStatus(node)?.at ?? null, client.now()));
  const [newest] = fresh.flatMap((node) => etcdReport(node) ?? []).sort((a, b) => (b.at ?? 0) - (a.at ?? 0));
  return ok(newest ? nodes.filter(({ metadata }) => newest.members.some(({ name }) => name === metadata.name)) : fresh);
}
