// What the operator's commands for one cluster do.
import { resolve } from "node:path";
import { UserError } from "../../base/user-error.js";
import { readYamlFile } from "../../base/yaml/read.js";
import { configureCluster, refreshCluster, removeCluster, type Started } from "../../service/fleet/operations.js";
import type { Store } from "../../service/server/start.js";
import { parsePatch } from "../../service/tenancy/declaration.js";
import { type FlagValues, first, has, type Io } from "../command.js";
import { required } from "./settings.js";

export const actor = "operator";

function report(started: Started, io: Io): void {
  for (const { resource, fields } of started) io.say(`Updating ${resource}: ${fields.join(", ") || "no field has changed"}.`);
  io.say(started.length > 0 ? "The runners carry it out. honest-paas serve status shows a failure." : "It has the project's settings.");
}

export const clusterActions = {
  async configureCluster({ db }, flags, io) {
    const path = required(flags, "cluster");
    const file = required(flags, "file");
    report(await configureCluster(db, actor, path, parsePatch(readYamlFile(resolve(io.cwd, file), "service", file), file)), io);
  },
  async refreshCluster({ db }, flags, io) {
    report(await refreshCluster(db, actor, required(flags, "cluster")), io);
  },
  async removeCluster({ db }, flags, io) {
    const path = required(flags, "cluster");
    const name = path.split("/").at(-1);
    if (first(flags, "confirm") !== name) throw new UserError(`This deletes ${path} with its data. To go on, add --confirm ${name}.`);
    await removeCluster(db, actor, path, has(flags, "force"));
    io.say(`Deleting ${path}. honest-paas serve status shows a failure.`);
  },
} satisfies Record<string, (store: Store, flags: FlagValues, io: Io) => Promise<void>>;
