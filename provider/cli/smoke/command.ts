// honest-paas smoke: tests a running cluster with short-lived pods.
import { resolve } from "node:path";
import { UserError } from "../../base/user-error.js";
import { chooseCluster, clustersIn } from "../../cluster/access/access.js";
import { clientOf, execOf } from "../../cluster/access/client.js";
import { ApiCallFailed } from "../../cluster/health/smoke/context.js";
import { defaultOutsideName } from "../../cluster/health/smoke/dns.js";
import { defaultMaxNodes } from "../../cluster/health/smoke/nodes.js";
import { checkNames } from "../../cluster/health/smoke/result.js";
import { runSmoke, type SmokeOptions } from "../../cluster/health/smoke/run.js";
import { stackFolder } from "../../terraform/runner/state.js";
import { type Command, type FlagValues, first, has, type Io } from "../command.js";
import { pullState } from "../state.js";
import { resultLines, summaryLines } from "./render.js";
import { noEgressReason, settingsOf } from "./settings.js";

const exitCodes = { passed: 0, failed: 2, interrupted: 130 } as const;
const progressEveryMs = 5_000;

/** Prints the first line of each step, then one every few seconds. */
function throttled(say: Io["say"]): NonNullable<SmokeOptions["onProgress"]> {
  let last = { step: "", at: 0 };
  return (step, line) => {
    if (step === last.step && Date.now() - last.at < progressEveryMs) return;
    last = { step, at: Date.now() };
    say(`...   ${step}: ${line}`);
  };
}

/** Runs the test, prints it, and returns the exit code. */
export async function reportSmoke(cluster: string, options: Omit<SmokeOptions, "signal">, json: boolean, io: Io): Promise<number> {
  // With --json, standard output holds the report alone.
  const print = (lines: readonly string[]): void => (json ? io.say(lines.join("\n")) : io.out(`${lines.join("\n")}\n`));
  const report = await runSmoke({
    ...options,
    signal: io.signal,
    cleanupSignal: io.insist,
    onProgress: throttled(io.say),
    onResult: (result) => print(resultLines(result)),
  }).catch((cause: unknown) => {
    if (!(cause instanceof ApiCallFailed)) throw cause;
    throw new UserError(`Cannot list the nodes of cluster ${cluster}: ${cause.message}. Run honest-paas doctor to find the cause.`);
  });
  print(summaryLines(cluster, report));
  if (json) io.out(`${JSON.stringify({ cluster, ...report })}\n`);
  return exitCodes[report.verdict];
}

async function run(flags: FlagValues, io: Io): Promise<number> {
  const settings = settingsOf(flags);
  const folder = stackFolder(resolve(io.cwd, first(flags, "stack") ?? "."));
  const state = await pullState(folder, io.env);
  const access = chooseCluster(clustersIn(state), first(flags, "cluster"), folder);
  const client = clientOf(access);
  io.say(`Testing cluster ${access.cluster} at ${access.endpoint}`);
  try {
    const options = { ...settings, client, exec: execOf(access), noEgress: noEgressReason(state, access.cluster) };
    return await reportSmoke(access.cluster, options, has(flags, "json"), io);
  } finally {
    await client.close();
  }
}

export const smoke: Command = {
  name: "smoke",
  summary: "Tests a running cluster: pod network, MTU, Services, DNS, logs, exec, the metadata guard and backups.",
  details: [
    "It starts two small pods on each tested node, in a namespace of its own, and deletes them afterwards, also on Ctrl-C. If the cluster has a backup target, it takes one etcd snapshot. Each failure names its likely cause and a next step.",
    `Checks: ${checkNames.join(", ")}.`,
    "Exit code: 0 no check failed, 1 the test could not start, 2 a check or the cleanup failed, 130 interrupted.",
  ],
  flags: [
    { name: "stack", value: "FOLDER", help: "Folder of the stack. Default: this folder, or the only stack below its cdktf.out." },
    { name: "cluster", value: "NAME", help: "The cluster to use, if the stack has several." },
    { name: "json", help: "Print one JSON object. Progress goes to standard error." },
    { name: "timeout", value: "DURATION", help: "Limit for all checks together; every wait scales with it. Default: 5m." },
    { name: "only", value: "CHECK,...", many: true, help: "Run only these checks and the ones that they need." },
    { name: "skip", value: "CHECK,...", many: true, help: "Skip these checks and the ones that need them." },
    { name: "max-nodes", value: "N", help: `Test at most N nodes, sampled by zone and node group. Default: ${defaultMaxNodes}.` },
    {
      name: "outside-name",
      value: "NAME",
      help: `A name outside the cluster that pods must resolve. Default: ${defaultOutsideName}, skipped if the cluster has no egress.`,
    },
    { name: "image", value: "IMAGE", help: "The agnhost image for the probe pods. Default: the one that a mirror holds." },
    { name: "tools-image", value: "IMAGE", help: "An image with iproute2 and getent to read the nodes' routes. Default: kube-router's." },
  ],
  run,
};
