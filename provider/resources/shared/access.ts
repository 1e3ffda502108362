// The `access` attribute, shared by all resources that call the Kubernetes API.

import { canonicalCertificates, canonicalPrivateKey } from "../../../constructs/spec/content/pem.js";
import { baseUrl, hostName } from "../../../constructs/spec/spellings.js";
import type { Access } from "../../clients/kube/access.js";
import { decodeValue } from "../../terraform/framework/decode.js";
import type { Attribute, Attributes } from "../../terraform/framework/schema.js";
import type { ValueOf } from "../../terraform/framework/typed.js";
import { isObject, known } from "../../terraform/framework/value.js";

export const accessAttributes = {
  endpoint: {
    type: "string",
    required: true,
    spelling: baseUrl,
    description: "URL at which the machine that runs Terraform reaches the Kubernetes API.",
  },
  ca_bundle: {
    type: "string",
    required: true,
    sensitive: true,
    description: "PEM certificates of the CAs that verify the API server's certificate.",
  },
  client_ca_cert: {
    type: "string",
    required: true,
    sensitive: true,
    description: "PEM certificate of the CA that signs ten-minute client certificates.",
  },
  client_ca_key: { type: "string", required: true, sensitive: true, description: "PEM key of that CA." },
  server_name: {
    type: "string",
    optional: true,
    spelling: hostName,
    description:
      "TLS server name to verify, for an endpoint that is not in the API server's certificate, such as a public address that the cloud assigns. Defaults to the endpoint's host.",
  },
} as const satisfies Attributes;

export const accessAttribute = {
  nested: { mode: "single", attributes: accessAttributes },
  required: true,
  sensitive: true,
  description:
    "How to reach the cluster. Client certificates are issued from it for each run and never stored. A change takes effect in place.",
} as const satisfies Attribute;

export type AccessValue = ValueOf<typeof accessAttribute>;

/** False while a required value is still unknown, so the API cannot be called yet. */
export const isWholeAccess = (access: AccessValue): boolean =>
  isObject(access) &&
  [access.endpoint, access.ca_bundle, access.client_ca_cert, access.client_ca_key].every((part) => known(part) !== null);

export function accessFrom(value: { readonly access: AccessValue }): Access {
  const access = decodeValue(accessAttribute, value.access);
  return {
    ...access,
    ca_bundle: canonicalCertificates(access.ca_bundle),
    client_ca_cert: canonicalCertificates(access.client_ca_cert),
    client_ca_key: canonicalPrivateKey(access.client_ca_key),
  };
}
