// honest-paas handover: hands a cluster over between constructs and managed resources without changing any machine.
import { existsSync, mkdirSync } from "node:fs";
import { join, relative, resolve } from "node:path";
import { UserError } from "../../base/user-error.js";
import { type Found, fromConstructs } from "../../composite/handover/from-constructs.js";
import { checkpointOwners, fromManaged, hasManaged } from "../../composite/handover/from-managed.js";
import { interruptedApplies } from "../../composite/handover/interrupted.js";
import { passphraseFileVariable, passphraseFrom, passphraseVariable } from "../../composite/handover/passphrase.js";
import { HandoverFailed } from "../../composite/handover/problem.js";
import { parseStack, type StackJson } from "../../composite/handover/stack.js";
import { noState, parseState, type StateFile } from "../../composite/handover/state-file.js";
import { findTerraform, type Program } from "../../terraform/runner/find.js";
import { initializedBy, pullStateText, stackFolder } from "../../terraform/runner/state.js";
import { version } from "../../version.js";
import { type Command, type Flag, type FlagValues, first, type Io } from "../command.js";
import { readTextFile } from "../text-file.js";
import { listing, nextSteps } from "./render.js";

export const stackFlags: readonly Flag[] = [
  { name: "stack", value: "FOLDER", help: "Configuration directory. Default: the current directory, or the only stack in its cdktf.out." },
  { name: "state", value: "FILE", help: 'Output of `terraform state pull`, or "-" for standard input. Default: run it in the directory.' },
  { name: "cluster", value: "NAME", help: "The cluster to migrate, if there are several." },
];
export const passphraseHelp = `The bundle's passphrase is read from ${passphraseVariable}, or from the first line of the file in ${passphraseFileVariable}.`;

export const handover: Command = {
  name: "handover",
  summary: "Migrate a cluster from constructs to honest_cluster, or back, without replacing anything.",
  details: [
    "Reads the state that contains the cluster and lists what would be migrated and what stays. With --out, it writes a directory with an encrypted bundle of the cluster's keys and objects, `removed` blocks for the old configuration, and the new configuration.",
    "The command contacts neither the cloud nor the cluster, and changes no state. Do not apply the old configuration between this command and the end of the migration.",
    passphraseHelp,
    "  honest-paas handover\n  honest-paas handover --out prod-handover\n  terraform state pull | honest-paas handover --state - --out prod-handover",
  ],
  flags: [
    ...stackFlags,
    { name: "out", value: "FOLDER", help: "New directory for the bundle and both configurations. Without it, only the list is printed." },
  ],
  async run(flags, io) {
    const { found, folder } = await foundFrom(flags, io);
    const program = (await findTerraform(io.env, initializedBy(folder))).program;
    io.out(listing(found));
    const out = first(flags, "out");
    if (out === undefined) return 0;
    await writeAll(resolve(io.cwd, out), found, io, program);
    io.say(nextSteps(found, out));
    return 0;
  },
};

async function foundFrom(flags: FlagValues, io: Io): Promise<{ readonly found: Found; readonly folder: string }> {
  const { folder, state, where } = await stateFrom(flags, io);
  if (state === null) throw new HandoverFailed(noState(where));
  const wanted = first(flags, "cluster");
  if (hasManaged(state)) {
    const found = fromManaged(state, wanted, where);
    const lost = interruptedApplies(checkpointOwners(state, found.cluster), folder, io.env);
    if (lost.length > 0) throw new HandoverFailed(...lost);
    return { found, folder };
  }
  const { json, path } = stackAt(folder);
  return { found: fromConstructs(state, json, wanted, path), folder };
}

/** Returns the configuration directory and its state, from --state or `terraform state pull`. */
export async function stateFrom(flags: FlagValues, io: Io): Promise<{ folder: string; state: StateFile | null; where: string }> {
  const given = first(flags, "state");
  const stack = first(flags, "stack");
  // A state with honest_cluster can be read without a stack directory.
  const folder = given === undefined || stack !== undefined ? stackFolder(resolve(io.cwd, stack ?? ".")) : folderOrHere(io);
  if (given === undefined) return { folder, state: parseState(await pullStateText(folder, io.env), folder), where: folder };
  const where = given === "-" ? "standard input" : given;
  const text = readTextFile(given === "-" ? 0 : resolve(io.cwd, given), "state", `--state ${given}`);
  return { folder, state: parseState(text, where), where };
}

function folderOrHere(io: Io): string {
  try {
    return stackFolder(io.cwd);
  } catch (cause) {
    if (!(cause instanceof UserError)) throw cause;
    return io.cwd;
  }
}

export function stackAt(folder: string): { readonly json: StackJson; readonly path: string } {
  const path = join(folder, "cdk.tf.json");
  if (!existsSync(path))
    throw new HandoverFailed({
      where: path,
      what: "does not exist, and migrating from or to constructs needs the synthesized stack",
      fix: "Pass its directory: --stack cdktf.out/stacks/NAME.",
    });
  return { json: parseStack(readTextFile(path, "state", path), path), path };
}

async function writeAll(out: string, found: Found, io: Io, program: Program | undefined): Promise<void> {
  const { encryptBundle, writeNew } = await import("../../composite/handover/file.js");
  const { constructsProgram, managedConfiguration, removedBlocks } = await import("../../composite/handover/configuration.js");
  const passphrase = passphraseFrom(io.env);
  const { cluster, input, groups, objects } = found;
  const file = `${cluster}.bundle`;
  const made = `${new Date().toISOString().slice(0, 19)}Z`;
  const encrypted = await encryptBundle({ kit: version, made, cluster, input, groups, objects }, passphrase);
  makeFolder(out, io);
  writeNew(join(out, file), encrypted);
  writeNew(join(out, "old.tf"), removedBlocks(found.removed, knowsLifecycle(program)));
  if (found.from === "constructs") writeNew(join(out, "new.tf"), managedConfiguration(found, file));
  else writeNew(join(out, "new.ts"), constructsProgram(found));
}

function makeFolder(out: string, io: Io): void {
  try {
    mkdirSync(out, { mode: 0o700 });
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    const where = relative(io.cwd, out) || out;
    if (code === "EEXIST")
      throw new HandoverFailed({ where, what: "already exists and will not be overwritten", fix: "Choose a new directory." });
    throw new HandoverFailed({
      where,
      what: `cannot be created: ${code ?? String(cause)}`,
      fix: "Choose a path in an existing directory.",
    });
  }
}

/** OpenTofu before 1.10 rejects `lifecycle` in a removed block, and never destroys the object. */
const knowsLifecycle = (program: Program | undefined): boolean => program?.name !== "tofu" || !/^1\.[0-9]\./.test(program.version);
