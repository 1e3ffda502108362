// Finds a stack and reads its state with `terraform state pull`, which works for every backend.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Environment } from "../../base/environment.js";
import { endOf, execute } from "../../base/exec.js";
import { UserError } from "../../base/user-error.js";
import { findTerraform, installHint, jsonIn, type Program } from "./find.js";

export interface StateResource {
  readonly mode: string;
  readonly type: string;
  readonly name: string;
  readonly instances: readonly {
    readonly attributes?: Readonly<Record<string, unknown>>;
    /** "tainted": the next apply replaces it. */
    readonly status?: string;
    /** Set on an old object that is destroyed after its replacement was created. */
    readonly deposed?: string;
  }[];
}
export interface State {
  readonly resources: readonly StateResource[];
  readonly outputs?: Readonly<Record<string, { readonly value: unknown }>>;
}

const isStack = (folder: string): boolean => existsSync(folder) && readdirSync(folder).some((name) => /\.tf(\.json)?$/.test(name));

/** Whether stackFolder would find at least one. */
export const containsStack = (folder: string): boolean => isStack(folder) || stacksBelow(folder).length > 0;

function stacksBelow(folder: string): readonly string[] {
  const stacks = join(folder, "cdktf.out", "stacks");
  return existsSync(stacks) ? readdirSync(stacks).filter((name) => isStack(join(stacks, name))) : [];
}

/** The folder itself if it is a stack, otherwise the only stack in its cdktf.out. */
export function stackFolder(folder: string): string {
  if (isStack(folder)) return folder;
  const found = stacksBelow(folder);
  if (found.length === 1 && found[0]) return join(folder, "cdktf.out", "stacks", found[0]);
  throw new UserError(
    found.length === 0
      ? `No Terraform stack found: ${folder} has no .tf or .tf.json file and no cdktf.out/stacks. Run the command in the folder of a stack, or pass --stack.`
      : `cdktf.out has ${found.length} stacks: ${found.join(", ")}. Choose one: --stack cdktf.out/stacks/${found[0]}.`,
  );
}

/** Whether Terraform or OpenTofu initialized the folder: each writes its own registry's host into the lock file. */
export function initializedBy(folder: string): Program["name"] {
  const path = join(folder, ".terraform.lock.hcl");
  return existsSync(path) && /^provider "registry\.opentofu\.org\//m.test(readFileSync(path, "utf8")) ? "tofu" : "terraform";
}

/** The resources as Terraform stores them; the inventories of managed resources are not expanded. */
export async function pullRawState(folder: string, env: Environment): Promise<State> {
  const text = (await pullStateText(folder, env)).trim();
  const state = (text ? JSON.parse(text) : {}) as Partial<State>;
  return { resources: state.resources ?? [], ...(state.outputs ? { outputs: state.outputs } : {}) };
}

/** The output of `terraform state pull`; empty before the first apply. */
export async function pullStateText(folder: string, env: Environment): Promise<string> {
  const { program, rejected } = await findTerraform(env, initializedBy(folder));
  if (!program) throw new UserError(["No terraform found.", ...rejected, installHint].join(" "));
  const pulled = await execute(program.path, ["state", "pull", "-no-color"], {
    cwd: folder,
    // unfiltered: TF_DATA_DIR and TF_WORKSPACE select the user's state
    env: { ...env, CHECKPOINT_DISABLE: "1" },
  });
  if (pulled.status !== 0) throw new UserError(`${program.name} state pull failed in ${folder}: ${pulled.stderr.trim() || endOf(pulled)}`);
  return jsonIn(pulled.stdout);
}
