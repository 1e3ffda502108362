// A real OpenID Connect issuer (oidc-provider) with a self-signed certificate, and a person who signs in at its pages.
import { generateKeyPairSync, randomBytes } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:https";
import Provider, { type ClientMetadata } from "oidc-provider";
import { signIn } from "../../../provider/cli/kubeconfig/oidc-login.js";
import { run } from "../clusters/demo-project.js";
import { freePort } from "../harness/free-port.js";
import { browse, type LastPage } from "./form-browser.js";

export const clientId = "kubernetes";

export interface IssuerOptions {
  /** More clients, such as one of the service. */
  readonly clients?: readonly ClientMetadata[];
  /** Gives the groups only at the userinfo endpoint. @default false */
  readonly conforming?: boolean;
}

export interface Issuer {
  readonly url: string;
  /** PEM */
  readonly ca: string;
  /** The only redirect URI of its client. */
  readonly redirect: string;
  /** Opens a URL as a browser would, and signs in as `login` wherever a page asks. */
  browse(url: string, login: string): Promise<LastPage>;
  /** The ID token of a whole sign-in. */
  token(login: string): Promise<string>;
  start(): Promise<void>;
  stop(): Promise<void>;
}

/** The claim "is verified", by login. Other logins lack it. */
const verified: Readonly<Record<string, unknown>> = {
  "verified-boolean": true,
  "verified-text": "true",
  unverified: false,
  "level-number": 2,
  "level-text": "2",
};

export async function selfSigned(address: string): Promise<{ readonly cert: string; readonly key: string }> {
  const key = "-newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout -";
  const { stdout } = await run("openssl", `req -x509 ${key} -days 2 -subj /CN=test -addext subjectAltName=IP:${address}`.split(" "));
  const at = stdout.indexOf("-----BEGIN CERTIFICATE");
  return { key: stdout.slice(0, at), cert: stdout.slice(at) };
}

/** `groups`: by login. Any other login has none. */
export async function startIssuer(
  address: string,
  groups: Readonly<Record<string, readonly string[]>>,
  tokenSeconds = 3600,
  { clients = [], conforming = false }: IssuerOptions = {},
): Promise<Issuer> {
  const tls = await selfSigned(address);
  const port = await freePort(address);
  const url = `https://${address}:${port}`;
  const redirect = `http://127.0.0.1:${await freePort("127.0.0.1")}/callback`;
  const encodings = { publicKeyEncoding: { format: "jwk" }, privateKeyEncoding: { format: "jwk" } };
  const { privateKey } = generateKeyPairSync("ec", { namedCurve: "P-256", ...encodings });
  const provider = new Provider(url, {
    clients: [
      {
        client_id: clientId,
        redirect_uris: [redirect],
        token_endpoint_auth_method: "none",
        id_token_signed_response_alg: "ES256",
        grant_types: ["authorization_code", "refresh_token", "urn:ietf:params:oauth:grant-type:device_code"],
      },
      ...clients.map((client) => ({ id_token_signed_response_alg: "ES256" as const, ...client })),
    ],
    jwks: { keys: [privateKey as object] },
    cookies: { keys: [randomBytes(16).toString("hex")] },
    claims: { openid: ["sub", "is verified"], groups: ["groups"] },
    conformIdTokenClaims: conforming,
    features: { deviceFlow: { enabled: true } },
    ttl: { IdToken: tokenSeconds, AccessToken: 60, DeviceCode: 600, Grant: 3600, Interaction: 600, RefreshToken: 3600, Session: 3600 },
    findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub, groups: groups[sub] ?? [], "is verified": verified[sub] }) }),
  });
  const server = createServer(tls, provider.callback());
  const issuer: Issuer = {
    url,
    ca: tls.cert,
    redirect,
    browse: (page, login) => browse(page, { login, password: "any" }, tls.cert),
    async token(login) {
      const asked = { issuer: url, clientId, clientSecret: undefined, ca: tls.cert, scopes: [], redirect: new URL(redirect) };
      const person = { say: () => undefined, openBrowser: (page: string) => void issuer.browse(page, login) };
      return (await signIn(asked, undefined, { ...person, signal: AbortSignal.timeout(60_000) })).idToken;
    },
    start: async () => void (await once(server.listen(port, address), "listening")),
    async stop() {
      server.closeAllConnections();
      await new Promise((closed) => server.close(closed));
    },
  };
  await issuer.start();
  return issuer;
}
