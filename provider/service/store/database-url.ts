// Reads a PostgreSQL URL as libpq does. The driver's own parser follows the URL standard, which has no list of hosts, no user without a
// host, and other rules for "+" and "#".
import { existsSync } from "node:fs";
import { homedir, userInfo } from "node:os";
import { join } from "node:path";
import type { Environment } from "../../base/environment.js";
import { readNamedInput } from "../../base/read-input.js";
import { UserError } from "../../base/user-error.js";

export interface DatabaseAddress {
  /** URLs in the driver's own form, in the order in which libpq would try them. */
  readonly attempts: readonly string[];
  /** The names of parameters that have no effect. */
  readonly ignored: readonly string[];
}

/** The URL may hold a password, so no error quotes it. */
const invalid = (why: string): UserError =>
  new UserError(`The database URL is invalid: ${why}. Allowed: postgresql://USER@HOST:PORT/DATABASE, and libpq's other forms.`);

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    // The driver takes a "%" that starts no escape for itself.
    return text;
  }
}

function parametersOf(url: string): Map<string, string> {
  // As in libpq, the first "@" may follow a "?" in the password. The driver also allows more of them, but none in the query.
  const [whole, credentials = "", hosts = "", dbname = "", query = ""] =
    /^postgres(?:ql)?:\/\/(?:([^:/?@]*(?::[^/@]*)?(?:@[^/?@]*)*)@)?([^/?]*)(?:\/([^?]*))?(?:\?(.*))?$/s.exec(url) ?? [];
  if (whole === undefined) throw invalid('it does not start with "postgresql://"');
  const [, user = "", password = ""] = /^([^:]*):?(.*)$/s.exec(credentials) ?? [];
  const places = hosts.split(",").map((place) => /^(?:\[([^\]]+)\]|([^:[]*))(?::(.*))?$/.exec(place) ?? ["", "", "", "?"]);
  const host = places.map(([, bracketed, name]) => decoded(bracketed ?? name ?? "")).join(",");
  const port = places.map(([, , , number = ""]) => number).join(",");
  const inPath = Object.entries({ user: decoded(user), password: decoded(password), host, port, dbname: decoded(dbname) });
  const inQuery = query
    .split("&")
    .filter(Boolean)
    .map((pair) => /^([^=]*)=?(.*)$/s.exec(pair) ?? [])
    // The driver's own URLs separate options by "+".
    .map(
      ([, name = "", value = ""]) =>
        [decoded(name), decoded(name === "options" ? value.replace(/(?<=-c)\+|\+(?=-)/g, " ") : value)] as const,
    );
  return new Map([...inPath.filter(([, value]) => value !== ""), ...inQuery]);
}

/** The section `name` of the connection service file. */
function serviceParameters(name: string, env: Environment): readonly (readonly [string, string])[] {
  const file = env.PGSERVICEFILE ?? join(env.HOME ?? homedir(), ".pg_service.conf");
  const text = existsSync(file) ? readNamedInput(file, "credentials", `The service file ${file}`).toString() : "";
  const section = text.split(/^\s*\[/m).find((one) => one.startsWith(`${name}]`));
  if (section === undefined) throw invalid(`its service is not defined in ${file}`);
  return [...section.matchAll(/^\s*(\w+)=(.*?)\s*$/gm)].map(([, key = "", value = ""]) => [key, value]);
}

/** For each of libpq's modes, those that the driver tries. "no-verify" is the driver's own. */
const sslModes: Readonly<Record<string, readonly string[]>> = {
  disable: ["disable"],
  allow: ["disable", "require"],
  prefer: ["require", "disable"],
  require: ["require"],
  "no-verify": ["require"],
  "verify-ca": ["verify-ca"],
  "verify-full": ["verify-full"],
};

function sslModesOf(given: ReadonlyMap<string, string>, env: Environment): readonly string[] {
  const ssl = given.get("ssl");
  // Without sslmode, these ask the driver for a verified connection.
  const implied = ssl === "true" || ssl === "1" || ["sslrootcert", "sslcert", "sslnegotiation"].some((name) => given.has(name));
  const mode = given.get("sslmode") ?? (ssl === "no-verify" ? ssl : implied ? "verify-full" : (env.PGSSLMODE ?? "prefer"));
  const modes = Object.hasOwn(sslModes, mode) ? sslModes[mode] : undefined;
  if (!modes) throw invalid(`sslmode must be one of ${Object.keys(sslModes).join(", ")}`);
  // The driver checks only the chain if it is given a CA.
  return mode === "verify-ca" && !given.has("sslrootcert") ? ["verify-full"] : modes;
}

function placesOf(given: ReadonlyMap<string, string>, env: Environment): readonly { readonly host: string; readonly port: string }[] {
  const addresses = given.get("hostaddr")?.split(",");
  const list = given.get("host") ?? env.PGHOST;
  // The socket of the embedded database is in the data directory, whose name may have a comma.
  const hosts = list?.startsWith("/") && existsSync(list) ? [list] : (list?.split(",") ?? addresses ?? [""]);
  const ports = (given.get("port") ?? env.PGPORT ?? "").split(",");
  if (ports.length !== 1 && ports.length !== hosts.length) throw invalid("it needs one port, or one for each host");
  if (!ports.every((port) => /^\d{0,5}$/.test(port) && Number(port) < 65_536))
    throw invalid('a port is not a number; write "/" and "@" in a password as %2F and %40');
  return hosts.flatMap((name, n) => {
    const port = ports[ports.length === 1 ? 0 : n] || "5432";
    const host = addresses?.[n] || name;
    return (host === "" ? ["/var/run/postgresql", "localhost"] : [host]).map((one) => ({ host: one, port }));
  });
}

const read = /^(host|hostaddr|port|dbname|service|ssl|sslmode|uselibpqcompat)$/;
/** The driver reads them from its URL. */
const passed =
  /^(user|password|options|(fallback_)?application_name|client_encoding|ssl(cert|key|rootcert|negotiation)|(statement|lock|query)_timeout)$/;

/** @throws UserError */
export function parseDatabaseUrl(url: string, env: Environment = process.env): DatabaseAddress {
  const own = parametersOf(url);
  const service = own.get("service");
  const given = new Map([...(service === undefined ? [] : serviceParameters(service, env)), ...own]);
  const modes = sslModesOf(given, env);
  if (given.get("sslrootcert") === "system") {
    // Any public CA's certificate would pass a check without the name.
    if ((given.get("sslmode") ?? "verify-full") !== "verify-full") throw invalid("sslrootcert=system needs sslmode=verify-full");
    given.delete("sslrootcert");
  }
  // The driver would read them without a limit, and fail with a stack trace.
  for (const [name, file] of given)
    if (/^ssl(cert|key|rootcert)$/.test(name) && file !== "") readNamedInput(file, "certificates", `The database URL's ${name}`);
  // The pool always chooses the primary.
  if (/^(any|read-write|primary)$/.test(given.get("target_session_attrs") ?? "")) given.delete("target_session_attrs");
  const user = given.get("user") || env.PGUSER || userInfo().username;
  const database = given.get("dbname") || env.PGDATABASE || user;
  // The driver takes the name only from a URL's path, where it decodes neither of these and resolves dots.
  if (/[?#]|(^|\/)\.\.?(\/|$)/.test(database))
    throw invalid('the driver cannot open a database that has "?" or "#" in its name, or is called "." or ".."; rename it');
  const path = encodeURI(database);
  const kept = Object.fromEntries([...given].filter(([name]) => passed.test(name)));
  const attempts = placesOf(given, env).flatMap(({ host, port }) =>
    // PostgreSQL has no TLS on a socket.
    (host.startsWith("/") ? ["disable"] : modes).map(
      (sslmode) => `postgresql://localhost/${path}?${new URLSearchParams({ ...kept, user, host, port, sslmode, uselibpqcompat: "true" })}`,
    ),
  );
  return { attempts, ignored: [...given.keys()].filter((name) => !read.test(name) && !passed.test(name)) };
}
