// Asks a member for an etcd snapshot, through its namespace.
import { configMap } from "../../../clients/kube/object.js";
import { type Outcome, ok, timedOut } from "../../../clients/kube/outcome.js";
import { snapshotRequest } from "../../../clients/kube/requests.js";
import { snapshotsReport } from "../../lifecycle/facts/snapshots-report.js";
import { memberObjects } from "./layout.js";
import { describeUnready, type MemberState } from "./observe.js";
import { awaitMembers, type Operation, retrying } from "./operation.js";

/** Saving and verifying a 2 GiB database takes about a minute. */
const attemptMs = 5 * 60_000;

/** Returns null if the snapshot was taken and verified, otherwise the agent's error. */
async function takeOn(operation: Operation, name: string): Promise<Outcome<string | null>> {
  const { client, clock, signal, input } = operation;
  const at = new Date(clock.now()).toISOString();
  const request = (text: string | null) =>
    retrying(operation, "writing the request for a snapshot", () =>
      client.patch(configMap(memberObjects.requests, input.namespace), { data: { [snapshotRequest]: text } }, { signal }),
    );
  const requested = await request(JSON.stringify({ do: "snapshot", node: name, at }));
  if (!requested.ok) return requested;
  const reply = (members: readonly MemberState[]) => {
    const report = members.find((member) => member.name === name)?.report;
    return report && snapshotsReport(report)?.asked;
  };
  const blocker = (members: readonly MemberState[]) => (reply(members)?.at === at ? "" : `${name} is taking it`);
  const answered = await awaitMembers(operation, "waiting for an etcd snapshot", blocker, attemptMs);
  const withdrawn = await request(null);
  if (!answered.ok) return answered.failure.kind === "timeout" ? ok(answered.failure.message) : answered;
  return withdrawn.ok ? ok(reply(answered.value)?.problem ?? null) : withdrawn;
}

/** Tries the serving members in turn. */
export async function takeSnapshot(operation: Operation, members: readonly MemberState[]): Promise<Outcome<unknown>> {
  const problems = [describeUnready(members)].filter(Boolean);
  for (const { name } of members.filter(({ unready }) => unready === null)) {
    const taken = await takeOn(operation, name);
    if (!taken.ok || taken.value === null) return taken;
    problems.push(`${name}: ${taken.value}`);
  }
  return timedOut(`no member took an etcd snapshot (${problems.join("; ")})`);
}
