// honest_addon_versions: what the addon catalogue offers for a Kubernetes version.
import { catalogueNames, findRelease, listedVersions } from "../../../constructs/spec/addon-catalogue.js";
import { choice, kubernetesVersion } from "../../../constructs/spec/spellings.js";
import { isSupported, supportedVersionsText } from "../../../constructs/spec/version.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { DataSource } from "../../terraform/framework/resource.js";
import type { ObjectValue } from "../../terraform/framework/value.js";
import { text } from "../shared/decode.js";

const nameOf = choice(catalogueNames);

function problems(config: ObjectValue): readonly Diagnostic[] {
  const name = text(config.addon_name);
  const version = text(config.kubernetes_version);
  const wrong = (attribute: string, got: string, allowed: string): Diagnostic =>
    error("invalid-value", `Invalid value for ${attribute}`, `${attribute} is ${JSON.stringify(got)}. Allowed: ${allowed}.`, [attribute]);
  return [
    ...(name === null || catalogueNames.includes(nameOf(name)) ? [] : [wrong("addon_name", name, catalogueNames.join(", "))]),
    ...(version === null || isSupported(kubernetesVersion(version)) ? [] : [wrong("kubernetes_version", version, supportedVersionsText)]),
  ];
}

export const honestAddonVersions: DataSource = {
  name: "honest_addon_versions",
  schema: {
    version: 0,
    description:
      "The versions of an entry in the addon catalogue, like aws_eks_addon_version. The catalogue is part of the provider, so the result can change when the provider is upgraded. It makes no request.",
    attributes: {
      addon_name: { type: "string", required: true, description: `Name in the catalogue: ${catalogueNames.join(", ")}.` },
      kubernetes_version: { type: "string", required: true, description: 'Kubernetes version of the cluster, such as "1.36" or "1.36.3".' },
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
    },
  },
  validate: async ({ config }) => problems(config),
  async read({ config }) {
    const name = nameOf(String(config.addon_name));
    const versions = listedVersions(name);
    const found = findRelease(
      name,
      config.most_recent === true ? versions[0] : undefined,
      kubernetesVersion(String(config.kubernetes_version)),
    );
    const diagnostics = problems(config);
    if (!found.ok || diagnostics.length > 0) return { state: null, diagnostics };
    const { version, namespace, images } = found.release;
    return { state: { ...config, version, versions, namespace, images: Object.values(images).sort() } };
  },
};
