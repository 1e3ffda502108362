// honest-paas login: signs a person in to the service, and gives AWS's tools the key.
import { createHash } from "node:crypto";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { withLock } from "../../base/lock.js";
import { folderState, readPrivate, writePrivate } from "../../base/private-folder.js";
import { shellWord } from "../../base/shell.js";
import { UserError } from "../../base/user-error.js";
import { cacheFolder } from "../../cluster/access/credential-cache.js";
import { type Command, type FlagValues, first, has, type Io } from "../command.js";
import { openBrowser } from "../kubeconfig/oidc.js";
import { packageRoot } from "../package-root.js";
import type { LoginKey, Target } from "./sign-in.js";

/** AWS's SDKs ask again, at every call, for a key that expires sooner than this. */
const marginMs = 15 * 60_000;

function targetOf(flags: FlagValues): Target {
  const [given, organization, project, issuer] = ["url", "organization", "project", "issuer"].map((name) => first(flags, name)?.trim());
  if (!given || !organization) throw new UserError("--url and --organization are required. See honest-paas login --help.");
  const text = given.includes("://") ? given : `https://${given}`;
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (!url || !(url.protocol === "https:" || (url.protocol === "http:" && /^(localhost|127(\.\d+){3}|\[::1\])$/.test(url.hostname))))
    throw new UserError(`--url is "${given}". Allowed: the service's https URL, or an http URL on this computer.`);
  return { origin: url.origin, organization: organization.toLowerCase(), project: project?.toLowerCase(), issuer: issuer?.toLowerCase() };
}

function privateFolder({ env }: Io): string {
  const folder = cacheFolder(env);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  if (folderState(folder) === "private") return folder;
  throw new UserError(`Cannot keep the key: ${folder} must be a directory of your own with mode 0700, and no link.`);
}

function validKey(folder: string, name: string): LoginKey | undefined {
  try {
    const key = JSON.parse(readPrivate(folder, name) ?? "") as LoginKey;
    return Date.parse(key.expires_at) - marginMs > Date.now() ? key : undefined;
  } catch {
    // Absent or damaged: the person signs in again.
    return undefined;
  }
}

function profileOf({ origin, organization, project, issuer }: Target, { region }: LoginKey): string {
  const chosen = Object.entries({ url: origin, organization, project, issuer }).flatMap(([name, value]) =>
    value ? [`--${name}`, value] : [],
  );
  const words = [process.execPath, join(packageRoot(), "dist/cli/honest-paas.js"), "login", "--credential-process", ...chosen];
  const lines = [`region = ${region}`, `endpoint_url = ${origin}`, `credential_process = ${words.map(shellWord).join(" ")}`];
  return `[profile ${project ?? organization}]\n${lines.join("\n")}\n`;
}

export const login: Command = {
  name: "login",
  summary: "Sign in to honest-paas serve in a browser, and print an AWS profile that uses the 12-hour key.",
  details: ["Append the profile to ~/.aws/config once. When the key expires, the next AWS command opens the browser again."],
  flags: [
    { name: "url", value: "URL", help: "The service. Required." },
    { name: "organization", value: "NAME", help: "Your organization. Required." },
    { name: "project", value: "NAME", help: "The project that the key is for. Default: the only one in which you have a role." },
    { name: "issuer", value: "NAME", help: "Where to sign in. Default: the organization's only issuer." },
    { name: "credential-process", help: "Print the key for an AWS tool, and sign in only if it has expired. The profile uses this." },
  ],
  async run(flags, io) {
    const target = targetOf(flags);
    const forAws = has(flags, "credential-process");
    if (forAws && io.terminal) throw new UserError("Refusing to print a key to a terminal. Run it without --credential-process.");
    const folder = privateFolder(io);
    const name = `login-${createHash("sha256").update(JSON.stringify(target)).digest("hex")}`;
    const cached = (): LoginKey | undefined => (forAws ? validKey(folder, name) : undefined);
    const renew = async (): Promise<LoginKey> => {
      const { signIn } = await import("./sign-in.js");
      const key = cached() ?? (await signIn(target, { say: io.say, signal: io.signal, openBrowser: (url) => openBrowser(url, io) }));
      writePrivate(folder, name, JSON.stringify(key));
      return key;
    };
    // Terraform starts several providers at once, and one browser tab is enough.
    const key = cached() ?? (await withLock(join(folder, `${name}.lock`), () => io.say("waiting for another sign-in"), io.signal, renew));
    if (forAws) {
      const { id: AccessKeyId, secret: SecretAccessKey, session_token: SessionToken, expires_at: Expiration } = key;
      io.out(`${JSON.stringify({ Version: 1, AccessKeyId, SecretAccessKey, SessionToken, Expiration })}\n`);
      return 0;
    }
    io.say(`Signed in as ${key.arn} (${key.role}) until ${key.expires_at}. Add this profile to ~/.aws/config, unless it is there:`);
    io.out(profileOf(target, key));
    return 0;
  },
};
