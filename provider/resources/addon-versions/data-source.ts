// honest_addon_versions: what the addon catalogue offers for a Kubernetes version.
import { catalogueNames, findRelease, listedVersions } from "../../../constructs/spec/addon-catalogue.js";
import { kubernetesVersion } from "../../../constructs/spec/spellings.js";
import { isSupported, supportedVersionsText } from "../../../constructs/spec/version.js";
import { decoder } from "../../terraform/framework/decode.js";
import { defineDataSource } from "../../terraform/framework/define.js";
import type { DataSource } from "../../terraform/framework/resource.js";
import type { Attributes } from "../../terraform/framework/schema.js";
import { invalidValue } from "../shared/messages.js";
import { sourceWithSpellings } from "../shared/spellings.js";

const attributes = {
  addon_name: {
    type: "string",
    required: true,
    choices: catalogueNames,
    description: `Name in the catalogue: ${catalogueNames.join(", ")}.`,
  },
  kubernetes_version: {
    type: "string",
    required: true,
    spelling: kubernetesVersion,
    format: { allowed: supportedVersionsText, accepts: isSupported },
    description: 'Kubernetes version of the cluster, such as "1.36" or "1.36.3".',
  },
  most_recent: {
    type: "bool",
    optional: true,
    description: "Whether `version` is the newest one instead of the default. Default false.",
  },
  version: { type: "string", computed: true, description: "The default version for that Kubernetes version, or the newest." },
  versions: {
    type: { list: "string" },
    computed: true,
    description: "All listed versions, newest first. Other patches of them are accepted too.",
  },
  namespace: { type: "string", computed: true, description: "The namespace in which the addon is installed by default." },
  images: {
    type: { list: "string" },
    computed: true,
    description: "The container images that `version` runs with the default values.",
  },
} as const satisfies Attributes;

const decode = decoder(attributes);

export const honestAddonVersions: DataSource = sourceWithSpellings(
  defineDataSource({
    name: "honest_addon_versions",
    schema: {
      version: 0,
      description:
        "The versions of an entry in the addon catalogue, like aws_eks_addon_version. The catalogue is part of the provider, so the result can change when the provider is upgraded. It makes no request.",
      attributes,
    },
    async read({ config }) {
      const { addon_name: name, kubernetes_version: kubernetes, most_recent } = decode(config);
      const versions = listedVersions(name);
      const found = findRelease(name, most_recent ? versions[0] : undefined, kubernetes);
      if (!found.ok) return { state: null, diagnostics: [invalidValue(["kubernetes_version"], `is not supported: ${found.message}`)] };
      const { version, namespace, images } = found.release;
      return { state: { ...config, version, versions, namespace, images: Object.values(images).sort() } };
    },
  }),
);
