// Identifies the state that Terraform uses in a folder, so that a checkpoint of one state is never applied to another.
import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import type { Environment } from "../../base/environment.js";

export const defaultWorkspace = "default";

/** Terraform's data directory for this folder. */
export const dataFolder = (folder: string, env: Environment): string => resolve(folder, env.TF_DATA_DIR || ".terraform");

/** As in Terraform: TF_WORKSPACE, otherwise the workspace chosen with `terraform workspace select`. */
export function workspaceOf(folder: string, env: Environment): string {
  if (env.TF_WORKSPACE) return env.TF_WORKSPACE;
  const chosen = join(dataFolder(folder, env), "environment");
  return (existsSync(chosen) && readFileSync(chosen, "utf8").trim()) || defaultWorkspace;
}

/** The backend arguments that locate a state. Others, such as credentials, can differ between runs. */
const places = [
  "path",
  "workspace_dir",
  "address",
  "bucket",
  "key",
  "prefix",
  "workspace_key_prefix",
  "storage_account_name",
  "container_name",
  "hostname",
  "organization",
  "workspaces",
  "schema_name",
  "secret_suffix",
  "namespace",
];

interface Backend {
  readonly type: string;
  readonly config?: object | null;
}

function backendOf(folder: string, env: Environment): Backend | null {
  const chosen = join(dataFolder(folder, env), "terraform.tfstate");
  return existsSync(chosen) ? ((JSON.parse(readFileSync(chosen, "utf8")) as { readonly backend?: Backend | null }).backend ?? null) : null;
}

/** Whether the state is the same from every folder and host with this backend. */
export const hasRemoteState = (folder: string, env: Environment): boolean => (backendOf(folder, env)?.type ?? "local") !== "local";

/** "prod", or "prod-1f0c3a9e" with a backend: after `terraform init -reconfigure` the same folder can use a different state. */
export function stateName(folder: string, env: Environment): string {
  const workspace = workspaceOf(folder, env);
  const backend = backendOf(folder, env);
  if (!backend) return workspace;
  const config = (backend.config ?? {}) as Readonly<Record<string, unknown>>;
  const place = [backend.type, ...places.map((name) => config[name] ?? null)];
  return `${workspace}-${createHash("sha256").update(JSON.stringify(place)).digest("hex").slice(0, 8)}`;
}
