// Finds the state file of a stack with a local backend.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Environment } from "../../base/environment.js";
import { dataFolder, defaultWorkspace, workspaceOf } from "./workspace.js";

interface LocalBackend {
  readonly path?: string;
  readonly workspace_dir?: string;
}
interface BackendBlock {
  readonly terraform?: { readonly backend?: Readonly<Record<string, LocalBackend>> };
}

const pathOf = (folder: string, workspace: string, { path, workspace_dir }: LocalBackend): string =>
  workspace === defaultWorkspace
    ? resolve(folder, path ?? "terraform.tfstate")
    : resolve(folder, workspace_dir ?? "terraform.tfstate.d", workspace, "terraform.tfstate");

/** Undefined for other backends, whose storage is responsible for keeping versions. */
export function localStatePath(folder: string, workspace: string = defaultWorkspace): string | undefined {
  for (const name of existsSync(folder) ? readdirSync(folder) : []) {
    if (!name.endsWith(".tf.json")) continue;
    const { terraform } = JSON.parse(readFileSync(join(folder, name), "utf8")) as BackendBlock;
    const backend = terraform?.backend;
    if (!backend) continue;
    return backend.local ? pathOf(folder, workspace, backend.local) : undefined;
  }
  return pathOf(folder, workspace, {});
}

interface InitializedBackend {
  readonly backend?: { readonly type: string; readonly config?: LocalBackend | null } | null;
}

function readBackend(record: string): InitializedBackend["backend"] {
  try {
    return existsSync(record) ? (JSON.parse(readFileSync(record, "utf8")) as InitializedBackend).backend : undefined;
  } catch {
    // Terraform reports an unreadable record when it is run
    return { type: "unknown" };
  }
}

/**
 * The files that decide what `terraform state pull` returns: the backend that `terraform init` recorded, the selected workspace and,
 * if the state is `local`, the state itself. They need not exist.
 */
export function stateFiles(folder: string, env: Environment): { readonly local: boolean; readonly files: readonly string[] } {
  const record = join(dataFolder(folder, env), "terraform.tfstate");
  const selection = [record, join(dataFolder(folder, env), "environment")];
  const backend = readBackend(record);
  if (backend && backend.type !== "local") return { local: false, files: selection };
  return { local: true, files: [...selection, pathOf(folder, workspaceOf(folder, env), backend?.config ?? {})] };
}
