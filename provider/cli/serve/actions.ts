// The entry of the service's bundle: what `serve` and its subcommands do.

import { once } from "node:events";
import { join, resolve } from "node:path";
import { wordProblem } from "../../../constructs/spec/problem.js";
import { tryLock } from "../../base/lock.js";
import { identityOf } from "../../base/process-identity.js";
import { shellWord } from "../../base/shell.js";
import { UserError } from "../../base/user-error.js";
import { readYamlFile } from "../../base/yaml/read.js";
import { SpecProblems } from "../../service/clusters/validate.js";
import { Refusal } from "../../service/core/errors.js";
import { jsonLog } from "../../service/core/log.js";
import { keyLines, profileName, type Welcome, welcome } from "../../service/server/first-start.js";
import { migrateAll, type OpenStore, openStore } from "../../service/server/open-store.js";
import { startService } from "../../service/server/start.js";
import { isUnavailable, openDatabase } from "../../service/store/database.js";
import { parseDeclaration } from "../../service/tenancy/declaration.js";
import { createAccountKey, declare, revokeKey } from "../../service/tenancy/operator.js";
import { listWarnings, typeWarnings } from "../../service/tenancy/price-warnings.js";
import { type FlagValues, has, type Io } from "../command.js";
import { withEngineHost } from "../demo/engine-host.js";
import { hostOf } from "../demo/host.js";
import { fleetActions } from "./fleet-actions.js";
import { installPostgres, prepareLocalCloud, prepareRun } from "./host.js";
import { externalUrl, required, serveSettings, storeLocation } from "./settings.js";

export function expectedMessage(cause: unknown): string | undefined {
  if (cause instanceof SpecProblems) return cause.problems.map(wordProblem).join("\n");
  return cause instanceof UserError || cause instanceof Refusal || isUnavailable(cause) ? cause.message : undefined;
}

function lockFolder(folder: string): () => void {
  const attempt = tryLock(join(folder, "serve.lock"), identityOf(process.pid), 0o600);
  if (attempt.acquired) return attempt.release;
  throw new UserError(`Process ${attempt.holder?.pid ?? "unknown"} already serves ${folder}. Stop it, or choose another --data-dir.`);
}

const greeting = (origin: string, { projectId, profile, signIn }: Welcome): string => `honest-paas is serving at ${origin}

Sign in:  ${signIn}

Use the AWS CLI in another terminal:

  export AWS_CONFIG_FILE=${shellWord(profile)} AWS_PROFILE=${profileName}
  aws eks create-cluster --name demo --role-arn arn:aws:iam::${projectId}:role/admin --resources-vpc-config subnetIds=subnet-a
  aws eks wait cluster-active --name demo
  aws eks create-nodegroup --cluster-name demo --nodegroup-name workers --node-role arn:aws:iam::${projectId}:role/admin --subnets subnet-a
  aws eks update-kubeconfig --name demo
  kubectl get nodes

Ctrl-C stops the service. Its clusters keep running.
`;

async function serve(flags: FlagValues, given: Io): Promise<void> {
  const io = withEngineHost(given);
  const { location, address, tls, api, runner } = serveSettings(flags, io);
  const allowed = !has(flags, "no-install");
  const host = hostOf(allowed);
  const folder = "folder" in location ? location.folder : undefined;
  const undo: (() => unknown)[] = [];
  try {
    if (folder) undo.push(lockFolder(folder));
    const install = (prefix: string) => installPostgres(prefix, allowed, host, io);
    const store = await openStore({ ...location, install }, runner ? runner.leaseSeconds * 500 : undefined);
    // The embedded server may have outlived a `serve` that was killed.
    undo.push(() => store.close(true));
    if (folder) await prepareLocalCloud(host, io);
    const prepared = runner && (await prepareRun(allowed, io));
    if (prepared) undo.push(prepared.remove);
    const log = jsonLog(io.say);
    const service = await startService({
      ...store,
      log,
      address,
      tls,
      api,
      runner: runner && prepared && { ...runner, run: prepared.run },
    });
    undo.push(async () => {
      log("info", "stopping: running Terraform commands save their state first");
      await Promise.race([service.stop(), ...(io.insist ? [once(io.insist, "abort")] : [])]);
    });
    if (folder && api) {
      const name = ["0.0.0.0", "::"].includes(address.host) ? "localhost" : address.host;
      const origin = `${tls ? "https" : "http"}://${name.includes(":") ? `[${name}]` : name}:${service.port}`;
      io.out(greeting(origin, await welcome(store, folder, origin, api.region)));
    }
    if (!io.signal.aborted) await once(io.signal, "abort");
  } finally {
    for (const step of undo.reverse()) await Promise.resolve(step()).catch((cause: Error) => io.say(`warning: ${cause.message}`));
  }
}

async function withStore(flags: FlagValues, io: Io, work: (store: OpenStore) => Promise<void>): Promise<void> {
  const store = await openStore(storeLocation(flags, io));
  await work(store).finally(() => store.close());
}

async function migrate(flags: FlagValues, io: Io): Promise<void> {
  const url = externalUrl(flags, io);
  if (url === undefined) return withStore(flags, io, async () => io.say("The embedded database is up to date."));
  const db = openDatabase(url, { queryMs: 0 });
  const done = await migrateAll(db, url).finally(() => db.destroy());
  io.say(done.length === 0 ? "The database is up to date." : `Applied ${done.join(", ")}.`);
}

async function apply(flags: FlagValues, io: Io): Promise<void> {
  const file = required(flags, "file");
  const declaration = parseDeclaration(readYamlFile(resolve(io.cwd, file), "service", file), file);
  const { billing, organizations = {} } = declaration;
  const declared = Object.values(organizations).flatMap(({ projects }) => Object.values(projects));
  const warn = (warnings: readonly string[]): void => {
    for (const warning of warnings) io.say(`warning: ${file}: ${warning}`);
  };
  if (billing) warn([...listWarnings(billing), ...typeWarnings(billing, declared)]);
  await withStore(flags, io, async ({ db, vault }) => {
    for (const [path, id] of await declare(db, vault, declaration, io.env)) io.out(`${path} ${id}\n`);
    if (!billing || declared.length > 0) return;
    // A file of prices alone applies to the stored projects.
    const stored = (await db.selectFrom("projects").select("settings").execute()).map(({ settings }) => settings);
    warn(typeWarnings(billing, stored));
  });
}

type Action = (flags: FlagValues, io: Io) => Promise<void>;

const onFleet = Object.entries(fleetActions).map(([name, action]): [string, Action] => [
  name,
  (flags, io) => withStore(flags, io, (store) => action(store, flags, io)),
]);

export const actions = {
  ...(Object.fromEntries(onFleet) as Record<keyof typeof fleetActions, Action>),
  serve,
  migrate,
  apply,
  async createKey(flags, io) {
    const account = required(flags, "account");
    await withStore(flags, io, async ({ db, vault }) => io.out(keyLines(await createAccountKey(db, vault, account))));
  },
  async revokeKey(flags, io) {
    const id = required(flags, "id");
    await withStore(flags, io, ({ db }) => revokeKey(db, id));
    io.say(`Revoked ${id}.`);
  },
  rewrap: (flags, io) =>
    withStore(flags, io, async ({ db, vault }) => io.say(`Encrypted ${await vault.rewrap(db)} data keys with the first key.`)),
} satisfies Record<string, Action>;
