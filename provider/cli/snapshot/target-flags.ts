// The flags that select a cluster and its backup target.
import { resolve } from "node:path";
import { readCertificates } from "../../../constructs/spec/content/pem.js";
import { UserError } from "../../base/user-error.js";
import {
  type BackupTarget,
  type ClusterSource,
  defaultRegion,
  explicitTarget,
  idVariables,
  passphraseVariable,
  secretVariables,
  targetInState,
  tokenVariables,
} from "../../cluster/backup/target.js";
import { type State, stackFolder } from "../../terraform/runner/state.js";
import { type Flag, type FlagValues, first, type Io } from "../command.js";
import { pullState } from "../state.js";
import { readTextFile } from "../text-file.js";

export const targetFlags: readonly Flag[] = [
  { name: "stack", value: "FOLDER", help: "Folder of the stack. Default: the current folder, or the only stack in its cdktf.out." },
  { name: "cluster", value: "NAME", help: "Name of the cluster, if the stack or the target has several." },
  { name: "endpoint", value: "URL", help: "URL of the S3 server, to read a target without the state. Requires --bucket." },
  { name: "bucket", value: "NAME", help: "Name of the bucket. Requires --endpoint." },
  { name: "prefix", value: "TEXT", help: "Key prefix in the bucket. Default none." },
  { name: "region", value: "NAME", help: `Region for signing requests. Default ${defaultRegion}.` },
  { name: "ca", value: "FILE", help: "PEM file with the CA certificates that verify the S3 server." },
];

export const credentialsHelp = `Credentials and the passphrase come from the state. ${idVariables[0]}, ${secretVariables[0]}, ${tokenVariables[0]} (for temporary credentials) and ${passphraseVariable} override them. Without a state, or if the target uses instance_profile, the credentials must be in these variables or in ${idVariables[1]}, ${secretVariables[1]} and ${tokenVariables[1]}.`;

/** Reads the state, unless the flags specify the target: then neither Terraform nor a stack is needed. */
export async function clusterFrom(flags: FlagValues, io: Io): Promise<ClusterSource> {
  const cluster = first(flags, "cluster") ?? null;
  if (first(flags, "endpoint") !== undefined && first(flags, "stack") === undefined) return { state: null, folder: io.cwd, cluster };
  return { ...(await stateFrom(flags, io)), cluster };
}

export async function stateFrom(flags: FlagValues, io: Io): Promise<{ readonly state: State; readonly folder: string }> {
  const folder = stackFolder(resolve(io.cwd, first(flags, "stack") ?? "."));
  return { state: await pullState(folder, io.env), folder };
}

function certificatesIn(file: string, { cwd }: Io): string {
  const text = readTextFile(resolve(cwd, file), "certificates", `--ca ${file}`);
  // A server's key and certificate often share a file. Here the key goes nowhere, so it does no harm.
  const { pem, fault } = readCertificates(text.replace(/-----BEGIN ([A-Z]+ )?PRIVATE KEY-----[^-]*-----END [A-Z ]+-----/g, ""));
  // An empty file selects the system's trust store.
  if (fault === undefined || text === "") return pem ?? text;
  const { message, fix } = readCertificates(text).fault ?? fault;
  throw new UserError(`--ca ${file} ${message}. Fix: ${fix}.`);
}

/** Undefined if neither the flags nor the state specify a target. */
export function targetFrom(flags: FlagValues, io: Io, source: ClusterSource): BackupTarget | undefined {
  const caFile = first(flags, "ca");
  const endpoint = first(flags, "endpoint");
  const bucket = first(flags, "bucket");
  const ca = caFile === undefined ? null : certificatesIn(caFile, io);
  if (endpoint === undefined && bucket === undefined) return targetInState(source, io.env, ca);
  if (endpoint === undefined || bucket === undefined) throw new UserError("--endpoint and --bucket must be used together.");
  if (!URL.canParse(endpoint) || !/^https?:$/.test(new URL(endpoint).protocol))
    throw new UserError(`--endpoint is "${endpoint}". Allowed: an http or https URL, such as https://s3.example.com.`);
  const prefix = first(flags, "prefix") ?? "";
  const region = first(flags, "region") ?? defaultRegion;
  return explicitTarget({ endpoint: new URL(endpoint), bucket, prefix, region, cluster: source.cluster, ca }, io.env);
}

/** `alternative` is what the error suggests if there is no target. */
export function requireTarget(flags: FlagValues, io: Io, source: ClusterSource, alternative: string): BackupTarget {
  const target = targetFrom(flags, io, source);
  if (target === undefined)
    throw new UserError(
      `No backup target: backup.target is not set for this cluster. ${alternative}, or specify a target with --endpoint and --bucket.`,
    );
  return target;
}
