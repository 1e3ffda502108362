// honest-paas serve and its subcommands. Only their flags are here: the service is a bundle of its own, which is loaded when one runs.
import { UserError } from "../../base/user-error.js";
import type { Command, Flag } from "../command.js";
import { fleetCommands } from "./fleet-commands.js";

type Actions = typeof import("./actions.js");

const lazily =
  (name: keyof Actions["actions"]): Command["run"] =>
  async (flags, io) => {
    const { actions, expectedMessage }: Actions = await import("./actions.js");
    // The other bundle has error classes of its own.
    await actions[name](flags, io).catch((cause: unknown) => {
      const message = expectedMessage(cause);
      throw message === undefined ? cause : new UserError(message);
    });
    return 0;
  };

const databaseUrl: Flag = {
  name: "database-url",
  value: "URL",
  help: "An external PostgreSQL, as postgresql://USER@HOST/DATABASE. Default: HONEST_PAAS_DATABASE_URL, or else the embedded one.",
};
const dataDir: Flag = {
  name: "data-dir",
  value: "FOLDER",
  help: "Holds the embedded database, its key file and the AWS profile. Default: ~/.local/share/honest-paas, or /var/lib/honest-paas for root.",
};
const storeFlags: readonly Flag[] = [
  dataDir,
  databaseUrl,
  { name: "key-file", value: "FILE", help: "The keys that encrypt an external database. Default: HONEST_PAAS_KEY_FILE." },
];

export const serveCommands: readonly Command[] = [
  {
    name: "serve",
    summary: "Offer clusters as a service, through an EKS-compatible API.",
    details: [
      "Without flags it starts an embedded PostgreSQL, creates a project on the local cloud, and prints an AWS profile and a sign-in link. Clusters keep running when it stops. For production, see docs/service/deployment.md.",
    ],
    flags: [
      { name: "listen", value: "HOST:PORT", help: "Address of the API, /readyz and /metrics. Default 127.0.0.1:8420." },
      ...storeFlags,
      { name: "role", value: "ROLE", help: "api, runner or all. Default all." },
      { name: "shard", value: "NAME", help: "The shard whose clusters the runner reconciles. Default: default." },
      { name: "concurrency", value: "N", help: "How many clusters the runner reconciles at once. Default 4." },
      { name: "lease", value: "DURATION", help: "How long after a runner's failure another one takes over. Default 60s." },
      { name: "health-interval", value: "DURATION", help: "How often the runner asks each cluster's API for its health. Default 60s." },
      { name: "drift-interval", value: "DURATION", help: "How often the runner plans each cluster to find drift. Default 6h." },
      { name: "region", value: "NAME", help: "The region that clients sign for. Default us-east-1." },
      { name: "tls-cert", value: "FILE", help: "PEM certificate chain of the API." },
      { name: "tls-key", value: "FILE", help: "PEM key of that certificate." },
      { name: "behind-proxy", help: "Allow plain HTTP on an address other than loopback, because a proxy terminates TLS." },
      {
        name: "authenticator-url",
        value: "URL",
        help: "https://HOST:PORT at which control plane nodes in a cloud reach the token webhook.",
      },
      {
        name: "authenticator-listen",
        value: "HOST:PORT",
        help: "Address of the token webhook. Default: that of --listen, one port higher.",
      },
      { name: "no-install", help: "Do not install or start missing programs." },
    ],
    run: lazily("serve"),
  },
  {
    name: "serve migrate",
    summary: "Create or upgrade the tables of the service's database.",
    flags: [dataDir, databaseUrl],
    run: lazily("migrate"),
  },
  {
    name: "serve apply",
    summary: "Create or update the service's shards, organizations, projects and service accounts from a file.",
    details: ["It deletes nothing but role bindings. Existing clusters keep their settings until serve rollout start --settings."],
    flags: [{ name: "file", value: "FILE", help: "The declaration, in YAML or JSON. Required." }, ...storeFlags],
    run: lazily("apply"),
  },
  {
    name: "serve key create",
    summary: "Create an access key for a service account, and print it once.",
    flags: [{ name: "account", value: "ORG/PROJECT/NAME", help: "The service account. Required." }, ...storeFlags],
    run: lazily("createKey"),
  },
  {
    name: "serve key revoke",
    summary: "Revoke an access key.",
    flags: [{ name: "id", value: "ID", help: "The access key ID. Required." }, ...storeFlags],
    run: lazily("revokeKey"),
  },
  {
    name: "serve rewrap",
    summary: "Encrypt the database's data keys with the first key of the key file, so that the others can be removed.",
    flags: storeFlags,
    run: lazily("rewrap"),
  },
  ...fleetCommands.map(({ action, flags, ...command }) => ({ ...command, flags: [...flags, ...storeFlags], run: lazily(action) })),
];
