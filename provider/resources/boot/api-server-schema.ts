// The attribute spec.api_server of honest_boot.

import type { ApiServerSpec } from "../../../constructs/blueprint/api-server.js";
import { auditLevels } from "../../../constructs/blueprint/api-server.js";
import { rotationStates } from "../../clients/pki/rotation.js";
import type { Attribute, Attributes } from "../../terraform/framework/schema.js";

const roll = "A change replaces the machine.";
const value = <const T extends "string" | "number">(type: T, description: string) =>
  ({ type, required: true, change: "roll", description: `${description} ${roll}` }) as const;
const feature = <const A extends Attributes>(description: string, attributes: A) =>
  ({ optional: true, change: "roll", description: `${description} ${roll}`, nested: { mode: "single", attributes } }) as const;

const stage = {
  number: { ...value("number", "Number of the rotation; 0 for a key that was never rotated."), range: { min: 0, max: 1000 } },
  state: { ...value("string", '"create", "promote" or "retire". It is "retire" for number 0.'), choices: rotationStates },
} as const;

export const apiServerAttribute = feature("Control plane only. Authentication, encryption and auditing in the API server.", {
  flags: {
    type: { map: { list: "string" } },
    optional: true,
    change: "roll",
    description: `Flags by name without dashes. A flag is repeated for each of its values, in order. They override \`component_flags\`. ${roll}`,
  },
  oidc: {
    type: "bool",
    optional: true,
    change: "roll",
    description: `Whether the API server accepts the issuers in \`honest_barrier.oidc\`. Default: false. ${roll}`,
  },
  token_webhook: feature("A server that authenticates bearer tokens by TokenReview. Default: none.", {
    url: value("string", "HTTPS URL of the webhook."),
    ca: {
      type: "string",
      optional: true,
      change: "roll",
      description: `PEM CA certificates that verify the webhook. Default: the machine's trust store. ${roll}`,
    },
  }),
  audit: feature("The audit log. Default: none.", {
    level: { ...value("string", '"minimal", "metadata", "request" or "request_response".'), choices: auditLevels },
    // To the API server, 0 means no limit.
    max_size_mib: { ...value("number", "Size in MiB at which the log file is rotated."), range: { min: 1, max: 1024 } },
    keep: { ...value("number", "Number of rotated files to keep."), range: { min: 1, max: 100 } },
  }),
  encryption: feature("Encrypts Secrets with the keys in `late.keyring`. Default: no encryption.", stage),
  service_account: feature("Rotation of the service account key in `late.keyring`. Default: the original key.", stage),
} satisfies Record<keyof ApiServerSpec, Attribute>);
