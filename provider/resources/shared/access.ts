// The `access` attribute, shared by all resources that call the Kubernetes API.

import { canonicalCertificates, canonicalPrivateKey } from "../../../constructs/spec/content/pem.js";
import type { Access } from "../../clients/kube/access.js";
import type { Attribute } from "../../terraform/framework/schema.js";
import type { ObjectValue, Value } from "../../terraform/framework/value.js";
import { isObject, text } from "./decode.js";

export const accessAttributes: Readonly<Record<string, Attribute>> = {
  endpoint: { type: "string", required: true, description: "URL at which the machine that runs Terraform reaches the Kubernetes API." },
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
    description:
      "TLS server name to verify, for an endpoint that is not in the API server's certificate, such as a public address that the cloud assigns. Defaults to the endpoint's host.",
  },
};

export const accessAttribute: Attribute = {
  nested: { mode: "single", attributes: accessAttributes },
  required: true,
  sensitive: true,
  description:
    "How to reach the cluster. Client certificates are issued from it for each run and never stored. A change takes effect in place.",
};

/** False while a required value is still unknown, so the API cannot be called yet. */
export const isWholeAccess = (access: Value | undefined): boolean =>
  isObject(access) &&
  Object.entries(accessAttributes).every(([name, { required }]) => required !== true || typeof access[name] === "string");

export function accessFrom(value: ObjectValue): Access {
  const access = value.access as ObjectValue;
  return {
    endpoint: String(access.endpoint),
    ca_bundle: canonicalCertificates(String(access.ca_bundle)),
    client_ca_cert: canonicalCertificates(String(access.client_ca_cert)),
    client_ca_key: canonicalPrivateKey(String(access.client_ca_key)),
    server_name: text(access.server_name),
  };
}
