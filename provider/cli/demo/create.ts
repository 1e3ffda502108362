// The demo's stages, in order. Each can be interrupted at any point; the next run resumes with the first unfinished one.

import { existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { relative } from "node:path";
import { shellWord } from "../../base/shell.js";
import { UserError } from "../../base/user-error.js";
import { buildMirror } from "../../clients/mirror/build.js";
import { cacheRoot } from "../../clients/mirror/cache.js";
import { mirrorExtraImages } from "../../clients/mirror/extra-images.js";
import { ensureMachineImage, machineImageTag } from "../../clients/mirror/machine-image.js";
import { type Components, componentsOf } from "../../clients/mirror/versions.js";
import { createEngine, type Engine } from "../../clouds/local/engine.js";
import { EngineError } from "../../clouds/local/error.js";
import { explainNoSpace, isNoSpace } from "../../clouds/local/free-space.js";
import { engineNeeds, goNeed, mirrorNeed, sizes } from "../../cluster/health/local/disk-space.js";
import { engineHost } from "../../cluster/health/local/engine-host.js";
import { createPhaseReader } from "../../cluster/health/local/node-phases.js";
import type { ResourceEvent } from "../../terraform/runner/events.js";
import { localStatePath } from "../../terraform/runner/state-path.js";
import { awaitOrphan, check, type TerraformRun, terraform } from "../../terraform/runner/terraform.js";
import { durationIn, type FlagValues, has, type Io } from "../command.js";
import { kubeconfigText } from "../kubeconfig/command.js";
import { calledAs } from "./called-as.js";
import { nodesReady, openCluster } from "./cluster.js";
import { displayFor } from "./display.js";
import { withEarlyWorkload } from "./early-workload.js";
import { ensureEngine } from "./engine.js";
import { fullImages, fullStages, showFull } from "./full.js";
import { engineWarnings, ensureBuilders, hostOf, raiseInotify } from "./host.js";
import { hostedImages, hostedStages, managementKubeconfig, managementName, showHosted } from "./hosted.js";
import { linkKubectl } from "./kubectl.js";
import type { Layout } from "./layout.js";
import { tryMachineProblems } from "./machines.js";
import { readProgress } from "./mirror-progress.js";
import { connectFromState, nodesFromState, withNodeProgress } from "./node-progress.js";
import { refuseOtherFolder, stateFileOf } from "./other-folder.js";
import { ensureTerraform } from "./program.js";
import { type DemoOptions, defaultWait, nodeCount, readSettings, type Settings, settingsFrom, writeSettings } from "./settings.js";
import { requireSpace } from "./space.js";
import { createStages, type Stage, type Stages, seconds } from "./stages.js";
import { synthesize } from "./synth.js";
import { checkWorkload } from "./workload.js";

const names = ["engine", "artefacts", "image", "init", "plan", "apply", "nodes", "workload"] as const;

/** An upgrade replaces one machine in each apply. More applies than machines means that the rolling update is stuck. */
const maxApplies = 24;

function components(version: string): Components {
  const found = componentsOf(version);
  if (!found) throw new UserError(`Kubernetes ${version} is not in the version table.`);
  return found;
}

/** Runs before anything is installed, started or created. */
async function checkSpace(parts: Components, cluster: string, env: Io["env"], building: boolean): Promise<void> {
  const engine = createEngine(engineHost(env));
  try {
    const needs = [await mirrorNeed(parts), ...(await engineNeeds(engine, parts, cluster))];
    requireSpace(building ? [...needs, await goNeed(env)] : needs);
  } finally {
    await engine.close();
  }
}

/** Appends the boot state and console of each machine that is not ready to an error of `work`. */
async function withMachineProblems<T>(engine: Engine, cluster: string, signal: AbortSignal, work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (cause) {
    if (!(cause instanceof UserError) || signal.aborted) throw cause;
    const lines = await tryMachineProblems(engine, cluster);
    throw lines.length > 0 ? new UserError([cause.message, "", ...lines].join("\n"), { cause }) : cause;
  }
}

export async function createDemo(flags: FlagValues, layout: Layout, io: Io, { mayInstall, verbose }: DemoOptions): Promise<number> {
  const print = (line: string): void => io.out(`${line}\n`);
  const started = Date.now();
  const before = readSettings(layout.settings);
  const wanted = settingsFrom(flags, before);
  mkdirSync(layout.folder, { recursive: true, mode: 0o700 });
  const count = `${wanted.controlPlanes} ${wanted.hosted ? "hosted member" : "control plane node"}${wanted.controlPlanes > 1 ? "s" : ""}, ${wanted.workers} worker${wanted.workers === 1 ? "" : "s"}`;
  print(`honest-paas demo: cluster "${layout.name}", Kubernetes ${wanted.version}, ${count}`);
  const stages = createStages([...names, ...(wanted.full ? fullStages : []), ...(wanted.hosted ? hostedStages : [])], {
    display: displayFor(io, verbose),
    verbose,
  });
  const host = hostOf(mayInstall);
  const { signal, env } = io;
  const parts = components(wanted.version);
  const limitMs = 1000 * durationIn("s", flags, "wait", { min: 1, max: 3600, otherwise: defaultWait });
  const space = (building: boolean): Promise<void> =>
    has(flags, "no-space-check") ? Promise.resolve() : checkSpace(parts, layout.name, env, building);

  const engine = await stages.run("engine", async ({ note }) => {
    await space(false);
    const found = await ensureEngine({ env, host, note, signal });
    if (found.engine.host.startsWith("unix:")) raiseInotify(host, note);
    for (const warning of engineWarnings(found.probe, nodeCount(wanted) + (wanted.hosted ? 2 : 0))) note(`warning: ${warning}`);
    const { engineVersion, cgroupVersion } = found.probe;
    return { summary: `Docker ${engineVersion}, cgroup v${cgroupVersion}, ${found.engine.host}`, value: found.engine };
  });
  try {
    await refuseOtherFolder(engine, [layout.name, ...(wanted.hosted ? [managementName(layout.name)] : [])], layout, env);
    const tag = machineImageTag(wanted.version);
    await stages.run("artefacts", async ({ note }) => {
      const prepare = () => ensureBuilders(host, note, signal);
      const beforeBuild = () => space(true);
      const log = readProgress(note);
      const built = await buildMirror({ versions: [parts], source: "auto", root: cacheRoot(), prepare, beforeBuild, log, signal });
      const images = [...new Set([...(wanted.full ? fullImages : []), ...(wanted.hosted ? hostedImages : [])])];
      if (images.length > 0) await mirrorExtraImages(images, { source: "auto", root: cacheRoot(), prepare, beforeBuild, log, signal });
      await linkKubectl({ components: parts, root: cacheRoot(), link: layout.kubectl, note, signal });
      return { summary: `Kubernetes ${wanted.version} in ${built.folder}`, value: undefined };
    });
    await stages.run("image", async ({ note }) => {
      const prepare = () => ensureBuilders(host, note, signal);
      try {
        await ensureMachineImage({ engine, tag, root: cacheRoot(), prepare, log: readProgress(note), signal });
      } catch (cause) {
        // the Docker Engine's disk is full; main.ts reports a full cache
        throw cause instanceof EngineError && isNoSpace(cause) ? await explainNoSpace(engine, cause, sizes.image) : cause;
      }
      return { summary: tag, value: undefined };
    });
    const image = `registry.k8s.io/e2e-test-images/agnhost:${parts.agnhost}`;
    const changed = await withMachineProblems(engine, layout.name, signal, () =>
      provision({ stages, engine, layout, wanted, io, mayInstall, image }),
    );
    const client = await openCluster(layout.stack, layout.name, env);
    try {
      await withMachineProblems(engine, layout.name, signal, () =>
        stages.run("nodes", async ({ note }) => {
          const nodes = await nodesReady(client, wanted, { limitMs, signal, note });
          return { summary: `${nodes.length} Ready: ${nodes.map((n) => n.name).join(", ")}`, value: undefined };
        }),
      );
      await stages.run("workload", async () => ({
        summary: await checkWorkload(client, { image, workers: wanted.workers, limitMs, signal }),
        value: undefined,
      }));
      writeFileSync(layout.kubeconfig, await kubeconfigText(layout.stack, io, wanted.hosted ? layout.name : undefined), { mode: 0o600 });
      if (wanted.full) await showFull(stages, client, nodeCount(wanted), layout, { limitMs, signal });
      if (wanted.hosted) await showHosted(stages, layout, io);
    } finally {
      await client.close();
    }
    print("");
    print(stages.times.map(({ name, ms }) => `${name} ${seconds(ms)}`).join(" · "));
    print(`${changed ? "Done" : "No changes"}: cluster "${layout.name}" works (${seconds(Date.now() - started)} total).`);
    for (const line of usage(layout, io, wanted)) print(line);
    return 0;
  } finally {
    await engine.close();
  }
}

interface Provisioning {
  readonly stages: Stages;
  readonly engine: Engine;
  readonly layout: Layout;
  readonly wanted: Settings;
  readonly io: Io;
  readonly mayInstall: boolean;
  /** Of the test workload. */
  readonly image: string;
}

/** honest_barrier depends on every node, and installs the core components before it waits. */
const waitsForCluster = ({ type, phase, action }: ResourceEvent): boolean =>
  type === "honest_barrier" && phase === "started" && action !== "delete";

/** Runs init, plan and apply. Returns whether anything changed. */
async function provision({ stages, engine, layout, wanted, io, mayInstall, image }: Provisioning): Promise<boolean> {
  const { signal, env } = io;
  const run = (program: string, { note, detail, status }: Stage): TerraformRun => {
    const resource = (event: ResourceEvent): void => {
      if (waitsForCluster(event)) status("waiting for the nodes, the pod network and DNS");
    };
    return { program, layout, env, note, detail, resource, signal };
  };
  const program = await stages.run("init", async (stage) => {
    const found = await ensureTerraform(env, mayInstall, stage.note, signal);
    await awaitOrphan(layout, stage.note, signal, { detail: stage.detail });
    await synthesize(layout, wanted, env);
    // saved before the apply, so that a run without flags resumes with the same settings
    writeSettings(layout.settings, wanted);
    check(await terraform(run(found.path, stage), ["init", "-no-color", "-input=false"]), "init");
    return { summary: `${found.name} ${found.version}`, value: found.path };
  });
  const plan = () =>
    stages.run("plan", async (stage) => {
      const args = ["plan", "-json", "-input=false", "-detailed-exitcode", "-lock-timeout=10m", `-out=${layout.plan}`];
      const ran = await terraform(run(program, stage), args);
      check(ran, "plan", [0, 2]);
      const { add = 0, change = 0, remove = 0 } = ran.changes ?? {};
      return { summary: ran.code === 0 ? "no changes" : `${add} to add, ${change} to change, ${remove} to remove`, value: ran.code === 2 };
    });
  const fresh = !existsSync(stateFileOf(layout));
  const apply = () =>
    stages.run("apply", async (stage) => {
      const args = ["apply", "-json", "-input=false", "-lock-timeout=10m", layout.plan];
      const progress = {
        stage,
        phases: createPhaseReader(engine, layout.name),
        nodes: nodesFromState(localStatePath(layout.stack), layout.name),
      };
      const applying = () => withNodeProgress(progress, () => terraform(run(program, stage), args));
      const early = { image, connect: () => connectFromState(localStatePath(layout.stack), layout.name) };
      try {
        check(await (fresh && wanted.workers > 0 ? withEarlyWorkload(early, applying) : applying()), "apply");
      } finally {
        // a saved plan contains the same secrets as the state
        rmSync(layout.plan, { force: true });
      }
      return { summary: "applied", value: undefined };
    });

  let changed = false;
  for (let round = 0; await plan(); round += 1) {
    if (round === maxApplies)
      throw new UserError(`The plan still has changes after ${maxApplies} applies. See ${relative(io.cwd, layout.log)}.`);
    await apply();
    changed = true;
    // a new cluster is complete after one apply; a rolling update of an existing one can take several
    if (fresh) break;
  }
  rmSync(layout.plan, { force: true });
  return changed;
}

function usage(layout: Layout, io: Io, wanted: Settings): readonly string[] {
  const demo = calledAs(io.env);
  return [
    "",
    "Use it:",
    `  export KUBECONFIG=${shellWord(layout.kubeconfig)}`,
    ...(io.env.DOCKER_HOST ? [`  export DOCKER_HOST=${shellWord(io.env.DOCKER_HOST)}   # for terraform`] : []),
    `  ${existsSync(layout.kubectl) ? relative(io.cwd, layout.kubectl) : "kubectl"} get nodes`,
    ...(wanted.hosted ? [`Management cluster: KUBECONFIG=${shellWord(managementKubeconfig(layout))}`] : []),
    `Scale it:    ${demo} --workers ${wanted.workers + 1}`,
    `Inspect it:  ${relative(io.cwd, layout.stack)} is an ordinary Terraform stack`,
    `Destroy it:  ${demo} destroy`,
  ];
}
