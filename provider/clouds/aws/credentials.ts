// AWS credentials: the control plane node's role for the manager, and the host's own for the provider.

import { outputOf } from "../../base/exec.js";
import { CloudError, failureByStatus, type Host, jsonOf, rejected, send } from "../shared/http.js";
import type { Caller } from "../shared/machines.js";

export interface AwsKeys {
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  readonly sessionToken?: string;
}

/** The metadata service and the AWS CLI use these names. */
interface KeysDocument {
  readonly AccessKeyId?: string;
  readonly SecretAccessKey?: string;
  readonly Token?: string;
  readonly SessionToken?: string;
  readonly Expiration?: string;
}

/** EC2 publishes new credentials at least five minutes before the old ones expire. */
const refreshMs = 300_000;

async function fromMetadata({ env }: Host, signal: AbortSignal): Promise<KeysDocument | undefined> {
  if (env.AWS_EC2_METADATA_DISABLED?.toLowerCase() === "true") return undefined;
  const service = (env.AWS_EC2_METADATA_SERVICE_ENDPOINT || "http://169.254.169.254").replace(/\/$/, "");
  const callMetadata = async (method: string, path: string, headers: Readonly<Record<string, string>>) => {
    const response = await send(`${service}/latest/${path}`, { method, headers, env: {}, timeoutMs: 5000, signal });
    if (response.status === 200) return response;
    throw new CloudError(failureByStatus(response, `no credentials: the metadata service returned HTTP ${response.status} for ${path}`));
  };
  const token = await callMetadata("PUT", "api/token", { "x-aws-ec2-metadata-token-ttl-seconds": "60" });
  const session = { "x-aws-ec2-metadata-token": token.body.trim() };
  const roles = "meta-data/iam/security-credentials/";
  const [role] = (await callMetadata("GET", roles, session)).body.trim().split("\n");
  return jsonOf<KeysDocument>(await callMetadata("GET", `${roles}${role}`, session));
}

/** The CLI resolves profiles, single sign-on, assumed roles, web identity and an instance's role, as Terraform's AWS provider does. */
async function fromHost({ env }: Host, signal: AbortSignal): Promise<KeysDocument | undefined> {
  if (env.AWS_ACCESS_KEY_ID && env.AWS_SECRET_ACCESS_KEY)
    return { AccessKeyId: env.AWS_ACCESS_KEY_ID, SecretAccessKey: env.AWS_SECRET_ACCESS_KEY, Token: env.AWS_SESSION_TOKEN ?? "" };
  try {
    const stdout = await outputOf("aws", ["configure", "export-credentials"], { env, signal, timeoutMs: 60_000 });
    return JSON.parse(stdout) as KeysDocument;
  } catch {
    // Its output may hold a key, so it is not quoted.
    return undefined;
  }
}

const noCredentials: Readonly<Record<Caller, string>> = {
  manager: "no credentials: the metadata service has none for the control plane node's role",
  provider: "no AWS credentials: set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or make `aws configure export-credentials` work",
};

export function awsCredentials(caller: Caller, host: Host): (signal: AbortSignal) => Promise<AwsKeys> {
  let held: { readonly keys: AwsKeys; readonly expires: number } | null = null;
  return async (signal) => {
    if (held && host.now() < held.expires - refreshMs) return held.keys;
    try {
      const found = await (caller === "manager" ? fromMetadata : fromHost)(host, signal);
      if (!found?.AccessKeyId || !found.SecretAccessKey) throw rejected(noCredentials[caller]);
      const sessionToken = found.Token || found.SessionToken;
      const keys = { accessKeyId: found.AccessKeyId, secretAccessKey: found.SecretAccessKey, ...(sessionToken ? { sessionToken } : {}) };
      held = { keys, expires: found.Expiration ? Date.parse(found.Expiration) : Number.POSITIVE_INFINITY };
      return keys;
    } catch (cause) {
      // The metadata service throttles, and credentials that are still valid outlast that.
      if (held && host.now() < held.expires) return held.keys;
      throw cause;
    }
  };
}
