// Recognizes a cluster of the demo's name that another folder has created, before the demo changes or removes anything.
import { existsSync, readFileSync } from "node:fs";
import { sep } from "node:path";
import type { Environment } from "../../base/environment.js";
import { shellWord } from "../../base/shell.js";
import { UserError } from "../../base/user-error.js";
import type { Core } from "../../clouds/local/core.js";
import { engineObjects } from "../../clouds/local/owned.js";
import { stateVariable } from "../../clouds/local/ownership.js";
import type { Layout } from "./layout.js";

export const stateFileOf = ({ folder, name }: Layout): string => `${folder}/terraform.${name}.tfstate`;

/** The other state that owns `cluster`; null if it is this folder's, if it does not exist, or if it names no state. */
export async function otherOwner(core: Core, cluster: string, layout: Layout, env: Environment): Promise<string | null> {
  const objects = await engineObjects(core, cluster);
  const state = existsSync(stateFileOf(layout)) ? readFileSync(stateFileOf(layout), "utf8") : "";
  // The folder may have been moved.
  if (objects.some(({ kind, id }) => kind === "network" && state.includes(id))) return null;
  const owners = objects.flatMap((object) => object.state ?? []);
  return owners.find((owner) => !owner.startsWith(layout.folder + sep) && owner !== env[stateVariable]) ?? null;
}

export const describeOther = (cluster: string, owner: string): string =>
  `Cluster "${cluster}" belongs to ${owner}, and was not changed. ` +
  `If that folder is gone, remove the cluster: ${stateVariable}=${shellWord(owner)} honest-paas demo destroy`;

const rename = "To run a second demo, give it a name: HONEST_DEMO_NAME=second";

export async function refuseOtherFolder(core: Core, clusters: readonly string[], layout: Layout, env: Environment): Promise<void> {
  for (const cluster of clusters) {
    const owner = await otherOwner(core, cluster, layout, env);
    if (owner !== null) throw new UserError(`${describeOther(cluster, owner)}\n${rename}`);
    // Earlier releases named no state.
    if (existsSync(stateFileOf(layout))) continue;
    if ((await engineObjects(core, cluster)).some(({ kind, state }) => kind === "network" && state === undefined))
      throw new UserError(
        `Cluster "${cluster}" exists, and this folder has no state of it. It was not changed. To remove it, run honest-paas demo destroy.\n${rename}`,
      );
  }
}
