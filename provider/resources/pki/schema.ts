// Attributes of honest_pki.

import { toSeconds } from "../../../constructs/spec/duration.js";
import { longestBootstrapMinutes, minLifetimeSeconds } from "../../../constructs/spec/rules/certificates.js";
import { baseUrl, duration, hostName } from "../../../constructs/spec/spellings.js";
import type { Access } from "../../clients/kube/access.js";
import { rotationStates } from "../../clients/pki/rotation.js";
import { decoder, pick } from "../../terraform/framework/decode.js";
import type { Attributes, Schema } from "../../terraform/framework/schema.js";
import type { Values } from "../../terraform/framework/typed.js";
import { accessFrom, isWholeAccess } from "../shared/access.js";

const retireAfter = "24h";

const computed = (description: string, sensitive = false) => ({ type: "string", computed: true, sensitive, description }) as const;

const isHttpsUrl = (text: string): boolean => URL.canParse(text) && new URL(text).protocol === "https:";

const stage = (first: number, number: string, state: string) =>
  ({
    number: { type: "number", required: true, range: { min: first, max: 1000 }, description: number },
    state: { type: "string", required: true, choices: rotationStates, description: state },
  }) as const;

const attributes = {
  cluster: {
    type: "string",
    required: true,
    change: "replace",
    description: "Name of the cluster, used in the subject of each CA. A change is refused once the cluster has bootstrapped.",
  },
  endpoint: {
    type: "string",
    optional: true,
    spelling: baseUrl,
    format: { allowed: 'an HTTPS URL, such as "https://203.0.113.10:6443"', accepts: isHttpsUrl },
    invalid: { code: "invalid-endpoint", summary: "Invalid API endpoint" },
    description:
      "URL of the API endpoint, as reached from the host that runs Terraform. Used to detect that the cluster has bootstrapped, after which new machines cannot bootstrap it again, and to read the progress of a CA rotation.",
  },
  server_name: {
    type: "string",
    optional: true,
    spelling: hostName,
    description:
      "Name to verify the API server's certificate against, if the certificate does not include the endpoint's host. Default: that host.",
  },
  ca_hours: {
    type: "number",
    default: 87_600,
    change: "replace",
    // 100 years is well within X.509's date range, and longer than any cluster runs.
    range: { min: 24, max: 876_000, fractions: true, why: "100 years" },
    description: "Validity period of the CAs in hours. A change is refused once the cluster has bootstrapped.",
  },
  leaf_lifetime: {
    type: "string",
    default: "8760h",
    spelling: duration,
    format: { allowed: 'a duration of at least "3m", such as "8760h"', accepts: (text) => (toSeconds(text) ?? 0) >= minLifetimeSeconds },
    invalid: { code: "invalid-certificate-lifetime", summary: "Invalid certificate lifetime" },
    description:
      'Validity period of the certificates that a control plane node issues for itself at first boot, such as "90m". Default: "8760h" (one year). New boot documents get a change; running machines get it from `honest_barrier.certificate_lifetime`.',
  },
  ticket_minutes: {
    type: "number",
    default: 180,
    range: {
      min: 5,
      max: longestBootstrapMinutes,
      fractions: true,
      why: "a week: until the deadline, old user-data could bootstrap a second cluster",
    },
    description:
      "Minutes from the creation of this resource to the bootstrap deadline. A later change is in place and does not move the deadline.",
  },
  rotation: {
    optional: true,
    description:
      "CA rotation, in three states that must be applied in order. Keep it in the configuration after the rotation. Updated in place.",
    nested: {
      mode: "single",
      attributes: stage(
        1,
        "1 for the cluster's first rotation. Increase it by one for each further rotation.",
        '"create" generates new CAs and trusts them alongside the old ones. "promote" signs with the new CAs. "retire" removes the old ones.',
      ),
    },
  },

  import_folder: {
    type: "string",
    optional: true,
    description:
      "Path of a copy of a kubeadm cluster's /etc/kubernetes/pki, whose CAs and service account key (RSA or EC P-256) are used instead of new ones. It is read only when the resource is created, and can be removed afterwards. Default: none.",
  },
  imported: { type: "bool", computed: true, description: "True if the original keys came from `import_folder`, otherwise null." },
  uid: computed("Unique ID of the cluster."),
  ca_cert: computed("Cluster CA, PEM."),
  ca_bundle: computed("PEM CA bundle for verifying the API server's certificate. During a rotation it has both the old and the new CA."),
  client_ca_cert: computed(
    "CA for the client certificates of users and the provider, PEM. During a rotation it is followed by its cross-certificate, signed by the previous CA.",
  ),
  client_ca_key: computed("Private key of the client CA, PEM.", true),
  etcd_ca_cert: computed("etcd CA, PEM."),
  front_proxy_ca_cert: computed("Front-proxy CA, PEM."),
  sa_pub: computed("Public key for service account tokens, PEM. During a rotation it has both keys, the signing one first."),
  token_seed: computed("Secret from which bootstrap tokens are derived, in hex.", true),
  bundle: computed("All certificates and private keys as JSON, for `honest_boot`.", true),
  generation: {
    type: "number",
    computed: true,
    fallback: 0,
    description: "Number of the rotation whose CAs the boot documents contain; 0 for the original CAs.",
  },
  next: computed("The new CAs and their keys as JSON, from the create state of a rotation until retire.", true),
  rotation_set: computed(
    "The CAs that nodes must trust and sign with, as JSON, for `honest_barrier`. Null before the first rotation.",
    true,
  ),
  ticket_not_after: computed("The bootstrap deadline, RFC 3339."),
  expires_at: computed("When the first of the CAs expires, RFC 3339."),
  born: {
    type: "bool",
    computed: true,
    description: "Whether the cluster has bootstrapped: its API server has been reached at least once. Never changes back to false.",
  },

  encryption: {
    optional: true,
    description:
      'Creates the key that encrypts Secrets, and rotates it. A new cluster begins with `{ number = 0, state = "retire" }`, an existing one with `{ number = 1, state = "create" }`. It cannot be removed. Default: no key. Updated in place.',
    nested: {
      mode: "single",
      attributes: stage(
        0,
        "Number of the rotation, increased by one for each; 0 for the key of a new cluster.",
        '"create" generates the key. "promote" changes nothing here. "retire" rewrites every Secret through `endpoint`.',
      ),
    },
  },
  service_account_rotation: {
    optional: true,
    description: "Rotation of the service account key. Keep it afterwards. Default: the original key. Updated in place.",
    nested: {
      mode: "single",
      attributes: {
        ...stage(
          1,
          "1 for the first rotation. Increase it by one for each further rotation.",
          '"create" generates the key. "promote" puts it first in `sa_pub`. "retire" checks the cluster for old tokens and removes the old key.',
        ),
        retire_after: {
          type: "string",
          optional: true,
          fallback: retireAfter,
          spelling: duration,
          format: { allowed: 'a duration, such as "24h" or "0s"', accepts: (text) => toSeconds(text) !== undefined },
          description: `How long after the last promoted control plane node has booted "retire" is refused. Default: "${retireAfter}".`,
        },
      },
    },
  },
  keyring: {
    type: "string",
    computed: true,
    sensitive: true,
    description:
      "The encryption keys, retired ones included, and rotated service account keys as JSON, for `honest_boot`. Null if there are none.",
  },

  issuer_url: {
    type: "string",
    optional: true,
    description: "Issuer of service account tokens for workload identity. Default: none, and no documents are computed. Updated in place.",
  },
  openid_configuration: {
    type: "string",
    computed: true,
    description: "The OIDC discovery document to serve at `ISSUER_URL/.well-known/openid-configuration`, as JSON.",
  },
  jwks: {
    type: "string",
    computed: true,
    description: "The public keys to serve at `ISSUER_URL/openid/v1/jwks`, as JSON. During a rotation it has the old and the new key.",
  },
} as const satisfies Attributes;

export type PkiValues = Values<typeof attributes>;
export const decodePki = decoder(attributes);

export const pkiSchema: Schema<typeof attributes> = {
  version: 0,
  description:
    "A cluster's certificate authorities (CAs) and service account keys. They are created (EC P-256) or imported once, and stored in the Terraform state. Destroying the resource discards them. Once the cluster has bootstrapped, a plan that replaces the resource is refused.",
  attributes,
};

/** null without an endpoint. */
export function clusterAccess(pki: PkiValues): Access | null {
  const access = pick(pki, ["endpoint", "ca_bundle", "client_ca_cert", "client_ca_key", "server_name"]);
  return isWholeAccess(access) ? accessFrom({ access }) : null;
}
