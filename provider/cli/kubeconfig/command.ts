// honest-paas kubeconfig, and the credential plugin that the file calls.

import { join, resolve } from "node:path";
import { UserError } from "../../base/user-error.js";
import { type ClusterAccess, chooseCluster, clustersIn } from "../../cluster/access/access.js";
import { cacheFolder, fileVersions, pruneCredentials, storeCredential } from "../../cluster/access/credential-cache.js";
import { type ExecEntry, type KeyEntry, type Kubeconfig, renderKubeconfig } from "../../cluster/access/render.js";
import { stackFolder } from "../../terraform/runner/state.js";
import { stateFiles } from "../../terraform/runner/state-path.js";
import { type Command, type FlagValues, first, has, type Io } from "../command.js";
import { packageRoot } from "../package-root.js";
import { pullState } from "../state.js";
import { keyOf } from "./cached.js";
import { commonFlags, defaultGroup, defaultUser } from "./flags.js";
import { parseLifetime } from "./lifetime.js";
import { oidcFlags, oidcUser, wantsOidc } from "./oidc.js";
import { mergeMessages } from "./render.js";
import { credentialTimes } from "./reuse.js";

interface CredentialRequest {
  readonly folder: string;
  readonly access: ClusterAccess;
  readonly user: string;
  readonly groups: readonly string[];
  readonly minutes: number;
}

const folderOf = (flags: FlagValues, io: Io): string => stackFolder(resolve(io.cwd, first(flags, "stack") ?? "."));

async function readRequest(flags: FlagValues, io: Io, ttl: string): Promise<CredentialRequest> {
  const minutes = parseLifetime(first(flags, "ttl") ?? ttl);
  const folder = folderOf(flags, io);
  const access = chooseCluster(clustersIn(await pullState(folder, io.env)), first(flags, "cluster"), folder);
  return { folder, access, user: first(flags, "user") ?? defaultUser, groups: flags.group ?? [defaultGroup], minutes };
}

async function issueCertificate({ access, user, groups, minutes }: CredentialRequest): Promise<KeyEntry> {
  const { issueClient } = await import("../../clients/pki/issue.js");
  return issueClient({ caCert: access.clientCaCert, caKey: access.clientCaKey, commonName: user, organizations: [...groups], minutes });
}

async function toYaml(config: Kubeconfig): Promise<string> {
  const { yamlText } = await import("../../cluster/access/yaml-text.js");
  return yamlText(config);
}

/** The exec credential plugin that kubectl calls, so that the file holds no key. */
const pluginEntry = ({ folder, access, user, groups, minutes }: CredentialRequest): ExecEntry => ({
  command: process.execPath,
  args: [
    join(packageRoot(), "dist/cli/honest-paas.js"),
    "credential",
    ...["--stack", folder, "--cluster", access.cluster, "--user", user],
    ...groups.flatMap((name) => ["--group", name]),
    ...["--ttl", `${minutes}m`],
  ],
  // Node.js parses that file at each start, which can triple its startup time. The plugin opens no TLS connection.
  env: [{ name: "NODE_EXTRA_CA_CERTS", value: "" }],
});

/** The file as `honest-paas kubeconfig` writes it, for other commands. */
export async function kubeconfigText(stack: string, io: Io, cluster?: string): Promise<string> {
  const request = await readRequest({ stack: [stack], ...(cluster === undefined ? {} : { cluster: [cluster] }) }, io, "10m");
  return toYaml(renderKubeconfig(request.access, request.user, pluginEntry(request)));
}

interface Prepared {
  readonly folder: string;
  readonly config: Kubeconfig;
}

async function withCertificate(flags: FlagValues, io: Io): Promise<Prepared> {
  const embed = has(flags, "embed");
  if (embed && io.terminal && !has(flags, "merge"))
    throw new UserError("Refusing to print a private key to a terminal. Redirect the output: honest-paas kubeconfig --embed > FILE.");
  const request = await readRequest(flags, io, embed ? "8h" : "10m");
  const { folder, access, user } = request;
  // a new kubeconfig often follows a recreated cluster or a rotation, which a remote backend does not show to the cache
  pruneCredentials(io.env, folder);
  return { folder, config: renderKubeconfig(access, user, embed ? await issueCertificate(request) : pluginEntry(request)) };
}

async function withOidc(flags: FlagValues, io: Io): Promise<Prepared> {
  const folder = folderOf(flags, io);
  const state = await pullState(folder, io.env);
  const access = chooseCluster(clustersIn(state), first(flags, "cluster"), folder);
  const { user, entry } = oidcUser(state, access.cluster, flags);
  return { folder, config: renderKubeconfig(access, user, entry) };
}

export const kubeconfig: Command = {
  name: "kubeconfig",
  summary: "Writes a kubeconfig for the cluster of a stack to standard output.",
  details: [
    "The file holds no key. kubectl calls honest-paas, which reads the Terraform state and issues a certificate that is valid for ten minutes. Anyone who can read the state can access the cluster.",
    "The certificate and its key are cached in ~/.kube/cache/honest-paas, readable by you only. HONEST_PAAS_CREDENTIAL_CACHE=off in kubectl's environment disables the cache.",
    "With --embed, the file holds a certificate and its key, for hosts without Terraform or the state. The only way to revoke the certificate before it expires is to rotate the client CA.",
    "With --oidc, the file holds no secret and needs no state. kubectl calls honest-paas, which opens the issuer's sign-in page and keeps the tokens in the same cache. HONEST_PAAS_OIDC_CLIENT_SECRET sets the secret of a client that has one.",
    "--merge edits only this cluster's entries and current-context. It refuses, and leaves the file unchanged, if another cluster uses the same names or the file cannot be edited safely.",
    "  honest-paas kubeconfig > kubeconfig\n  honest-paas kubeconfig --merge\n  honest-paas kubeconfig --oidc --oidc-portable > team.kubeconfig\n  honest-paas kubeconfig --user ci --group deployers --embed --ttl 1h > ci.kubeconfig",
  ],
  flags: [
    ...commonFlags,
    { name: "embed", help: "Embed a certificate and its private key in the file." },
    { name: "merge", help: "Write into the first file of KUBECONFIG, else ~/.kube/config, instead of standard output." },
    ...oidcFlags,
  ],
  async run(flags, io) {
    const { folder, config } = await (wantsOidc(flags) ? withOidc : withCertificate)(flags, io);
    if (has(flags, "merge")) {
      const { mergeIntoUserKubeconfig } = await import("../../cluster/access/merge-file.js");
      for (const line of mergeMessages(config["current-context"], mergeIntoUserKubeconfig(config, folder, io))) io.say(line);
      return 0;
    }
    io.out(await toYaml(config));
    return 0;
  },
};

const execCredential = ({ cert, key }: KeyEntry, expires: number): string =>
  `${JSON.stringify({
    apiVersion: "client.authentication.k8s.io/v1",
    kind: "ExecCredential",
    status: { clientCertificateData: cert, clientKeyData: key, expirationTimestamp: new Date(expires).toISOString() },
  })}\n`;

/** Runs only if start.ts found nothing in the cache. */
export const credential: Command = {
  name: "credential",
  summary: "Credential plugin for kubectl: an ExecCredential with a short-lived certificate.",
  hidden: true,
  flags: commonFlags,
  async run(flags, io) {
    if (io.terminal) throw new UserError("Refusing to print a private key to a terminal. This command is meant to be called by kubectl.");
    const key = keyOf(flags, io);
    // first, so that the key of a destroyed cluster is deleted although the rest fails
    pruneCredentials(io.env);
    const folder = folderOf(flags, io);
    if (key === undefined) pruneCredentials(io.env, folder);
    const { local, files } = stateFiles(folder, io.env);
    // before the state is read, so that a change in between invalidates the entry
    const sources = fileVersions(files);
    const request = await readRequest(flags, io, "10m");
    const from = Date.now();
    const { expires, reuseUntil } = credentialTimes(from, request.minutes, local);
    const text = execCredential(await issueCertificate(request), expires);
    const entry = { stack: folder, from, until: reuseUntil, sources, credential: text };
    if (key !== undefined && reuseUntil > from && storeCredential(io.env, key, entry) === "unsafe")
      io.say(
        `warning: credentials are not cached: ${cacheFolder(io.env)} must be a directory of your own with mode 0700, and no link. Remove it, or set HONEST_PAAS_CREDENTIAL_CACHE=off.`,
      );
    io.out(text);
    return 0;
  },
};
