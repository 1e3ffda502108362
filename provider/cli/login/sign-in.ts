// Signs in through the service: the browser brings a code back to loopback, and the code and a PKCE verifier give a key.

import { createHash, randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { fetch } from "undici";
import { responseLimits } from "../../base/net/body.js";
import { createDispatcher } from "../../base/net/dispatcher.js";
import { UserError } from "../../base/user-error.js";
import { withTimeLimit } from "../../clients/kube/time-limit.js";
import type { Person } from "../kubeconfig/oidc-login.js";

export interface Target {
  readonly origin: string;
  readonly organization: string;
  readonly project: string | undefined;
  readonly issuer: string | undefined;
}

export type LoginKey = Readonly<Record<"id" | "secret" | "session_token" | "expires_at" | "arn" | "role" | "region", string>>;

const patienceMs = 5 * 60_000;

/** Others wrote it, and it goes to a terminal and into a config file. */
const printable = (text: unknown): string => String(text).replace(/\p{C}/gu, " ");

async function fetchJson<Answer>(url: string, signal: AbortSignal, form?: Readonly<Record<string, string>>): Promise<Answer> {
  const dispatcher = createDispatcher({}, { maxResponseSize: responseLimits.identity * 2 ** 20 });
  const { origin } = new URL(url);
  try {
    const post = form ? { method: "POST", body: new URLSearchParams(form) } : {};
    const response = await fetch(url, { dispatcher, signal, redirect: "error", ...post }).catch((cause: Error) => {
      throw signal.aborted
        ? cause
        : new UserError(`Cannot reach ${origin}: ${(cause.cause as Error | undefined)?.message ?? cause.message}. Check --url.`);
    });
    const body = (await response.json().catch(() => undefined)) as (Answer & { readonly message?: string }) | undefined;
    if (response.ok && body) return body;
    throw new UserError(
      body?.message ? printable(body.message) : `${origin} answered ${response.status}, and not as honest-paas serve does. Check --url.`,
    );
  } finally {
    await dispatcher.close();
  }
}

async function issuerOf({ origin, organization, issuer }: Target, signal: AbortSignal): Promise<string> {
  const url = `${origin}/auth/issuers?${new URLSearchParams({ organization })}`;
  const { issuers = [] } = await fetchJson<{ readonly issuers?: readonly { readonly name: string }[] }>(url, signal);
  const names = issuers.map(({ name }) => printable(name));
  const [only, ...others] = names.filter((name) => name === (issuer ?? name));
  if (names.length === 0) throw new UserError(`${origin} has no organization "${organization}" with an issuer. Check --organization.`);
  if (!only || others.length > 0) throw new UserError(`Choose where to sign in with --issuer. ${organization} has: ${names.join(", ")}.`);
  return only;
}

/** Calls `listening` with the port, and returns the query with which the browser comes back. */
async function awaitBrowser(state: string, listening: (port: number) => void, signal: AbortSignal): Promise<URLSearchParams> {
  const server = createServer((request, response) => {
    const query = new URLSearchParams(/\?.*/.exec(request.url ?? "")?.[0]);
    const ours = query.get("state") === state;
    response.writeHead(ours ? 200 : 404, { "content-type": "text/plain; charset=utf-8", connection: "close" });
    response.end(ours ? "Close this tab and return to your terminal.\n" : "", () => ours && server.emit("returned", query));
  });
  try {
    await once(server.listen(0, "127.0.0.1"), "listening");
    listening((server.address() as AddressInfo).port);
    return (await once(server, "returned", { signal }))[0] as URLSearchParams;
  } finally {
    server.close();
    server.closeAllConnections();
  }
}

export const signIn = (target: Target, person: Person): Promise<LoginKey> =>
  withTimeLimit(patienceMs, person.signal, async (limit) => {
    const { origin, organization, project } = target;
    const state = randomBytes(32).toString("base64url");
    const verifier = randomBytes(32).toString("base64url");
    const challenge = createHash("sha256").update(verifier).digest("base64url");
    try {
      const path = [organization, await issuerOf(target, limit)].map(encodeURIComponent).join("/");
      const invite = (port: number): void => {
        const url = `${origin}/auth/sign-in/${path}?${new URLSearchParams({ port: String(port), state, challenge })}`;
        person.say(`Sign in at ${url}`);
        person.openBrowser(url);
      };
      const query = await awaitBrowser(state, invite, limit);
      const code = query.get("code");
      if (code === null) throw new UserError(printable(query.get("error")));
      const key = await fetchJson<LoginKey>(`${origin}/auth/keys`, limit, { code, verifier, ...(project ? { project } : {}) });
      return Object.fromEntries(Object.entries(key).map(([name, value]) => [name, printable(value)])) as LoginKey;
    } catch (cause) {
      throw limit.aborted && !person.signal.aborted ? new UserError("The sign-in was not completed within five minutes.") : cause;
    }
  });
