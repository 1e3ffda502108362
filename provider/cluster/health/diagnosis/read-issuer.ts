// Requests the two documents from the issuer of workload identity, as a verifier would.
import { issuerPaths } from "../../../../constructs/blueprint/issuer-flags.js";
import { messageOf } from "../../../base/error-message.js";
import { withTimeLimit } from "../../../clients/kube/time-limit.js";
import type { IssuerState } from "../status/issuer.js";

/** A document's JSON, or why it could not be read. */
type Fetched = { readonly json: Readonly<Record<string, unknown>> } | { readonly failure: string };

export interface IssuerEvidence extends IssuerState {
  readonly published: Readonly<Record<keyof typeof issuerPaths, Fetched>>;
}

const limitMs = 10_000;

async function readDocument(url: string, env: NodeJS.ProcessEnv, signal: AbortSignal): Promise<Fetched> {
  const { createFetcher } = await import("../../../clients/mirror/fetcher.js");
  const fetcher = createFetcher({ signal, retryMs: 100 }, env);
  try {
    const { response, text } = await fetcher.getText(url);
    return response.ok ? { json: Object(JSON.parse(text)) } : { failure: `HTTP ${response.status}` };
  } catch (cause) {
    if (cause instanceof SyntaxError) return { failure: "not JSON" };
    return { failure: messageOf(cause).replace(`${url}: `, "") };
  } finally {
    await fetcher.close();
  }
}

export async function readIssuer(issuer: IssuerState | null, env: NodeJS.ProcessEnv, signal: AbortSignal): Promise<IssuerEvidence | null> {
  if (issuer === null) return null;
  const read = (path: string) => withTimeLimit(limitMs, signal, (limited) => readDocument(`${issuer.url}/${path}`, env, limited));
  const [discovery, jwks] = await Promise.all([read(issuerPaths.discovery), read(issuerPaths.jwks)]);
  return { ...issuer, published: { discovery, jwks } };
}
