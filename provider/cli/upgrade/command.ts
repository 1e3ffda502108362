// honest-paas upgrade: writes the version that the release channel offers to the file from which the configuration reads it.

import { existsSync, realpathSync, renameSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import { isReleaseChannel, type ReleaseChannel, releaseChannels } from "../../../constructs/spec/channels.js";
import { choice, kubernetesVersion } from "../../../constructs/spec/spellings.js";
import { parseVersion } from "../../../constructs/spec/version.js";
import { messageOf } from "../../base/error-message.js";
import { UserError } from "../../base/user-error.js";
import { chooseCluster, clustersIn } from "../../cluster/access/access.js";
import { readStatus } from "../../cluster/health/status/read.js";
import type { StatusReport } from "../../cluster/health/status/shape.js";
import { stackFolder } from "../../terraform/runner/state.js";
import { type Command, type FlagValues, first, has, type Io } from "../command.js";
import { pullState } from "../state.js";
import { readTextFile } from "../text-file.js";
import { decideUpgrade } from "./decide.js";

const defaultFile = "kubernetes-version";
const channels = Object.keys(releaseChannels);

function channelOf(given: string | null): ReleaseChannel {
  const channel = given === null ? null : choice(channels)(given);
  if (isReleaseChannel(channel)) return channel;
  throw new UserError(
    given === null
      ? `The cluster has no release channel. Set upgrade_policy.release_channel and apply, or pass --channel. Allowed: ${channels.join(", ")}.`
      : `--channel is ${JSON.stringify(given)}. Allowed: ${channels.join(", ")}.`,
  );
}

function versionIn(file: string, applied: string): string {
  const howToRead = `Read version from it: readFileSync("${defaultFile}", "utf8") in a CDKTF app, trimspace(file("${defaultFile}")) in HCL.`;
  if (!existsSync(file)) throw new UserError(`${file} does not exist. Create it with the line ${applied}, or pass --file. ${howToRead}`);
  const version = kubernetesVersion(readTextFile(file, "version", file));
  if (parseVersion(version)) return version;
  // The content is not shown: --file may name a file with secrets by mistake.
  throw new UserError(`${file} does not hold a Kubernetes version. It must have one line, such as ${applied}. ${howToRead}`);
}

/** By rename, so that an interrupt cannot leave the configuration without a version. */
function writeVersion(file: string, version: string): void {
  const target = realpathSync(file);
  const temporary = `${target}.${process.pid}.tmp`;
  try {
    writeFileSync(temporary, `${version}\n`);
    renameSync(temporary, target);
  } catch (cause) {
    throw new UserError(`Cannot write ${file}: ${messageOf(cause)}. The file is unchanged.`);
  }
}

/** Returns the exit code. */
export function upgradeBy(report: StatusReport, flags: FlagValues, io: Io): number {
  const { cluster, version: applied } = report;
  if (applied === null) throw new UserError(`Cluster ${cluster} has not been created yet. Run terraform apply first.`);
  const channel = channelOf(first(flags, "channel") ?? report.release_channel);
  const name = first(flags, "file") ?? defaultFile;
  const file = resolve(io.cwd, name);
  const input = { written: versionIn(file, applied), applied, channel, report, outsideWindow: has(flags, "outside-window") };
  const { result, to, reason } = decideUpgrade(input);
  const written = result === "upgrade" && to !== null && !has(flags, "dry-run");
  if (written) writeVersion(file, to);
  const next = written
    ? ` Wrote it to ${name}. Commit the file, synthesize again if this is a CDKTF app, and run honest-paas converge.`
    : "";
  if (has(flags, "json")) io.out(`${JSON.stringify({ cluster, channel, result, from: applied, to, written, reason })}\n`);
  else io.out(`${cluster}: ${reason}${next}\n`);
  return result === "blocked" ? 2 : 0;
}

async function run(flags: FlagValues, io: Io): Promise<number> {
  if (has(flags, "channel")) channelOf(first(flags, "channel") ?? "");
  const folder = stackFolder(resolve(io.cwd, first(flags, "stack") ?? "."));
  const state = await pullState(folder, io.env);
  return upgradeBy(await readStatus(state, chooseCluster(clustersIn(state), first(flags, "cluster"), folder), io.signal), flags, io);
}

export const upgrade: Command = {
  name: "upgrade",
  summary: "Write the Kubernetes version that the cluster's release channel offers to the file that the configuration reads.",
  details: [
    "The command changes only that file; honest-paas converge applies it. It goes one minor version at a time, and writes nothing while the maintenance window is closed, an earlier change is pending or the cluster is not healthy.",
    "The channels are part of honest-paas, so update the package to get new offers.",
    "Exit codes: 0 written or nothing to do, 1 error, 2 an upgrade is offered but the cluster's state blocks it.",
  ],
  flags: [
    { name: "stack", value: "FOLDER", help: "Folder of the stack. Default: this folder, or the only stack below its cdktf.out." },
    { name: "cluster", value: "NAME", help: "The cluster to use, if the stack has several." },
    { name: "file", value: "FILE", help: `The file that holds the version. Default: ${defaultFile}.` },
    { name: "channel", value: "NAME", help: "rapid, regular or stable. Default: the cluster's upgrade_policy.release_channel." },
    { name: "outside-window", help: "Write even if the maintenance window is closed, as for a pull request. Machines still wait for it." },
    { name: "dry-run", help: "Report the decision and write nothing." },
    { name: "json", help: "Print one JSON object." },
  ],
  run,
};
