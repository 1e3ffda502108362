// kubeconfig --oidc, and the credential plugin with which that file signs in.

import { spawn } from "node:child_process";
import { join } from "node:path";
import { canonicalCertificates } from "../../../constructs/spec/content/pem.js";
import type { Issuer } from "../../../constructs/spec/rules/oidc.js";
import { UserError } from "../../base/user-error.js";
import type { ExecEntry } from "../../cluster/access/render.js";
import type { State } from "../../terraform/runner/state.js";
import { type Command, type Flag, type FlagValues, first, has, type Io } from "../command.js";
import { packageRoot } from "../package-root.js";
import { keyOf } from "./cached.js";

const defaultRedirect = "http://localhost:8000/callback";
const secretVariable = "HONEST_PAAS_OIDC_CLIENT_SECRET";

/** The plugin gets them as they are. */
const loginFlags: readonly Flag[] = [
  { name: "oidc-client-id", value: "ID", help: "The client to sign in as. Default: the issuer's first audience." },
  {
    name: "oidc-scope",
    value: "SCOPE",
    many: true,
    help: "A scope to request besides openid; may be repeated. Default: offline_access, profile, email and groups, if the issuer offers them.",
  },
  { name: "oidc-redirect", value: "URL", help: `The client's redirect URI, on this computer. Default ${defaultRedirect}.` },
  { name: "oidc-device", help: "Sign in with a code on another device, for hosts without a browser." },
];

export const oidcFlags: readonly Flag[] = [
  { name: "oidc", help: "Sign in at an issuer of access_config.oidc instead of using a certificate." },
  { name: "oidc-issuer", value: "NAME", help: "The issuer to use, if the cluster has several." },
  ...loginFlags,
  { name: "oidc-portable", help: "Call honest-paas from the PATH instead of this installation, for a file that others will use." },
];

export const wantsOidc = (flags: FlagValues): boolean => oidcFlags.some(({ name }) => has(flags, name));

function redirectOf(flags: FlagValues): URL | null {
  const given = first(flags, "oidc-redirect");
  if (has(flags, "oidc-device") && given !== undefined) throw new UserError("--oidc-device cannot be combined with --oidc-redirect.");
  if (has(flags, "oidc-device")) return null;
  const text = given ?? defaultRedirect;
  if (/^http:\/\/(localhost|127\.0\.0\.1)(:\d+)?(\/[^?#\s]*)?$/.test(text) && URL.canParse(text)) return new URL(text);
  throw new UserError(`--oidc-redirect is "${text}". Allowed: an http URL on localhost or 127.0.0.1, such as ${defaultRedirect}.`);
}

function chooseIssuer({ resources }: State, cluster: string, wanted: string | undefined): Issuer {
  const barriers = resources
    .filter(({ mode, type }) => mode === "managed" && type === "honest_barrier")
    .flatMap(({ instances }) => instances);
  const issuers = (barriers.find(({ attributes }) => attributes?.cluster === cluster)?.attributes?.oidc ?? []) as readonly Issuer[];
  const names = issuers.map(({ name }) => name);
  const [only, ...others] = issuers.filter(({ name }) => name === (wanted ?? name));
  if (names.length === 0) throw new UserError(`Cluster ${cluster} has no OIDC issuer. Add one to access_config.oidc and apply.`);
  if (!only) throw new UserError(`Cluster ${cluster} has no OIDC issuer "${wanted}". It has: ${names.join(", ")}.`);
  if (others.length > 0)
    throw new UserError(`Cluster ${cluster} has ${names.length} OIDC issuers: ${names.join(", ")}. Choose one: --oidc-issuer ${names[0]}.`);
  return only;
}

/** The user entry of the kubeconfig. It needs neither the state nor a secret. */
export function oidcUser(state: State, cluster: string, flags: FlagValues): { readonly user: string; readonly entry: ExecEntry } {
  const other = ["embed", "user", "group", "ttl"].find((name) => has(flags, name));
  if (other) throw new UserError(`--${other} cannot be combined with --oidc: the issuer decides the user, the groups and the lifetime.`);
  redirectOf(flags);
  const issuer = chooseIssuer(state, cluster, first(flags, "oidc-issuer"));
  const values: FlagValues = { "oidc-client-id": issuer.audiences.slice(0, 1), ...flags };
  const args = [
    ...[oidcCredential.name, `--issuer=${issuer.issuer_url}`],
    ...(issuer.ca ? [`--ca-data=${Buffer.from(canonicalCertificates(issuer.ca)).toString("base64")}`] : []),
    ...loginFlags.flatMap(({ name, value }) => {
      if (value === undefined) return has(values, name) ? [`--${name}`] : [];
      return (values[name] ?? []).map((one) => `--${name}=${one}`);
    }),
  ];
  const entry = has(flags, "oidc-portable")
    ? { command: "honest-paas", args }
    : { command: process.execPath, args: [join(packageRoot(), "dist/cli/honest-paas.js"), ...args] };
  return { user: `oidc-${issuer.name}`, entry };
}

export function openBrowser(url: string, { env }: Io): void {
  const child = spawn(env.BROWSER || (process.platform === "darwin" ? "open" : "xdg-open"), [url], { stdio: "ignore", detached: true });
  // Without a browser, the person opens the printed URL.
  child.on("error", () => undefined).unref();
}

export const oidcCredential: Command = {
  name: "oidc-credential",
  summary: "Credential plugin for kubectl: an ExecCredential with an ID token.",
  hidden: true,
  flags: [
    { name: "issuer", value: "URL", help: "The issuer's URL." },
    { name: "ca-data", value: "BASE64", help: "PEM CA certificates that verify the issuer." },
    ...loginFlags,
  ],
  async run(flags, io) {
    if (io.terminal) throw new UserError("Refusing to print a token to a terminal. This command is meant to be called by kubectl.");
    const [issuer, clientId, ca] = ["issuer", "oidc-client-id", "ca-data"].map((name) => first(flags, name));
    if (!issuer || !clientId) throw new UserError("--issuer and --oidc-client-id are required. Run honest-paas kubeconfig --oidc again.");
    const login = {
      issuer,
      clientId,
      clientSecret: io.env[secretVariable]?.trim() || undefined,
      ca: ca && Buffer.from(ca, "base64").toString(),
      scopes: flags["oidc-scope"] ?? [],
      redirect: redirectOf(flags),
    };
    const { say, signal } = io;
    const { cachedTokens } = await import("../../cluster/access/oidc-cache.js");
    const { idToken, expires } = await cachedTokens(io.env, {
      key: keyOf({}, io) === undefined ? null : [issuer, clientId, login.scopes],
      say,
      signal,
      async obtain(refreshToken) {
        const { signIn } = await import("./oidc-login.js");
        return signIn(login, refreshToken, { say, signal, openBrowser: (url) => openBrowser(url, io) });
      },
    });
    const status = { token: idToken, expirationTimestamp: new Date(expires).toISOString() };
    io.out(`${JSON.stringify({ apiVersion: "client.authentication.k8s.io/v1", kind: "ExecCredential", status })}\n`);
    return 0;
  },
};
