// Calls the credential plugin as a kubeconfig of `kubeconfig --oidc` would.
import { decodeJwt, type JWTPayload } from "jose";
import type { Issuer } from "../../../constructs/spec/rules/oidc.js";
import type { Command, FlagValues } from "../../../provider/cli/command.js";
import { oidcCredential, oidcUser } from "../../../provider/cli/kubeconfig/oidc.js";
import { readFlags } from "../../../provider/cli/parse.js";

export interface Desk {
  /** Has the variable HOME, below which the tokens are kept. */
  readonly env: { readonly HOME: string } & Readonly<Record<string, string>>;
  /** Signs in at a page that the command names. */
  readonly browse: (url: string) => Promise<unknown>;
}

/** Runs a command of the CLI in this process. `pages`: how often the person had to sign in. */
export async function runSigningIn(command: Command, args: readonly string[], { env, browse }: Desk) {
  const browserFailed = new AbortController();
  let printed = "";
  let pages = 0;
  await command.run(readFlags(command.flags, args), {
    env: { BROWSER: "true", ...env },
    cwd: env.HOME,
    terminal: false,
    signal: browserFailed.signal,
    out: (text) => (printed += text),
    say(line) {
      const [, url] = /Sign in at (https?:\S+)/.exec(line) ?? [];
      if (url === undefined) return;
      pages += 1;
      browse(url).catch((cause) => browserFailed.abort(cause));
    },
  });
  return { printed, pages };
}

export interface PluginAnswer {
  readonly token: string;
  readonly claims: JWTPayload;
  readonly pages: number;
}

/** `flags` are those of `kubeconfig`. */
export async function callPlugin(issuer: Issuer, flags: FlagValues, desk: Desk): Promise<PluginAnswer> {
  const attributes = { cluster: "demo", oidc: [issuer] };
  const resources = [{ mode: "managed", type: "honest_barrier", name: "b", instances: [{ attributes }] }];
  const { args } = oidcUser({ resources } as never, "demo", { ...flags, "oidc-portable": [""] }).entry;
  const { printed, pages } = await runSigningIn(oidcCredential, args.slice(1), desk);
  const { token } = JSON.parse(printed).status;
  return { token, pages, claims: decodeJwt(token) };
}
