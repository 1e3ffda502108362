// Locates a cluster's backup target: from the stack's state, or from explicit settings when state and cluster are lost.
// Credentials never come from flags, because other users can read a command line.
import { canonicalCertificates } from "../../../constructs/spec/content/pem.js";
import type { Environment } from "../../base/environment.js";
import { UserError } from "../../base/user-error.js";
import type { S3Place } from "../../clients/s3/s3.js";
import type { State } from "../../terraform/runner/state.js";

export interface BackupTarget {
  readonly s3: S3Place;
  /** The start of every object key: the configured prefix, then the cluster's name and uid if they are known. */
  readonly prefix: string;
  /** Null if neither the environment nor the state has one. */
  readonly passphrase: string | null;
}

export interface ClusterSource {
  /** Null if no state was read. */
  readonly state: State | null;
  /** The stack's folder, for messages. */
  readonly folder: string;
  readonly cluster: string | null;
}

export interface ExplicitTarget {
  readonly endpoint: URL;
  readonly bucket: string;
  readonly prefix: string;
  readonly region: string;
  readonly cluster: string | null;
  /** PEM certificates. */
  readonly ca: string | null;
}

export const defaultRegion = "us-east-1";
export const passphraseVariable = "HONEST_PAAS_PASSPHRASE";
export const idVariables = ["HONEST_PAAS_S3_ACCESS_KEY_ID", "AWS_ACCESS_KEY_ID"] as const;
export const secretVariables = ["HONEST_PAAS_S3_SECRET_ACCESS_KEY", "AWS_SECRET_ACCESS_KEY"] as const;
export const tokenVariables = ["HONEST_PAAS_S3_SESSION_TOKEN", "AWS_SESSION_TOKEN"] as const;

const environment = (env: Environment, names: readonly string[]): string | undefined =>
  names.map((name) => env[name]).find((value) => value);

type Keys = Pick<S3Place, "accessKeyId" | "secretAccessKey" | "sessionToken">;

const withToken = (token: string | undefined): Pick<Keys, "sessionToken"> => (token?.trim() ? { sessionToken: token.trim() } : {});

/** `missing` is the start of the error if the variables are not set; their names follow it. */
function keysOfEnvironment(env: Environment, missing: string): Keys {
  const accessKeyId = environment(env, idVariables);
  const secretAccessKey = environment(env, secretVariables);
  if (!accessKeyId || !secretAccessKey) throw new UserError(`${missing} ${idVariables[0]} and ${secretVariables[0]}.`);
  // a token is valid only with the keys it was issued with, so AWS_SESSION_TOKEN never joins other keys
  const token = env[idVariables[0]] ? env[tokenVariables[0]] : environment(env, tokenVariables);
  return { accessKeyId, secretAccessKey, ...withToken(token) };
}

function keysOfState(env: Environment, to: Values): Keys {
  if (to.instance_profile === true)
    return keysOfEnvironment(
      env,
      `The target uses instance_profile, so the state has no keys. Export your AWS credentials (${idVariables[1]} and so on), or set`,
    );
  // the AWS_ variables are ignored: this target has its own keys, and a shell may set them for another account
  const id = env[idVariables[0]];
  return {
    accessKeyId: id || text(to.access_key_id),
    secretAccessKey: env[secretVariables[0]] || text(to.secret_access_key),
    ...withToken(env[tokenVariables[0]] || (id ? undefined : text(to.session_token))),
  };
}

type Values = Readonly<Record<string, unknown>>;
const values = (value: unknown): Values => (value !== null && typeof value === "object" ? (value as Values) : {});
const text = (value: unknown): string => (typeof value === "string" ? value : "");
const slashed = (prefix: string): string => (prefix === "" || prefix.endsWith("/") ? prefix : `${prefix}/`);

export function explicitTarget({ endpoint, bucket, prefix, region, cluster, ca }: ExplicitTarget, env: Environment): BackupTarget {
  return {
    s3: { endpoint: endpoint.origin, bucket, region, ca, ...keysOfEnvironment(env, "Missing S3 credentials for the backup target. Set") },
    prefix: `${slashed(prefix)}${cluster === null ? "" : `${cluster}/`}`,
    passphrase: env[passphraseVariable] || null,
  };
}

/** Undefined without a state, or if the cluster has no backup.target. `ca` overrides the CA certificates in the state. */
export function targetInState({ state, folder, cluster }: ClusterSource, env: Environment, ca: string | null): BackupTarget | undefined {
  if (state === null) return undefined;
  const barrier = barrierOf(state, cluster, folder);
  const target = values(values(barrier.backup).target);
  const to = values(target.s3);
  if (text(to.endpoint) === "") return undefined;
  return {
    s3: {
      endpoint: text(to.endpoint).replace(/\/$/, ""),
      bucket: text(to.bucket),
      region: text(to.region) || defaultRegion,
      ...keysOfState(env, to),
      ca: ca ?? (canonicalCertificates(text(to.ca)) || null),
    },
    prefix: `${slashed(text(to.prefix))}${text(barrier.cluster)}/${text(barrier.uid)}/`,
    passphrase: env[passphraseVariable] || text(target.passphrase),
  };
}

function barrierOf(state: State, cluster: string | null, folder: string): Values {
  const all = state.resources
    .filter((r) => r.mode === "managed" && r.type === "honest_barrier")
    .flatMap((r) => r.instances)
    .map((instance) => values(instance.attributes));
  const names = all.map((barrier) => text(barrier.cluster));
  const chosen = cluster === null ? all : all.filter((barrier) => barrier.cluster === cluster);
  const [only] = chosen;
  if (all.length === 0)
    throw new UserError(
      `The state of ${folder} has no cluster yet. Run terraform apply there first, or specify the target with --endpoint and --bucket.`,
    );
  if (!only) throw new UserError(`The state of ${folder} has no cluster "${cluster}". It has: ${names.join(", ")}.`);
  if (chosen.length > 1)
    throw new UserError(`The state of ${folder} has ${all.length} clusters: ${names.join(", ")}. Choose one: --cluster ${names[0]}.`);
  return only;
}
