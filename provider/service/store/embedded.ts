// The embedded database: a PostgreSQL server in the data directory, which listens only on a Unix socket in a private folder.
import {
  chmodSync,
  chownSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname, join } from "node:path";
import type { Environment } from "../../base/environment.js";
import { type ExecOptions, outputOf } from "../../base/exec.js";
import { UserError } from "../../base/user-error.js";
import { findPostgres, oldestPostgres, type Postgres } from "./postgres-programs.js";

export interface EmbeddedOptions {
  /** The data directory of the service. */
  readonly folder: string;
  readonly env: Environment;
  /** Installs PostgreSQL on the host or into `prefix`, or throws a UserError that says how to. */
  readonly install?: (prefix: string) => Promise<void>;
}

export interface Embedded {
  readonly url: string;
  readonly postgres: Postgres;
  /** false: it was already running. */
  readonly started: boolean;
  stop(): Promise<void>;
}

/** PostgreSQL refuses to run as root. An existing database keeps its owner. */
async function accountFor(home: string): Promise<ExecOptions["account"]> {
  if (process.getuid?.() !== 0) return undefined;
  if (existsSync(home) && statSync(home).uid !== 0) return { uid: statSync(home).uid, gid: statSync(home).gid };
  const name = /^postgres:/m.test(readFileSync("/etc/passwd", "utf8")) ? "postgres" : "nobody";
  return { uid: Number(await outputOf("id", ["-u", name])), gid: Number(await outputOf("id", ["-g", name])) };
}

function checkReachable(folder: string): void {
  for (let parent = dirname(folder); parent !== dirname(parent); parent = dirname(parent))
    if ((statSync(parent).mode & 0o001) === 0)
      throw new UserError(
        `PostgreSQL cannot run as root, and no other user can enter ${parent}. Choose a data directory outside it, such as --data-dir /var/lib/honest-paas.`,
      );
}

async function choose({ folder, env, install }: EmbeddedOptions, data: string): Promise<Postgres> {
  const prefix = join(folder, "conda");
  const needed = existsSync(data) ? Number(readFileSync(join(data, "PG_VERSION"), "utf8")) : undefined;
  if (needed === undefined && !env.HONEST_PAAS_POSTGRES && (await findPostgres(env, prefix)).length === 0) await install?.(prefix);
  const chosen = (await findPostgres(env, prefix)).find(({ major }) => needed === undefined || major === needed);
  if (chosen) return chosen;
  const what = needed === undefined ? `PostgreSQL ${oldestPostgres} or newer` : `PostgreSQL ${needed}, which created ${data},`;
  const where = env.HONEST_PAAS_POSTGRES ? ` in ${env.HONEST_PAAS_POSTGRES} (HONEST_PAAS_POSTGRES)` : "";
  throw new UserError(
    `${what} was not found${where}. Install it, or set HONEST_PAAS_POSTGRES to the folder of its postgres, initdb and pg_ctl.`,
  );
}

/** Creates the database if needed, and starts it unless it is running. It is no child of this process, so Ctrl-C does not reach it. */
export async function startEmbedded(options: EmbeddedOptions): Promise<Embedded> {
  const { folder } = options;
  const home = join(folder, "postgres");
  const data = join(home, "data");
  const log = join(home, "log");
  // A socket's path has at most 103 bytes on macOS.
  if (Buffer.byteLength(join(home, ".s.PGSQL.5432")) > 103)
    throw new UserError(
      `The data directory ${folder} has too long a path for a Unix socket. Choose one of at most 80 bytes with --data-dir.`,
    );
  const account = await accountFor(home);
  mkdirSync(folder, { recursive: true });
  // Its mode is about to change, which must never happen to a folder such as /tmp.
  const foreign = existsSync(home) ? undefined : readdirSync(folder).find((name) => !/^(serve\.lock|conda$|keys$|lost\+found$)/.test(name));
  if (foreign)
    throw new UserError(`The data directory ${folder} already holds "${foreign}". Choose a new or empty folder with --data-dir.`);
  if (account) checkReachable(folder);
  chmodSync(folder, account ? 0o711 : 0o700);
  const postgres = await choose(options, data);
  mkdirSync(home, { recursive: true, mode: 0o700 });
  if (account) chownSync(home, account.uid, account.gid);

  const run = (program: string, args: readonly string[]) =>
    outputOf(join(postgres.bin, program), args, { account, cwd: home, env: { PATH: "/usr/bin:/bin", LC_ALL: "C" } });
  const must = (program: string, args: readonly string[]) =>
    run(program, args).catch((cause: Error) => {
      const tail = existsSync(log) ? readFileSync(log, "utf8").trim().split("\n").slice(-5).join("\n") : "";
      throw new UserError(`The embedded PostgreSQL failed in ${program}. ${cause.message.trim()}\n${tail}`.trim());
    });

  if (!existsSync(data)) {
    // An interrupted initdb must not leave something that looks like a database.
    const partial = `${data}.part`;
    rmSync(partial, { recursive: true, force: true });
    await must("initdb", ["-D", partial, "-U", "honest", "-A", "trust", "-E", "UTF8", "--no-locale"]);
    renameSync(partial, data);
  }
  const running = await run("pg_ctl", ["status", "-D", data]).then(
    () => true,
    () => false,
  );
  if (!running) {
    const socket = `"${home.replaceAll('"', '""')}"`.replace(/['\\]/g, "$&$&");
    writeFileSync(join(data, "postgresql.auto.conf"), `listen_addresses = ''\nunix_socket_directories = '${socket}'\nport = 5432\n`);
    await must("pg_ctl", ["start", "-w", "-t", "300", "-D", "data", "-l", "log"]);
  }
  return {
    url: `postgresql://honest@localhost:5432/postgres?host=${encodeURIComponent(home)}&sslmode=disable`,
    postgres,
    started: !running,
    stop: async () => void (await must("pg_ctl", ["stop", "-w", "-t", "300", "-m", "fast", "-D", data])),
  };
}
