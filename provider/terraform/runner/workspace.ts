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

const digestOf = (place: readonly unknown[]): string => createHash("sha256").update(JSON.stringify(place)).digest("hex").slice(0, 8);

/** Whether the state is the same from every folder and host with this backend. */
export const hasRemoteState = (folder: string, env: Environment): boolean => (backendOf(folder, env)?.type ?? "local") !== "local";

/** "prod", or "prod-1f0c3a9e" with a backend: after `terraform init -reconfigure` the same folder can use a different state. */
export function stateName(folder: string, env: Environment): string {
  const workspace = workspaceOf(folder, env);
  const backend = backendOf(folder, env);
  if (!backend) return workspace;
  const config = (backend.config ?? {}) as Readonly<Record<string, unknown>>;
  const place = [backend.type, ...places.map((name) => config[name] ?? null)];
  return `${workspace}-${digestOf(place)}`;
}

/** What else locates a backend's state: arguments that `stateName` lacks, and variables, which `terraform init` does not record. */
const furtherPlaces: Readonly<Record<string, { readonly args: readonly string[]; readonly variables: readonly string[] }>> = {
  cloud: { args: [], variables: ["TF_CLOUD_HOSTNAME", "TF_CLOUD_ORGANIZATION"] },
  consul: { args: ["datacenter"], variables: ["CONSUL_HTTP_ADDR"] },
  http: { args: [], variables: ["TF_HTTP_ADDRESS"] },
  kubernetes: { args: ["host", "config_context"], variables: ["KUBE_NAMESPACE", "KUBE_CTX"] },
  pg: { args: ["conn_str", "table_name"], variables: ["PG_CONN_STR", "PG_SCHEMA_NAME", "PG_TABLE_NAME", "PGHOST", "PGPORT", "PGDATABASE"] },
  s3: { args: ["endpoint", "endpoints"], variables: ["AWS_ENDPOINT_URL", "AWS_ENDPOINT_URL_S3", "AWS_S3_ENDPOINT"] },
};

/** Of a URL or of libpq's keyword form. They can differ between runs of one state. */
const withoutCredentials = (text: string): string =>
  text.replace(/(?<=:\/\/)[^/]*@/, "").replace(/\b(user|password)\s*=\s*('(\\.|[^'])*'|[^\s&]*)/g, "");

/** Tells apart states that share a `stateName`, which cannot change because checkpoints are stored under it. */
export function fullStateName(folder: string, env: Environment): string {
  const name = stateName(folder, env);
  const backend = backendOf(folder, env);
  const { args = [], variables = [] } = (backend && furtherPlaces[backend.type]) ?? {};
  const config = (backend?.config ?? {}) as Readonly<Record<string, unknown>>;
  const place = [...args.map((arg) => config[arg] || null), ...variables.map((variable) => env[variable] || null)];
  if (place.every((value) => value === null)) return name;
  return `${name}-${digestOf(place.map((value) => (typeof value === "string" ? withoutCredentials(value) : value)))}`;
}
