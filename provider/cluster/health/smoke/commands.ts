// Commands in the test pods, and what their output means. A probe may hold nothing but the agnhost binary, so it gets no shell command.
import type { ExecResult } from "../../../clients/kube/exec.js";
import { describeFailure, type Outcome } from "../../../clients/kube/outcome.js";
import { type Context, callOptions } from "./context.js";
import type { Probe } from "./pods.js";
import { excerpt, type Problem } from "./result.js";

export async function runIn(context: Context, pod: string, command: readonly string[]): Promise<Outcome<ExecResult>> {
  const ran = await context.exec({ namespace: context.namespace, pod, command }, callOptions(context));
  context.signal.throwIfAborted();
  return ran;
}

export const outputOf = (ran: Outcome<ExecResult>): string =>
  excerpt(ran.ok ? `${ran.value.stdout} ${ran.value.stderr}`.trim() || `exit code ${ran.value.code}` : describeFailure(ran.failure));

export interface Reply {
  /** "not-run": the command gave no result, which says nothing about the network. */
  readonly kind: "ok" | "failed" | "not-run";
  readonly text: string;
}

export const isOk = ({ kind }: Reply): boolean => kind === "ok";

async function agnhostConnect(context: Context, from: Probe, args: readonly string[]): Promise<Reply> {
  const ran = await runIn(context, from.pod, ["/agnhost", "connect", ...args]);
  const text = outputOf(ran);
  if (ran.ok && ran.value.code === 0) return { kind: "ok", text };
  return { kind: ran.ok && /^(TIMEOUT|REFUSED|DNS|OTHER|UNKNOWN)\b/m.test(ran.value.stderr) ? "failed" : "not-run", text };
}

export const connectTcp = (context: Context, from: Probe, ip: string, port: number): Promise<Reply> =>
  agnhostConnect(context, from, [`--timeout=${context.limits.packetMs}ms`, `${ip}:${port}`]);

/** IPv4 header, UDP header, and the newline that agnhost appends. */
const overheadBytes = 20 + 8 + 1;

/** One IP packet of exactly `bytes`, which Linux sends with "don't fragment". The server ignores the padding and answers briefly. */
export const sendPacket = (context: Context, from: Probe, to: Probe, bytes: number): Promise<Reply> =>
  agnhostConnect(context, from, [
    `--timeout=${context.limits.packetMs}ms`,
    "--protocol=udp",
    `--udp-data=${"hostname".padEnd(bytes - overheadBytes)}`,
    `${to.ip}:${to.port}`,
  ]);

/**
 * Resolves a name without contacting it. agnhost has no lookup command, but `connect` resolves first, without a time limit, and a
 * limit of one nanosecond then ends it before it opens a connection.
 */
export async function resolveName(context: Context, from: Probe, name: string): Promise<Reply> {
  const reply = await agnhostConnect(context, from, ["--timeout=1ns", `${name}.:1`]);
  return reply.kind === "failed" && !/\bDNS: /.test(reply.text) ? { kind: "ok", text: "" } : reply;
}

export const readMtu = (context: Context, probe: Probe): Promise<Outcome<ExecResult>> =>
  runIn(context, probe.pod, ["/agnhost", "mounttest", "--file_content=/sys/class/net/eth0/mtu"]);

export function mtuIn(ran: Outcome<ExecResult>): number | null {
  const found = ran.ok && ran.value.code === 0 ? /: (\d+)\s*$/.exec(ran.value.stdout) : null;
  return found ? Number(found[1]) : null;
}

/** Asks the node's kernel for a routing decision. No packet is sent. */
export const routeGet = (context: Context, inspector: string, selector: readonly string[]): Promise<Outcome<ExecResult>> =>
  runIn(context, inspector, ["ip", "-o", "route", "get", ...selector]);

export const notRun = (node: string, text: string): Problem => ({
  code: "probe-failed",
  nodes: [node],
  message: `A command in the test pod on ${node} gave no result: ${text}`,
  cause: "The node is overloaded, the pod was deleted, or its image lacks the command.",
  next_step: "Run the test again with a longer --timeout. Check --image and --tools-image if you set them.",
});
