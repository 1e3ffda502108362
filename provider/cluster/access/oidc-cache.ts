// ID tokens and refresh tokens, kept between kubectl calls beside the cached certificates.
import { createHash } from "node:crypto";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { withLock } from "../../base/lock.js";
import { folderState, readPrivate, writePrivate } from "../../base/private-folder.js";
import { cacheFolder } from "./credential-cache.js";

export interface Tokens {
  readonly idToken: string;
  /** Of the ID token, in milliseconds since the epoch. */
  readonly expires: number;
  readonly refreshToken?: string | undefined;
}

export interface TokenSource {
  /** Everything that decides which tokens the issuer gives; null if the cache is switched off. */
  readonly key: readonly unknown[] | null;
  readonly obtain: (refreshToken: string | undefined) => Promise<Tokens>;
  readonly say: (line: string) => void;
  readonly signal: AbortSignal;
}

/** A token must not expire on its way to the API server. */
const marginMs = 30_000;

function stored(folder: string, name: string): Tokens | undefined {
  try {
    const tokens = JSON.parse(readPrivate(folder, name) ?? "") as Tokens;
    return typeof tokens.idToken === "string" ? tokens : undefined;
  } catch {
    // Absent or damaged: the person signs in again.
    return undefined;
  }
}

function isUsable(folder: string): boolean {
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    return folderState(folder) === "private";
  } catch {
    return false;
  }
}

export async function cachedTokens(env: Parameters<typeof cacheFolder>[0], { key, obtain, say, signal }: TokenSource): Promise<Tokens> {
  if (key === null) return obtain(undefined);
  const folder = cacheFolder(env);
  const name = `oidc-${createHash("sha256").update(JSON.stringify(key)).digest("hex")}`;
  if (!isUsable(folder)) {
    say(`warning: the sign-in is not remembered: ${folder} must be a directory of your own with mode 0700, and no link.`);
    return obtain(undefined);
  }
  const valid = (tokens: Tokens | undefined): Tokens | undefined => (tokens && tokens.expires - marginMs > Date.now() ? tokens : undefined);
  const renew = async (): Promise<Tokens> => {
    const before = stored(folder, name);
    const tokens = valid(before) ?? (await obtain(before?.refreshToken));
    writePrivate(folder, name, JSON.stringify(tokens));
    return tokens;
  };
  // Many issuers end the session if a refresh token is used twice, so parallel calls take turns.
  return valid(stored(folder, name)) ?? withLock(join(folder, `${name}.lock`), () => say("waiting for another sign-in"), signal, renew);
}
