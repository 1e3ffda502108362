// The `metadata-guard` check: the node's routing rules keep pods from the metadata service, which serves user-data with keys.
// It asks the kernel how it would route such a packet and sends none.

import { count } from "../../../base/plural.js";
import { notRun, outputOf, routeGet } from "./commands.js";
import { attemptAll, type Context } from "./context.js";
import type { Probe } from "./pods.js";
import { type Problem, type Verdict, verdictOf } from "./result.js";

/** The protocol by its number, since small images have no /etc/protocols. */
const metadataHttp = ["169.254.169.254", "ipproto", "6", "dport", "80"];

async function guardProblem(context: Context, { node, ip, inspector }: Probe): Promise<Problem | null> {
  if (typeof inspector !== "string") return inspector;
  const toPod = outputOf(await routeGet(context, inspector, [ip]));
  const device = / dev (\S+)/.exec(toPod)?.[1];
  if (device === undefined) return notRun(node.name, toPod);
  const senders = [
    { sender: "a pod", selector: ["from", ip, "iif", device] },
    // The inspector is such a pod itself.
    { sender: "a non-root pod in the host network", selector: [] },
  ];
  for (const { sender, selector } of senders) {
    const ran = await routeGet(context, inspector, [...metadataHttp, ...selector]);
    const answer = outputOf(ran);
    // A "prohibit" rule gives EACCES. A route that is merely absent is no guard: DHCP can add one at any time.
    if (/RTNETLINK answers: Permission denied/.test(answer)) continue;
    if (!ran.ok || (ran.value.code !== 0 && !/unreachable|No route to host/i.test(answer))) return notRun(node.name, answer);
    return {
      code: "guard-missing",
      nodes: [node.name],
      message: `No routing rule on ${node.name} prohibits traffic from ${sender} to the metadata service: ${answer}`,
      cause: "The guard's rules were removed, for example by a restart of systemd-networkd, or an earlier rule bypasses them.",
      next_step:
        "Check ip rule on the node for rules 10 and 11; the agent or a reboot restores them. If untrusted pods ran on a control plane node, rotate the CAs.",
    };
  }
  return null;
}

export async function checkMetadataGuard(context: Context, probes: readonly Probe[]): Promise<Verdict> {
  const found = await attemptAll(
    context,
    probes,
    (probe) => guardProblem(context, probe),
    (problem) => problem?.code !== "probe-failed",
  );
  const problems = found.flatMap(({ result }) => result ?? []);
  return verdictOf(problems, `routing rules keep pods from the metadata service on ${count(probes.length, "node")}`);
}
