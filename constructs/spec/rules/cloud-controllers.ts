// Validates the credentials, endpoints and images of cloud_integration. No problem repeats a credential.
import { isControllerCloud } from "../cloud-images.js";
import { type CloudName, cloudOf } from "../defaults.js";
import type { ClusterSpec } from "../gen/spec.js";
import type { Problem } from "../problem.js";
import { hasReference } from "../reference.js";
import { caProblems } from "./server-address.js";

interface Fields {
  readonly required: readonly string[];
  readonly optional?: readonly string[];
  readonly fix: string;
}

/** The fields of `credentials` and `endpoints` that each cloud's controllers use. */
const fieldsByCloud: Readonly<Partial<Record<CloudName, Fields>>> = {
  aws: {
    required: [],
    optional: ["endpoints.ec2", "endpoints.elb", "endpoints.ca"],
    fix: "the controllers use the IAM role of the control plane nodes",
  },
  k2: {
    required: ["credentials.access_key_id", "credentials.secret_access_key"],
    optional: ["endpoints.ec2", "endpoints.elb", "endpoints.ca"],
    fix: "the controllers need the keys of a service user; Terraform's own credentials are never copied (docs/clouds/k2.md)",
  },
  openstack: {
    required: ["credentials.application_credential_id", "credentials.application_credential_secret", "endpoints.identity"],
    optional: ["endpoints.ca"],
    fix: "the controllers need an application credential and Keystone's URL; Terraform's own are never copied (docs/clouds/openstack.md)",
  },
  hcloud: {
    required: ["credentials.token"],
    fix: "the controllers need a read-write API token; Terraform's own is never copied (docs/clouds/hetzner.md)",
  },
};

const awsKeys = ["credentials.access_key_id", "credentials.secret_access_key"];

/** The controllers of a hosted cluster run on workers, where a role would be open to every pod in the host's network. */
function fieldsOf(cloud: CloudName, { mode, hosted }: ClusterSpec["control_plane"]): Fields {
  const fields = fieldsByCloud[cloud] ?? { required: [], fix: "its controllers need no settings" };
  if (cloud !== "aws" || hosted === null) return fields;
  const fix = "the controllers of a hosted cluster need the keys of an IAM user (docs/guides/hosted.md)";
  return { required: mode === "hosted" ? awsKeys : [], optional: [...awsKeys, ...(fields.optional ?? [])], fix };
}

const pathOf = (field: string): Problem["path"] => ["cloud_integration", ...field.split(".")];

const entriesOf = (name: string, fields: object | null): readonly (readonly [field: string, value: string])[] =>
  Object.entries(fields ?? {}).flatMap(([key, value]) => (typeof value === "string" && value !== "" ? [[`${name}.${key}`, value]] : []));

const serviceUrl = /^https?:\/\/(\[[0-9a-fA-F:.]+\]|[\w.-]+)(:\d{1,5})?(\/[\w.~/-]*)?$/;
/** As containerd reads a reference: an optional registry, a lower-case repository, and a tag, a digest or both. */
const imageReference = /^([A-Za-z0-9.-]+(:\d{1,5})?\/)?[a-z0-9][a-z0-9._/-]*(?=[:@])(:\w[\w.-]{0,127})?(@sha256:[0-9a-f]{64})?$/;

function formatProblems(field: string, value: string): readonly Problem[] {
  const path = pathOf(field);
  if (hasReference(value)) return [];
  if (field === "endpoints.ca") return caProblems(value, path);
  if (field.startsWith("endpoints.") && !(serviceUrl.test(value) && URL.canParse(value))) {
    const allowed = "http(s)://host[:port][/path], without credentials, query or fragment";
    // A password or a query may be a secret.
    return [{ code: "integration.endpoint", path, message: "is not a valid URL", ...(/[@?]/.test(value) ? {} : { got: value }), allowed }];
  }
  if (field.startsWith("images.") && !imageReference.test(value)) {
    const allowed = 'a reference with a tag or a digest, such as "registry.example.com/csi-driver:v1.2.3"';
    return [{ code: "integration.image", path, message: "is not a pinned image reference", got: value, allowed }];
  }
  if (field.startsWith("credentials.") && /\p{Cc}/u.test(value))
    return [{ code: "integration.credentials", path, message: "has a line break or another control character", fix: "remove it" }];
  return [];
}

export function cloudControllerRules({ cloud_integration: wanted, iaas, control_plane }: ClusterSpec): readonly Problem[] {
  const cloud = cloudOf(iaas);
  // A preview stands for any cloud.
  if (wanted === null || cloud === "preview") return [];
  const { required, optional = [], fix } = fieldsOf(cloud, control_plane);
  const given = (["credentials", "endpoints", "images"] as const).flatMap((name) => entriesOf(name, wanted[name]));
  const isUsed = (field: string): boolean =>
    field.startsWith("images.") ? isControllerCloud(cloud) : required.includes(field) || optional.includes(field);
  return [
    ...required
      .filter((field) => !given.some(([name]) => name === field))
      .map((field) => ({ code: "field.missing", path: pathOf(field), message: `is required on ${cloud}`, fix: `set it: ${fix}` })),
    ...given.flatMap(([field, value]) =>
      isUsed(field)
        ? formatProblems(field, value)
        : [{ code: "integration.unused", path: pathOf(field), message: `is not used on ${cloud}`, fix: `remove it: ${fix}` }],
    ),
  ];
}
