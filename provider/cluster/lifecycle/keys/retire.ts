// What has to be true or done in the cluster before the API servers may forget an old key.
import { verify } from "node:crypto";
import type { KubeClient } from "../../../clients/kube/client.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { describeFailure } from "../../../clients/kube/outcome.js";
import type { KeyKind } from "../../../clients/pki/keyring.js";
import { apiServerReport } from "../facts/api-server-report.js";
import { isControlPlane, record, string } from "../facts/node-status.js";
import { factsOf, readClusterObjects } from "../facts/read.js";
import type { OperationOptions } from "../membership/operation.js";
import { listSecrets, rewriteSecrets } from "./secrets.js";

/** A string says why the key cannot be retired yet, and what to do. */
export type Retired<T> = T | string;

interface Promoted {
  /** Since when no API server uses the old key to write or sign, in milliseconds since the epoch. */
  readonly since: number;
  readonly restoreNumber: number;
}

/** Asks the machines themselves, because the state can be ahead of them after an interrupted or targeted apply. */
async function promoted(client: KubeClient, kind: KeyKind, number: number, signal: AbortSignal): Promise<Retired<Promoted>> {
  const read = await readClusterObjects(client, signal);
  if (!read.ok) return `${describeFailure(read.failure)}. Apply again when the API is reachable`;
  const facts = factsOf(read.value);
  const names = [...new Set([...read.value.nodes.filter(isControlPlane).map(({ metadata }) => metadata.name), ...Object.keys(facts.etcd)])];
  const reports = new Map(read.value.nodes.map((node) => [node.metadata.name, apiServerReport(node)]));
  const behind = names.filter((name) => {
    const stage = reports.get(name)?.[kind];
    return !facts.nodes[name]?.agentFresh || stage?.number !== number || stage.state === "create";
  });
  if (names.length === 0 || behind.length > 0)
    return `these control plane nodes do not report that they use the new key: ${behind.sort().join(", ") || "all"}. Set the state back to "promote" and run honest-paas converge`;
  return { since: Math.max(...names.map((name) => reports.get(name)?.since ?? read.value.at)), restoreNumber: facts.number ?? 0 };
}

/** The nodes that run rotation `number` or a later one. None if the cluster cannot be read. */
export async function nodesWithKey(client: KubeClient, kind: KeyKind, number: number, signal: AbortSignal): Promise<readonly string[]> {
  const read = await readClusterObjects(client, signal);
  return (read.ok ? read.value.nodes : []).flatMap((node) =>
    (apiServerReport(node)?.[kind]?.number ?? 0) >= number ? [node.metadata.name] : [],
  );
}

/** Rewrites every Secret with the key of rotation `number`. */
export async function retireEncryptionKey(
  client: KubeClient,
  number: number,
  options: OperationOptions,
): Promise<Retired<{ readonly restoreNumber: number }>> {
  const found = await promoted(client, "encryption", number, options.signal);
  if (typeof found === "string") return found;
  const rewritten = await rewriteSecrets(client, options);
  return rewritten.ok ? found : `not all Secrets were rewritten: ${describeFailure(rewritten.failure)}. Fix that and apply again`;
}

export interface ServiceAccountRetirement {
  readonly number: number;
  /** PEM of the key that stays. */
  readonly publicKey: string;
  /** How long tokens of the old key get to expire. */
  readonly afterSeconds: number;
}

/** A Secret that the token controller has not filled in yet gets a token of the new key. */
function hasOldToken(secret: KubeObject, key: string): boolean {
  const token = Buffer.from(string(record(secret.data).token) ?? "", "base64").toString();
  const [header, payload, signature = ""] = token.split(".");
  const signed = Buffer.from(`${header}.${payload}`);
  return token !== "" && !verify("sha256", signed, { key, dsaEncoding: "ieee-p1363" }, Buffer.from(signature, "base64url"));
}

/** Changes nothing. null if no known token depends on the old key. */
export async function checkServiceAccountKey(
  client: KubeClient,
  { number, publicKey, afterSeconds }: ServiceAccountRetirement,
  options: OperationOptions,
): Promise<Retired<null>> {
  const found = await promoted(client, "service_account", number, options.signal);
  if (typeof found === "string") return found;
  const earliest = found.since + afterSeconds * 1000;
  if (afterSeconds > 0 && client.now() < earliest)
    return `tokens of the old key may be in use until ${new Date(earliest).toISOString().replace(/\.\d+Z$/, "Z")}. Apply again after that time, or lower retire_after to invalidate them early`;
  const nameIfOld = (secret: KubeObject) =>
    hasOldToken(secret, publicKey) ? [`${secret.metadata.namespace}/${secret.metadata.name}`] : [];
  const old = await listSecrets(client, nameIfOld, options, "type=kubernetes.io/service-account-token");
  if (!old.ok) return `${describeFailure(old.failure)}. Apply again when the API is reachable`;
  if (old.value.length === 0) return null;
  const shown = `${old.value.slice(0, 10).join(", ")}${old.value.length > 10 ? ` and ${old.value.length - 10} more` : ""}`;
  return `these Secrets hold tokens of the old key, which would stop working: ${shown}. Delete and recreate them, give their users the new tokens, and apply again`;
}
