// Attributes of honest_addon: the fields of an addon in the spec, its cluster, and what was installed.

import { kubernetesVersion } from "../../../constructs/spec/spellings.js";
import { addonInputs } from "../../composite/attributes.js";
import { decoder, decodeValue } from "../../terraform/framework/decode.js";
import type { Attribute, Attributes, Schema } from "../../terraform/framework/schema.js";
import type { Values } from "../../terraform/framework/typed.js";
import { clusterAttribute } from "../composite/handle.js";
import { accessAttribute } from "../shared/access.js";
import { timeoutMs, timeoutsAttribute } from "../shared/timeouts.js";

const optional = <D extends Attribute>({ required: _, ...attribute }: D, description: string) =>
  ({ ...attribute, optional: true, description }) as const;
const texts = (description: string) => ({ type: { list: "string" }, computed: true, description }) as const;

const attributes = {
  addon_name: {
    type: "string",
    required: true,
    change: "replace",
    description:
      "Name of the addon in its cluster, and of the release for a chart. Without `chart`, `manifest` and `source` it also selects the catalogue entry. A change deletes the addon and installs a new one.",
  },
  cluster: optional(
    clusterAttribute,
    "The cluster: honest_cluster.NAME.handle. Without it, set `access`, `cluster_name` and `kubernetes_version`.",
  ),
  ...addonInputs,
  addon_version: { ...addonInputs.addon_version, computed: true },
  access: optional(accessAttribute, "How to reach a cluster that is not a honest_cluster. A change takes effect in place."),
  cluster_name: {
    type: "string",
    optional: true,
    computed: true,
    description: "Name of the cluster. Required with `access`. A change deletes the addon and installs it in the other cluster.",
  },
  kubernetes_version: {
    type: "string",
    optional: true,
    computed: true,
    spelling: kubernetesVersion,
    description:
      "Kubernetes version of the cluster. Required with `access`. A new minor version renders a chart again and selects the catalogue's default version for it.",
  },
  mirror: {
    optional: true,
    description: "A mirror that serves Helm and the catalogue's charts. Default: the mirror of `cluster`. A change installs nothing.",
    nested: {
      mode: "single",
      attributes: {
        binaries: { type: "string", required: true, description: "Base URL of the mirror." },
        ca: {
          type: "string",
          optional: true,
          description: "PEM certificates that verify the mirror. Default: the system's CAs.",
        },
      },
    },
  },
  id: { type: "string", computed: true, description: "CLUSTER:NAME." },
  status: {
    type: "string",
    computed: true,
    description:
      '"ACTIVE"; "DEGRADED" while it has health issues; "CREATING" or "UPDATING" after an interrupted apply; "CREATE_FAILED" or "UPDATE_FAILED" after a failed one; "IMPORTED" between an import and the first apply.',
  },
  health_issues: texts("The workloads that did not serve at the last refresh or apply, each with the reason."),
  objects: texts('The objects of the addon, such as "Deployment kube-system/metrics-server".'),
  images: texts("The container images in its objects and hooks."),
  drifted: texts("Objects that were changed or deleted outside Terraform, with the fields. The next apply restores them."),
  chart_digest: { type: "string", computed: true, description: "SHA-256 of the chart. Null without a chart." },
  input_digest: {
    type: "string",
    computed: true,
    sensitive: true,
    description: "Digest of the inputs of the installed objects. The addon is rendered again only when it changes.",
  },
} as const satisfies Attributes;

export type Addon = Values<typeof attributes>;
export const decodeAddon = decoder(attributes);

export const addonSchema: Schema<typeof attributes> = {
  version: 0,
  description:
    "Software in a cluster, from the catalogue, a Helm chart or a manifest. Its objects are applied with server-side apply, pruned when they leave it, and checked for drift in every plan. No change of an addon replaces a machine. Import it with the ID CLUSTER:NAME.",
  attributes,
};

/** The attribute comes from the spec, which does not know these defaults. */
const timeouts = timeoutsAttribute({ create: "20m", update: "20m", delete: "40m" });

export const addonTimeoutMs = (addon: Addon, verb: "create" | "update" | "delete"): number =>
  timeoutMs({ timeouts: decodeValue(timeouts, addon.timeouts) }, verb);

export const isBeingCreated = ({ status }: Addon): boolean => status === "CREATING" || status === "CREATE_FAILED";
