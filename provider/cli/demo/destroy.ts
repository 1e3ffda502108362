// honest-paas demo destroy: deletes everything, whatever state the demo is in. Terraform runs first because it knows the
// order. Then any Docker object that still has the cluster's label is removed, unless the cluster is another folder's.
import { existsSync, readdirSync, rmdirSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { withTimeLimit } from "../../clients/kube/time-limit.js";
import { pruneCredentials } from "../../cluster/access/credential-cache.js";
import { findTerraform } from "../../terraform/runner/find.js";
import { localStatePath } from "../../terraform/runner/state-path.js";
import { stopOrphan, terraform } from "../../terraform/runner/terraform.js";
import type { Io } from "../command.js";
import { displayFor } from "./display.js";
import { existingEngine, stopOwnEngine } from "./engine.js";
import { hostOf } from "./host.js";
import { managementName } from "./hosted.js";
import type { Layout } from "./layout.js";
import { describeOther, otherOwner } from "./other-folder.js";
import { ensureTerraform } from "./program.js";
import { type DemoOptions, readSettings } from "./settings.js";
import { createStages } from "./stages.js";

const names = ["terraform", "leftovers", "files"] as const;

/** Terraform may wait for machines that never respond. After this time the Docker Engine removes them directly. */
const limitMs = 5 * 60_000;

export async function destroyDemo(layout: Layout, io: Io, { mayInstall, verbose }: DemoOptions): Promise<number> {
  const print = (line: string): void => io.out(`${line}\n`);
  const stages = createStages(names, { display: displayFor(io, verbose), verbose });
  const { env, signal } = io;
  print(`honest-paas demo destroy: cluster "${layout.name}"`);
  const engine = await existingEngine({ env, host: hostOf(mayInstall), note: print, signal });
  // The hosted cluster first, because its load balancer is in the management network.
  const clusters = [layout.name, ...(readSettings(layout.settings)?.hosted ? [managementName(layout.name)] : [])];
  const others = new Map<string, string>();
  try {
    // Before Terraform empties the state, which shows what is this folder's.
    for (const cluster of clusters) {
      const owner = engine && (await otherOwner(engine, cluster, layout, env));
      if (owner) others.set(cluster, owner);
    }
    await stages.run("terraform", async ({ note, detail }) => {
      await stopOrphan(layout, note);
      const state = existsSync(layout.stack) ? localStatePath(layout.stack) : undefined;
      if (!engine || !state || !(existsSync(state) || existsSync(`${state}.good`)) || !existsSync(join(layout.stack, ".terraform")))
        return { summary: engine ? "nothing was applied" : "skipped: no Docker Engine", value: undefined };
      const program = (await findTerraform(env)).program ?? (await ensureTerraform(env, mayInstall, note, signal));
      const args = ["destroy", "-json", "-auto-approve", "-input=false", "-lock-timeout=2m"];
      const ran = await withTimeLimit(limitMs, signal, (limit) =>
        terraform({ program: program.path, layout, env, note, detail, signal: limit }, args),
      );
      signal.throwIfAborted();
      if (ran.code === 0) return { summary: "destroyed", value: undefined };
      for (const line of ran.errors) note(line);
      return { summary: "incomplete; removing the rest through the Docker Engine", value: undefined };
    });
    await stages.run("leftovers", async () => {
      if (!engine) return { summary: "none", value: undefined };
      const removed = [];
      for (const cluster of clusters.filter((name) => !others.has(name))) {
        removed.push(...(await engine.withSignal(signal).removeOwned(cluster)));
        const left = await engine.withSignal(signal).listOwned(cluster);
        if (left.length > 0) throw new Error(`the Docker Engine did not remove ${left.map((o) => `${o.type} ${o.name}`).join(", ")}`);
      }
      return { summary: removed.length ? `removed ${removed.map((o) => `${o.type} ${o.name}`).join(", ")}` : "none", value: undefined };
    });
    await stages.run("files", async ({ note }) => {
      rmSync(layout.folder, { recursive: true, force: true });
      pruneCredentials(env, layout.stack);
      const stopped = engine ? await stopOwnEngine(engine, note) : false;
      return { summary: `removed .honest/demo${stopped ? ", stopped the Docker Engine that the demo had started" : ""}`, value: undefined };
    });
  } finally {
    await engine?.close();
  }
  if (!others.has(layout.name)) print(`Cluster "${layout.name}" is deleted.`);
  for (const [cluster, owner] of others) print(describeOther(cluster, owner));
  // only if it is empty; it may still hold this command's lock
  const parent = dirname(layout.folder);
  if (existsSync(parent) && readdirSync(parent).length === 0) rmdirSync(parent);
  return 0;
}
