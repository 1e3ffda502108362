// honest-paas status: flags, output and the watch loop.
import { resolve } from "node:path";
import { type Clock, systemClock } from "../../base/clock.js";
import { chooseCluster, clustersIn } from "../../cluster/access/access.js";
import { readStatus } from "../../cluster/health/status/read.js";
import type { StatusReport } from "../../cluster/health/status/shape.js";
import { stackFolder } from "../../terraform/runner/state.js";
import { type Command, type FlagValues, first, has, type Io } from "../command.js";
import { pullState } from "../state.js";
import { statusText } from "./render.js";

const watchMs = 5_000;
const clearScreen = "\u001b[H\u001b[2J";
const exitCodes = { healthy: 0, unreadable: 1, trouble: 2 } as const;

async function run(flags: FlagValues, io: Io): Promise<number> {
  const folder = stackFolder(resolve(io.cwd, first(flags, "stack") ?? "."));
  const read = async (): Promise<StatusReport> => {
    const state = await pullState(folder, io.env);
    return readStatus(state, chooseCluster(clustersIn(state), first(flags, "cluster"), folder), io.signal);
  };
  return showStatus(read, flags, io);
}

/** Prints one report, or with --watch one after another. Returns the exit code of the last. */
export async function showStatus(
  read: () => Promise<StatusReport>,
  flags: FlagValues,
  io: Io,
  clock: Clock = systemClock,
): Promise<number> {
  const json = has(flags, "json");
  const watched = has(flags, "watch");
  const show = (report: StatusReport): void => {
    if (json) io.out(`${JSON.stringify(report)}\n`);
    else io.out(`${watched && io.terminal ? clearScreen : ""}${watched ? `${report.at}  ` : ""}${statusText(report)}`);
  };

  let report = await read();
  show(report);
  while (watched) {
    try {
      await clock.sleep(watchMs, io.signal);
      io.signal.throwIfAborted();
      report = await read();
    } catch (cause) {
      // Ctrl-C is the normal way to end a watch.
      if (io.signal.aborted) break;
      throw cause;
    }
    show(report);
  }
  return exitCodes[report.verdict];
}

export const status: Command = {
  name: "status",
  summary: "Shows a cluster's health: etcd members, nodes, versions, certificates, snapshots, API availability and pending updates.",
  details: [
    "Reads the Terraform state and the Kubernetes API, and changes nothing. Each problem is listed with its cause.",
    "Exit code: 0 healthy, 1 the cluster cannot be read, 2 problems found.",
  ],
  flags: [
    { name: "stack", value: "FOLDER", help: "Folder of the stack. Default: this folder, or the only stack below its cdktf.out." },
    { name: "cluster", value: "NAME", help: "The cluster to use, if the stack has several." },
    { name: "json", help: "Print one JSON object. With --watch, print one per line." },
    { name: "watch", help: "Refresh every 5 seconds until Ctrl-C." },
  ],
  run,
};
