// The `mtu` check: a packet of the pods' MTU crosses every path in one piece.

import { count } from "../../../base/plural.js";
import { isOk, notRun, type Reply, sendPacket } from "./commands.js";
import { attemptAll, type Context, mapLimited } from "./context.js";
import type { LiveProbe } from "./kubelet.js";
import { needsTwoNodes, type Path, pathsBetween } from "./pod-network.js";
import { type Problem, type Verdict, verdictOf } from "./result.js";

const smallBytes = 100;

const sizeOf = ({ from, to }: Path<LiveProbe>): number => Math.min(from.mtu, to.mtu);

/** ICMP "fragmentation needed" came back. The kernel fragments from then on, so a retry would hide the fault. */
const wasTooLong = ({ text }: Reply): boolean => /message too long/i.test(text);

/** The largest size that arrives, by bisection; null if a probe gives no clear answer. */
async function largestPacket(context: Context, path: Path<LiveProbe>): Promise<number | null> {
  let arrives = smallBytes;
  let lost = sizeOf(path);
  context.progress(`measuring the path MTU from ${path.from.node.name} to ${path.to.node.name}`);
  while (lost - arrives > 1) {
    const bytes = Math.floor((arrives + lost) / 2);
    const reply = await sendPacket(context, path.from, path.to, bytes);
    if (reply.kind === "not-run" || wasTooLong(reply)) return null;
    if (isOk(reply)) arrives = bytes;
    else lost = bytes;
  }
  return arrives;
}

async function packetProblem(context: Context, path: Path<LiveProbe>, reply: Reply, measure: boolean): Promise<Problem> {
  const { from, to } = path;
  if (reply.kind === "not-run") return notRun(from.node.name, reply.text);
  const nodes = [from.node.name, to.node.name];
  const where = `from ${from.node.name} to ${to.node.name}`;
  const tooLarge = (detail: string): Problem => ({
    code: "mtu-too-large",
    nodes,
    message: `A packet of ${sizeOf(path)} bytes ${where} ${detail}`,
    cause: "The pods' MTU is larger than the network between the nodes carries. An IP-in-IP tunnel needs 20 bytes of its own.",
    next_step: "Compare the MTU of the machines' interface (ip link) with that of the cloud's network, and lower it or the pods' MTU.",
  });
  if (wasTooLong(reply)) return tooLarge("was rejected as too long");
  const small = await sendPacket(context, from, to, smallBytes);
  if (small.kind === "not-run") return notRun(from.node.name, small.text);
  if (!isOk(small))
    return {
      code: "udp-blocked",
      nodes,
      message: `Even a small UDP packet ${where}, port ${to.port}, gets no answer: ${small.text}`,
      cause: "A firewall drops UDP between pods.",
      next_step: "Allow UDP from the pod range (docs/clouds/firewall.md).",
    };
  const largest = measure ? await largestPacket(context, path) : null;
  return tooLarge(largest === null ? "is lost; small packets arrive" : `is lost; the largest that arrives has ${largest} bytes`);
}

export async function checkMtu(context: Context, probes: readonly LiveProbe[]): Promise<Verdict> {
  const paths = pathsBetween(probes);
  if (paths.length === 0) return needsTwoNodes;
  const replies = await attemptAll(
    context,
    paths,
    (path) => sendPacket(context, path.from, path.to, sizeOf(path)),
    (reply) => isOk(reply) || wasTooLong(reply),
  );
  const failed = replies.filter(({ result }) => !isOk(result));
  // Each lost packet costs a timeout, so only one path is measured.
  const problems = await mapLimited(failed, (one) => packetProblem(context, one.item, one.result, one === failed[0]));
  const sizes = [...new Set(paths.map(sizeOf))].sort((a, b) => a - b).join(" and ");
  return verdictOf(problems, `packets of ${sizes} bytes on ${count(paths.length, "path")}`);
}
