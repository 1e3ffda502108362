// The attribute spec.api_server of honest_boot.
import type { Attribute } from "../../terraform/framework/schema.js";

const roll = "A change replaces the machine.";
const value = (type: "string" | "number", description: string): Attribute => ({
  type,
  required: true,
  change: "roll",
  description: `${description} ${roll}`,
});
const feature = (description: string, attributes: Readonly<Record<string, Attribute>>): Attribute => ({
  optional: true,
  change: "roll",
  description: `${description} ${roll}`,
  nested: { mode: "single", attributes },
});

const stage = {
  number: value("number", "Number of the rotation; 0 for a key that was never rotated."),
  state: value("string", '"create", "promote" or "retire". It is "retire" for number 0.'),
};

export const apiServerAttribute: Attribute = feature("Control plane only. Authentication, encryption and auditing in the API server.", {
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
    level: value("string", '"minimal", "metadata", "request" or "request_response".'),
    max_size_mib: value("number", "Size in MiB at which the log file is rotated."),
    keep: value("number", "Number of rotated files to keep."),
  }),
  encryption: feature("Encrypts Secrets with the keys in `late.keyring`. Default: no encryption.", stage),
  service_account: feature("Rotation of the service account key in `late.keyring`. Default: the original key.", stage),
});
