// The operations on addons.
import { supportedVersions } from "../../../../constructs/spec/version.js";
import type { Json } from "../../../base/json.js";
import { InvalidDocument } from "../../../base/yaml/error.js";
import { parseValues } from "../../../clients/helm/values.js";
import { type OfferedAddon, offeredAddons } from "../../clusters/catalogue.js";
import { minorOf, versionOf } from "../../clusters/lifecycle.js";
import { builtInAddons } from "../../core/configuration.js";
import { invalid } from "../../core/errors.js";
import { merged } from "../../core/json.js";
import { currentConfig, type Resource } from "../../core/model.js";
import type { Inputs } from "../gen/eks.js";
import type { Operations } from "../operation.js";
import { arnOf, checkTags, epoch, healthOf, paramsOf, updateView } from "./views.js";

const publisher = "honest-paas";

export function offered(name: string, kubernetes: string): OfferedAddon {
  const all = offeredAddons(kubernetes);
  const found = all.find((one) => one.name === name);
  if (!found) throw invalid("addonName", `got ${JSON.stringify(name.slice(0, 100))}. Allowed: ${all.map((one) => one.name).join(", ")}.`);
  return found;
}

/** EKS writes versions with a "v", and the Terraform AWS provider insists on it. */
export function versionIn({ versions }: Pick<OfferedAddon, "versions">, wanted: string): string {
  const version = wanted.replace(/^v/, "");
  if (versions.includes(version)) return version;
  throw invalid("addonVersion", `got ${JSON.stringify(wanted.slice(0, 100))}. Allowed: ${versions.map((one) => `v${one}`).join(", ")}.`);
}

export function checkValues(name: string, text: string | undefined): string | undefined {
  try {
    if (Object.keys(parseValues(text ?? "", () => true)).length > 0 && builtInAddons.includes(name))
      throw invalid("configurationValues", `${name} is part of the cluster, and has no values.`);
    return text;
  } catch (cause) {
    throw cause instanceof InvalidDocument ? invalid("configurationValues", `must be a JSON or YAML object: ${cause.message}.`) : cause;
  }
}

function addonView(cluster: Resource, addon: Resource, region: string): Json {
  const { spec } = currentConfig(addon);
  // These two follow the cluster's version.
  const version = builtInAddons.includes(addon.name) ? offered(addon.name, versionOf(cluster)).defaultVersion : spec.addon_version;
  return {
    addon: {
      addonName: addon.name,
      clusterName: cluster.name,
      addonArn: arnOf(region, cluster, addon),
      status: addon.status,
      addonVersion: `v${version}`,
      configurationValues: spec.configuration_values,
      namespaceConfig: { namespace: spec.namespace },
      createdAt: epoch(addon.created_at),
      modifiedAt: epoch(addon.modified_at),
      tags: addon.tags,
      publisher,
      owner: publisher,
      health: healthOf(addon, "InternalFailure"),
    },
  };
}

function versionsView({ addonName, kubernetesVersion }: Inputs["DescribeAddonVersions"]): readonly Json[] {
  const offers = supportedVersions
    .filter((patch) => kubernetesVersion === undefined || minorOf(patch) === kubernetesVersion)
    .toReversed()
    .flatMap((patch) => offeredAddons(patch).map((addon) => ({ ...addon, clusterVersion: minorOf(patch) })))
    .filter(({ name }) => (addonName ?? name) === name);
  return [...new Set(offers.map(({ name }) => name))].map((name) => {
    const own = offers.filter((one) => one.name === name);
    const addonVersions = [...new Set(own.flatMap(({ versions }) => versions))].map((version) => ({
      addonVersion: `v${version}`,
      requiresConfiguration: false,
      requiresIamPermissions: false,
      compatibilities: own
        .filter(({ versions }) => versions.includes(version))
        .map(({ clusterVersion, defaultVersion }) => ({
          clusterVersion,
          platformVersions: ["*"],
          defaultVersion: defaultVersion === version,
        })),
    }));
    return { addonName: name, addonVersions, publisher, owner: publisher, defaultNamespace: own[0]?.namespace };
  });
}

const action = "change-clusters";

export const addonOperations: Operations<
  `${"Create" | "Describe" | "Update" | "Delete"}Addon` | "ListAddons" | `DescribeAddon${"Versions" | "Configuration"}`
> = {
  CreateAddon: {
    action,
    fields: "addon",
    async change(input, change, { region }) {
      const cluster = await change.cluster(input.clusterName);
      const addon = offered(input.addonName, versionOf(cluster));
      const { namespace = addon.namespace } = input.namespaceConfig ?? {};
      const builtIn = builtInAddons.includes(addon.name);
      if (builtIn ? namespace !== addon.namespace : !/^[a-z0-9]([a-z0-9-]*[a-z0-9])?$/.test(namespace))
        throw invalid(
          "namespaceConfig.namespace",
          `got ${JSON.stringify(namespace)}. Allowed: ${builtIn ? addon.namespace : "a DNS label"}.`,
        );
      const spec = {
        addon_name: addon.name,
        addon_version: versionIn(addon, input.addonVersion || addon.defaultVersion),
        namespace,
        configuration_values: checkValues(addon.name, input.configurationValues) || undefined,
        resolve_conflicts_on_create: input.resolveConflicts === "OVERWRITE" ? "OVERWRITE" : "NONE",
      };
      const wanted = { kind: "addon", name: addon.name, config: { spec, recorded: {} }, tags: checkTags(input.tags) } as const;
      return addonView(cluster, await change.createPart(cluster, wanted), region);
    },
  },
  DescribeAddon: {
    async read({ clusterName, addonName }, scope, { region }) {
      const cluster = await scope.cluster(clusterName);
      return addonView(cluster, await scope.part(cluster, "addon", addonName), region);
    },
  },
  ListAddons: {
    async read({ clusterName }, scope, { pager }) {
      const cluster = await scope.cluster(clusterName);
      const { items, nextToken } = await pager.names((page) => scope.names(cluster, "addon", page));
      return { addons: items, nextToken };
    },
  },
  UpdateAddon: {
    action,
    fields: "addon",
    async change({ clusterName, addonName, addonVersion, configurationValues, resolveConflicts }, change) {
      const cluster = await change.cluster(clusterName);
      const addon = await change.part(cluster, "addon", addonName);
      const spec = merged(addon.config.spec, {
        addon_version: addonVersion ? versionIn(offered(addonName, versionOf(cluster)), addonVersion) : undefined,
        configuration_values: checkValues(addonName, configurationValues),
        resolve_conflicts_on_update: resolveConflicts ?? "NONE",
      });
      const params = paramsOf({ AddonVersion: addonVersion, ResolveConflicts: resolveConflicts, ConfigurationValues: configurationValues });
      return updateView(await change.revise(addon, { ...addon.config, spec }, { type: "AddonUpdate", params }));
    },
  },
  DeleteAddon: {
    action,
    fields: "addon",
    async change({ clusterName, addonName, preserve = false }, change, { region }) {
      const cluster = await change.cluster(clusterName);
      const addon = await change.part(cluster, "addon", addonName);
      return addonView(cluster, await change.remove(addon, { ...addon.config, spec: { ...addon.config.spec, preserve } }), region);
    },
  },
  DescribeAddonVersions: {
    async read(input, _scope, { pager }) {
      const ours = [input.publishers, input.owners].every((names = []) => names.length === 0 || names.includes(publisher));
      // The catalogue has no types, so none matches.
      const all = ours && !input.types?.length ? versionsView(input) : [];
      const { items, nextToken } = await pager.of(all, ({ addonName }) => String(addonName));
      return { addons: items, nextToken };
    },
  },
  DescribeAddonConfiguration: {
    async read({ addonName, addonVersion }) {
      const version = versionIn(
        { versions: [...new Set(supportedVersions.flatMap((one) => offered(addonName, one).versions))] },
        addonVersion,
      );
      // The addon itself checks its values, when it is applied.
      const schema = { type: "object", additionalProperties: !builtInAddons.includes(addonName) };
      return { addonName, addonVersion: `v${version}`, configurationSchema: JSON.stringify(schema), podIdentityConfiguration: [] };
    },
  },
};
