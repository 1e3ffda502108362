// honest-paas doctor: diagnoses a cluster, or checks this computer's prerequisites.

import { resolve } from "node:path";
import { messageOf } from "../base/error-message.js";
import { UserError } from "../base/user-error.js";
import { componentsOf, defaultVersion } from "../clients/mirror/versions.js";
import { createEngine } from "../clouds/local/engine.js";
import { formatBytes } from "../clouds/local/free-space.js";
import { type ClusterAccess, chooseCluster, clustersIn } from "../cluster/access/access.js";
import { diagnose } from "../cluster/health/diagnosis/diagnose.js";
import { gather } from "../cluster/health/diagnosis/gather.js";
import { engineNeeds, goNeed, mirrorNeed, type Need } from "../cluster/health/local/disk-space.js";
import { engineHost } from "../cluster/health/local/engine-host.js";
import { timeOf } from "../cluster/health/status/format.js";
import { clusterState } from "../cluster/health/status/from-state.js";
import { availableUpgrade } from "../cluster/health/status/upgrade.js";
import { findTerraform, installHint, onPath } from "../terraform/runner/find.js";
import { containsStack, type State, stackFolder } from "../terraform/runner/state.js";
import { type Command, type FlagValues, first, has, type Io } from "./command.js";
import { hostOf } from "./demo/host.js";
import { shortages } from "./demo/space.js";
import { diagnosisText } from "./diagnosis/render.js";
import { examineShard } from "./doctor-shard.js";
import { pullState } from "./state.js";

export interface Finding {
  readonly what: string;
  readonly state: "good" | "missing" | "wanted";
  readonly text: string;
}

const gib = (bytes: number): string => `${(bytes / 2 ** 30).toFixed(1)} GiB`;

async function engineFinding(env: Io["env"]): Promise<Finding> {
  const engine = createEngine(engineHost(env));
  try {
    const { engineVersion, cgroupVersion, cpus, memoryBytes, rootless } = await engine.probe();
    const text = `Docker ${engineVersion} at ${engine.host}, cgroup v${cgroupVersion}, ${cpus} CPUs, ${gib(memoryBytes)}`;
    return rootless
      ? { what: "engine", state: "missing", text: `${text}, rootless: machines need a Docker Engine that runs as root` }
      : { what: "engine", state: "good", text };
  } catch (cause) {
    const host = hostOf(true);
    const then = host.installs ? "honest-paas demo installs and starts Docker" : `install Docker (the demo cannot: ${host.reason})`;
    return {
      what: "engine",
      state: "missing",
      text: `${messageOf(cause).replace(/\.$/, "")}; ${then}`,
    };
  } finally {
    await engine.close();
  }
}

/** One finding for each location that a demo of the default version writes to, and one for each shortage. */
async function spaceFindings(env: Io["env"]): Promise<readonly Finding[]> {
  const parts = componentsOf(defaultVersion);
  if (!parts) throw new TypeError(`${defaultVersion} is not in the version table`);
  const engine = createEngine(engineHost(env));
  try {
    const mirror = await mirrorNeed(parts);
    const machines = await engineNeeds(engine, parts, env.HONEST_DEMO_NAME || "demo");
    const certain = [mirror, ...machines];
    const building = mirror.bytes > 0 ? [await goNeed(env)] : [];
    const certainShort = shortages(certain);
    const perhapsShort = shortages([...certain, ...building]);
    return [
      placeFinding("cache", [mirror]),
      ...(machines.length > 0 ? [placeFinding("data", machines)] : []),
      ...(building.length > 0 ? [placeFinding("go cache", building)] : []),
      ...certainShort.map((text): Finding => ({ what: "space", state: "missing", text })),
      ...(certainShort.length > 0
        ? []
        : perhapsShort.map(
            (text): Finding => ({ what: "space", state: "wanted", text: `if upstream's downloads cannot be reached: ${text}` }),
          )),
    ];
  } finally {
    await engine.close();
  }
}

export function placeFinding(what: string, needs: readonly Need[]): Finding {
  const [first] = needs;
  const free = first?.free ? `${formatBytes(first.free.bytes)} free` : "free space unknown (remote Docker host)";
  const missing = needs.filter((need) => need.bytes > 0).map((need) => `${formatBytes(need.bytes)} for ${need.what}`);
  const rest = missing.length > 0 ? `still needed: ${missing.join(", ")}` : "no more space needed";
  return { what, state: "good", text: `${first?.path}, ${free}; ${rest}` };
}

export async function examine(env: Io["env"]): Promise<readonly Finding[]> {
  const { program, rejected } = await findTerraform(env);
  const tool = (name: string, use: string): Finding => {
    const path = onPath(name, env);
    return { what: name, state: path ? "good" : "wanted", text: path ?? `not on PATH; ${use}` };
  };
  return [
    { what: "node", state: "good", text: process.versions.node },
    program
      ? { what: "terraform", state: "good", text: `${program.path} ${program.version}` }
      : { what: "terraform", state: "missing", text: [...rejected, installHint].join("; ") },
    await engineFinding(env),
    tool("mmdebstrap", "needed once per machine image"),
    tool("go", "needed only where upstream's downloads cannot be reached"),
    ...(await spaceFindings(env)),
  ];
}

async function computer(io: Io, json: boolean): Promise<number> {
  const findings = await examine(io.env);
  const marks = { good: "ok", missing: "MISSING", wanted: "optional" } as const;
  if (json) io.out(`${JSON.stringify({ format: 1, of: "computer", findings })}\n`);
  else for (const { what, state, text } of findings) io.out(`${marks[state].padEnd(8)} ${what.padEnd(11)} ${text}\n`);
  return findings.some((finding) => finding.state === "missing") ? 1 : 0;
}

/** Undefined if the stack has no cluster and the user did not ask for one. */
async function stackOf(
  folder: string,
  flags: FlagValues,
  io: Io,
  isExplicit: boolean,
): Promise<{ state: State; access: ClusterAccess } | undefined> {
  const stack = stackFolder(folder);
  let clusters: readonly ClusterAccess[] = [];
  try {
    const state = await pullState(stack, io.env);
    clusters = clustersIn(state);
    return { state, access: chooseCluster(clusters, first(flags, "cluster"), stack) };
  } catch (cause) {
    // Only the user can choose among several clusters.
    if (isExplicit || clusters.length > 0 || !(cause instanceof UserError)) throw cause;
    io.say(`${cause.message} Checking this computer instead.`);
    return undefined;
  }
}

async function cluster({ state, access }: { state: State; access: ClusterAccess }, json: boolean, io: Io): Promise<number> {
  const evidence = await gather(state, access, io.env, io.signal);
  const findings = diagnose(evidence);
  const { cluster, endpoint, now } = evidence;
  const at = timeOf(now);
  // An offer is no problem, so it is not a finding.
  const available_upgrade = availableUpgrade(clusterState(state, cluster));
  const offer =
    available_upgrade === null ? "" : `\nThe release channel offers Kubernetes ${available_upgrade}; see honest-paas upgrade.\n`;
  const report = { format: 1, of: "cluster", cluster, endpoint, at, findings, available_upgrade };
  io.out(json ? `${JSON.stringify(report)}\n` : `${diagnosisText(evidence, findings)}${offer}`);
  return findings.length > 0 ? 2 : 0;
}

export const doctor: Command = {
  name: "doctor",
  summary: "Diagnoses a cluster's problems. Outside a stack, checks this computer's prerequisites.",
  details: [
    "In a stack's folder, or with --stack, it checks the API endpoint, the cluster's objects and, on the local cloud, the machines. It lists the likely causes, most likely first: etcd quorum, clock, disk, certificate, DNS, endpoint, image pull, pod network, PodDisruptionBudget, mirror. It changes nothing. Exit code: 0 no problems, 1 the checks could not run, 2 problems found.",
    `In any other folder, before the first apply, or with --computer, it checks for the required tools and exits with 1 if one is missing. It also shows the free and required disk space for a demo of Kubernetes ${defaultVersion}, in the cache, Go's build cache and Docker's data folder.`,
  ],
  flags: [
    { name: "stack", value: "FOLDER", help: "Folder of the stack. Default: this folder, or the only stack below its cdktf.out." },
    { name: "cluster", value: "NAME", help: "The cluster to use, if the stack has several." },
    {
      name: "shard",
      value: "NAME",
      help: "Check that the management cluster of this shard of the stack has what hosted control planes need.",
    },
    { name: "computer", help: "Check this computer, even in a stack's folder." },
    { name: "json", help: "Print one JSON object." },
  ],
  async run(flags, io) {
    const named = first(flags, "stack");
    const isExplicit = named !== undefined || has(flags, "cluster") || has(flags, "shard");
    if (has(flags, "computer") && isExplicit)
      throw new UserError("--computer cannot be combined with --stack or --cluster. Use it alone to check this computer.");
    const here = resolve(io.cwd, named ?? ".");
    const shard = first(flags, "shard");
    if (shard !== undefined) return examineShard(await pullState(stackFolder(here), io.env), shard, has(flags, "json"), io);
    const wanted = isExplicit || (!has(flags, "computer") && containsStack(here));
    const found = wanted ? await stackOf(here, flags, io, isExplicit) : undefined;
    return found ? cluster(found, has(flags, "json"), io) : computer(io, has(flags, "json"));
  },
};
