// Entry point of meter.cjs: node meter.cjs SHARD API_URL TARGET_FILE SERVICE_ACCOUNT_FOLDER [INTERVAL_SECONDS]
import { readFileSync } from "node:fs";
import { systemClock } from "../../base/clock.js";
import { runDaemon } from "../../base/daemon.js";
import { clientOver } from "../../clients/kube/client.js";
import { withTimeLimit } from "../../clients/kube/time-limit.js";
import type { UsageTarget } from "../../cluster/hosted/usage/read.js";
import { accountTransport } from "../account.js";
import { kubeletReader } from "./kubelet.js";
import { Meter } from "./meter.js";

/** JSON.parse would quote a part of the file in its error. */
function readTarget(file: string): UsageTarget | undefined {
  const text = readFileSync(file, "utf8");
  try {
    return JSON.parse(text) ?? undefined;
  } catch {
    throw new Error(`${file} is not valid JSON`);
  }
}

runDaemon(async (signal, log) => {
  const [shard, endpoint, targetFile, account, seconds = "30"] = process.argv.slice(2);
  const intervalMs = Number(seconds) * 1000;
  if (!shard || !endpoint || !targetFile || !account || !(intervalMs > 0))
    throw new Error("usage: meter.cjs SHARD API_URL TARGET_FILE SERVICE_ACCOUNT_FOLDER [INTERVAL_SECONDS]");
  const client = clientOver(accountTransport(endpoint, account), endpoint);
  const readKubelet = kubeletReader((kubelet) => accountTransport(kubelet, account));
  const meter = new Meter({ shard, client, readKubelet, intervalMs, now: client.now, target: () => readTarget(targetFile) });
  log(`metering shard ${shard}`);
  let reported: readonly string[] = [];
  while (!signal.aborted) {
    const due = systemClock.now() + intervalMs;
    const problems = await meter.round(signal);
    if (signal.aborted) break;
    for (const problem of problems.filter((one) => !reported.includes(one)).slice(0, 10)) log(problem);
    reported = problems;
    await systemClock.sleep(Math.max(0, due - systemClock.now()), signal);
  }
  // within the pod's grace period of 30 seconds
  const left = await withTimeLimit(25_000, undefined, (last) => meter.round(last, true));
  log(`stopped${left.length > 0 ? `: ${left[0]}` : ""}`);
});
