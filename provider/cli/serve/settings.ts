// Reads and checks the flags of `serve`.

import { homedir } from "node:os";
import { join, resolve } from "node:path";
import { createSecureContext } from "node:tls";
import { messageOf } from "../../base/error-message.js";
import { readNamedInput } from "../../base/read-input.js";
import { UserError } from "../../base/user-error.js";
import { type Address, isLoopback, parseAddress, type Tls } from "../../service/server/listen.js";
import type { StoreLocation } from "../../service/server/open-store.js";
import type { ApiOptions } from "../../service/server/start.js";
import { parseDatabaseUrl } from "../../service/store/database-url.js";
import { version } from "../../version.js";
import { durationIn, type FlagValues, first, has, type Io, wholeNumber } from "../command.js";

type Place = Pick<Io, "env" | "cwd" | "say">;

export function required(flags: FlagValues, name: string): string {
  const value = first(flags, name);
  if (value === undefined) throw new UserError(`--${name} is required. See --help.`);
  return value;
}

/** undefined selects the embedded database. */
export function externalUrl(flags: FlagValues, { env, say }: Place): string | undefined {
  const url = first(flags, "database-url") ?? (has(flags, "data-dir") ? undefined : env.HONEST_PAAS_DATABASE_URL || undefined);
  if (url === undefined) return undefined;
  const { ignored } = parseDatabaseUrl(url, env);
  // A malformed password may end up among the names.
  const names = ignored.map((name) => (/^[a-z_]{1,30}$/.test(name) ? name : "(not shown)"));
  if (names.length > 0) say(`warning: these parameters of the database URL have no effect: ${names.join(", ")}.`);
  if (has(flags, "data-dir")) throw new UserError("--data-dir is for the embedded database. Remove it, or --database-url.");
  return url;
}

export function storeLocation(flags: FlagValues, io: Place, uid = process.getuid?.()): StoreLocation {
  const { env, cwd } = io;
  const url = externalUrl(flags, io);
  const keyFile = first(flags, "key-file") ?? env.HONEST_PAAS_KEY_FILE;
  if (url !== undefined) {
    if (!keyFile) throw new UserError("An external database needs --key-file. Create the file with openssl rand -base64 32.");
    return { url, keyFile: resolve(cwd, keyFile) };
  }
  if (has(flags, "key-file"))
    throw new UserError("--key-file needs --database-url. The embedded database has its keys in the data directory.");
  // PostgreSQL runs as another user than root, and that user cannot enter /root.
  const usual =
    uid === 0 ? "/var/lib/honest-paas" : join(env.XDG_DATA_HOME || join(env.HOME ?? homedir(), ".local", "share"), "honest-paas");
  return { folder: resolve(cwd, first(flags, "data-dir") ?? usual), env };
}

function tlsOf(flags: FlagValues, { cwd }: Place): Tls | undefined {
  if (!has(flags, "tls-cert") && !has(flags, "tls-key")) return undefined;
  const read = (name: string): string => readNamedInput(resolve(cwd, required(flags, name)), "certificates", `--${name}`).toString();
  const tls = { cert: read("tls-cert"), key: read("tls-key") };
  try {
    createSecureContext(tls);
  } catch (cause) {
    throw new UserError(`--tls-cert and --tls-key are not a PEM certificate and its key: ${messageOf(cause)}`);
  }
  return tls;
}

function apiOf(flags: FlagValues, address: Address, tls: Tls | undefined): ApiOptions {
  const secure = tls !== undefined || has(flags, "behind-proxy");
  if (!secure && !isLoopback(address))
    throw new UserError(`--listen is ${address.host}, which other hosts can reach. Add --tls-cert and --tls-key, or --behind-proxy.`);
  const region = first(flags, "region") ?? "us-east-1";
  if (!/^[a-z][a-z0-9-]{0,30}$/.test(region))
    throw new UserError(`--region is "${region}". Allowed: a-z, 0-9 and dashes, such as us-east-1.`);
  const url = first(flags, "authenticator-url")?.replace(/\/$/, "");
  if (url !== undefined && !(/^https:\/\/[a-z0-9.-]+(:\d+)?$/i.test(url) && URL.canParse(url)))
    throw new UserError(`--authenticator-url is "${url}". Allowed: https://HOST:PORT with a DNS name or an IPv4 address, and no path.`);
  const given = first(flags, "authenticator-listen");
  // Clusters keep this port for life, so it cannot be a random one.
  const listen = given === undefined ? { ...address, port: address.port + 1 } : parseAddress("authenticator-listen", given);
  if (listen.port <= 1 || listen.port > 65_535) throw new UserError("The token webhook needs a fixed port. Set --authenticator-listen.");
  return { region, secure, authenticator: { ...listen, url } };
}

export function serveSettings(flags: FlagValues, io: Place) {
  const role = first(flags, "role") ?? "all";
  if (!["api", "runner", "all"].includes(role)) throw new UserError(`--role is "${role}". Allowed: api, runner, all.`);
  const location = storeLocation(flags, io);
  if (role !== "all" && !("url" in location))
    throw new UserError(`--role ${role} needs --database-url, because other processes share the database.`);
  const address = parseAddress("listen", first(flags, "listen") ?? "8420");
  const tls = tlsOf(flags, io);
  const runner = {
    shard: first(flags, "shard") ?? "default",
    concurrency: wholeNumber(flags, "concurrency", { min: 1, max: 64, otherwise: 4 }),
    leaseSeconds: durationIn("s", flags, "lease", { min: 5, max: 600, otherwise: 60 }),
    healthSeconds: durationIn("s", flags, "health-interval", { min: 1, max: 3_600, otherwise: 60 }),
    driftSeconds: durationIn("s", flags, "drift-interval", { min: 1, max: 2_592_000, otherwise: 21_600 }),
    release: version,
  };
  return { location, address, tls, api: role === "runner" ? null : apiOf(flags, address, tls), runner: role === "api" ? null : runner };
}
