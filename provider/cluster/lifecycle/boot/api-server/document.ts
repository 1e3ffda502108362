// The API server's part of a boot document: its flags, the files that they name and the directories to mount. The boot stage only
// writes them (cloud-init/honest/api_server.py), so a new file or flag needs no Python.
import { type ApiServerSpec, withoutNulls } from "../../../../../constructs/blueprint/api-server.js";
import { etcdNumber, hasAny, type MachineSpec } from "../../../../../constructs/blueprint/machine-spec.js";
import { type Keyring, publicKeyOf, serviceAccountKeys } from "../../../../clients/pki/keyring.js";
import { auditPolicy } from "./audit-policy.js";
import { carriedKeys, encryptionConfiguration, mostCarriedKeys } from "./encryption.js";

/** Mounted as a directory, so that the API server sees a file that is replaced by a rename. Not below pki, which each boot empties. */
const apiServerFolder = "/etc/kubernetes/api-server";
/** On the root disk, so that the log can never fill etcd's. */
const auditFolder = "/var/log/kubernetes/audit";

export interface ApiServerDocument {
  /** What the machine runs, for the agent's report. */
  readonly settings: Pick<ApiServerSpec, "oidc" | "audit" | "encryption" | "service_account">;
  readonly flags: Readonly<Record<string, readonly string[]>>;
  /** By name in `apiServerFolder`. */
  readonly files: Readonly<Record<string, string>>;
  /** Host directories, and whether the API server may write to each. */
  readonly mounts: Readonly<Record<string, boolean>>;
  readonly encryption_keys?: Readonly<Record<string, string>>;
}

type Part = Partial<Pick<ApiServerDocument, "flags" | "files" | "mounts">>;

const file = (flag: string, name: string, content: object | string, flags: Readonly<Record<string, string | number>> = {}): Part => ({
  flags: {
    [flag]: [`${apiServerFolder}/${name}`],
    ...Object.fromEntries(Object.entries(flags).map(([one, value]) => [one, [`${value}`]])),
  },
  files: { [name]: typeof content === "string" ? content : JSON.stringify(content) },
});

function tokenWebhook({ url, ca }: NonNullable<ApiServerSpec["token_webhook"]>): Part {
  const trust = ca ? { "certificate-authority": `${apiServerFolder}/token-webhook-ca.crt` } : {};
  const kubeconfig = {
    apiVersion: "v1",
    kind: "Config",
    "current-context": "webhook",
    clusters: [{ name: "webhook", cluster: { server: url, ...trust } }],
    users: [{ name: "webhook", user: {} }],
    contexts: [{ name: "webhook", context: { cluster: "webhook", user: "webhook" } }],
  };
  const part = file("authentication-token-webhook-config-file", "token-webhook.json", kubeconfig, {
    "authentication-token-webhook-version": "v1",
    "authentication-token-webhook-cache-ttl": "30s",
  });
  return { ...part, files: { ...part.files, ...(ca ? { "token-webhook-ca.crt": ca } : {}) } };
}

const auditLog = ({ level, max_size_mib, keep }: NonNullable<ApiServerSpec["audit"]>): Part => ({
  ...file("audit-policy-file", "audit-policy.json", auditPolicy(level), {
    "audit-log-path": `${auditFolder}/audit.log`,
    "audit-log-maxsize": max_size_mib,
    "audit-log-maxbackup": keep,
  }),
  mounts: { [auditFolder]: true },
});

/** No issuers: the agent adds them. There is no `anonymous` section, so load balancers can still ask /readyz. */
const noIssuers = { apiVersion: "apiserver.config.k8s.io/v1", kind: "AuthenticationConfiguration", jwt: [] };

/** An upper estimate of what the files and keys add to compressed user-data. */
export const apiServerBytes = ({ api_server: wanted }: MachineSpec): number =>
  hasAny(withoutNulls(wanted)) ? 1200 + 60 * Math.min(mostCarriedKeys, wanted?.encryption?.number ?? 0) : 0;

/** undefined if the spec turns nothing on. `originalKey`: the service account key of the PKI bundle. */
export function apiServerDocument(
  spec: Pick<MachineSpec, "api_server" | "restore">,
  keyring: Keyring,
  originalKey: string,
): ApiServerDocument | undefined {
  const wanted = withoutNulls(spec.api_server);
  if (!hasAny(wanted)) return undefined;
  const { flags, token_webhook, ...settings } = wanted;
  const { oidc, audit, encryption, service_account } = settings;
  const verifying = service_account && serviceAccountKeys(service_account, keyring, originalKey).map(publicKeyOf).join("");
  const parts: readonly Part[] = [
    oidc ? file("authentication-config", "authentication.json", noIssuers) : {},
    token_webhook ? tokenWebhook(token_webhook) : {},
    audit ? auditLog(audit) : {},
    encryption ? file("encryption-provider-config", "encryption.json", encryptionConfiguration(encryption, keyring, etcdNumber(spec))) : {},
    verifying ? file("service-account-key-file", "service-account.pub", verifying) : {},
    { flags: flags ?? {}, mounts: { [apiServerFolder]: false } },
  ];
  const all = <K extends keyof Part>(name: K): ApiServerDocument[K] => Object.assign({}, ...parts.map((part) => part[name]));
  return {
    settings,
    flags: all("flags"),
    files: all("files"),
    mounts: all("mounts"),
    ...(encryption ? { encryption_keys: carriedKeys(encryption, keyring) } : {}),
  };
}
