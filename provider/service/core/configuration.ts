// Renders a cluster and its parts as the Terraform configuration that the service runs.

import { Expression, hclBlock } from "../../../constructs/iaas/hcl.js";
import { mappings } from "../../../constructs/iaas/registry.js";
import { findRelease } from "../../../constructs/spec/addon-catalogue.js";
import type { Json } from "../../base/json.js";
import { accessEntryOf, roleBindings } from "./access.js";
import { merged } from "./json.js";
import { withEffectiveWindow } from "./maintenance.js";
import { objectAt, type Resource } from "./model.js";
import { handleVariable, managementClusterOf, withHandle } from "./offerings.js";
import { isLocal } from "./project.js";

export const clusterAddress = "honest_cluster.this";

/** Addons that every cluster has. They are records only, and no Terraform resource. */
export const builtInAddons: readonly string[] = ["coredns", "kube-proxy"];

/** The Terraform resource that applies it; null if there is none. */
export function addressOf({ kind, name, slug }: Pick<Resource, "kind" | "name" | "slug">): string | null {
  if (kind === "node-group") return `honest_node_group.${slug}`;
  if (kind === "addon") return builtInAddons.includes(name) ? null : `honest_addon.${slug}`;
  return kind === "access-entry" ? null : clusterAddress;
}

const ofKind = (parts: readonly Resource[], kind: Resource["kind"]): readonly Resource[] =>
  parts.filter((part) => part.kind === kind).sort((a, b) => (a.slug < b.slug ? -1 : 1));

/** Local machines cannot pull images, so they get those of the addons from the Docker host. */
function withAddonImages(spec: Json, parts: readonly Resource[]): Json {
  const images = ofKind(parts, "addon").flatMap(({ name, config }) => {
    const found = findRelease(name, config.spec.addon_version as string | undefined, String(spec.version));
    return found.ok ? Object.values(found.release.images) : [];
  });
  if (!isLocal(spec) || images.length === 0) return spec;
  const listed = (objectAt(objectAt(spec, "iaas"), "local").images as readonly string[] | undefined) ?? [];
  return merged(spec, { iaas: { local: { images: [...new Set([...listed, ...images])] } } });
}

/** The arguments of honest_cluster, which include its identity providers and the bindings of its access entries. */
export function clusterArguments(cluster: Resource, parts: readonly Resource[]): Json {
  const access = objectAt(cluster.config.spec, "access_config");
  const fromOperator = (key: string): readonly unknown[] => (access[key] as readonly unknown[] | undefined) ?? [];
  const oidc = [...fromOperator("oidc"), ...ofKind(parts, "identity-provider").map(({ config }) => config.spec)];
  const bindings = [...fromOperator("role_bindings"), ...roleBindings(ofKind(parts, "access-entry").map(accessEntryOf))];
  return {
    name: cluster.slug,
    ...withAddonImages(withEffectiveWindow(cluster), parts),
    access_config: { ...access, role_bindings: bindings, ...(oidc.length > 0 ? { oidc } : {}) },
    // The API enforces deletionProtection, and the runner's guard refuses every deletion that no request asked for.
    deletion_protection: false,
  };
}

export const hasWorkers = (parts: readonly Resource[]): boolean =>
  ofKind(parts, "node-group").some(({ config }) => Number(objectAt(config.spec, "scaling_config").desired_size) > 0);

function requiredProviders(cluster: Resource): Json {
  const [cloud] = Object.keys(objectAt(cluster.config.spec, "iaas"));
  const provider = Object.values(mappings).find(({ name }) => name === cloud)?.provider;
  return {
    honest: { source: "honest-paas/honest" },
    ...(provider ? { [provider.type]: { source: provider.source, version: provider.version } } : {}),
  };
}

const terraformBlock = (cluster: Resource): string =>
  `terraform {\n${hclBlock("required_providers", requiredProviders(cluster), { indent: "  " })}}\n`;

/** Without resources, because Terraform validates them also for a destroy, and a later release may no longer accept the spec. */
export const renderDestroy = (cluster: Resource): string => `${terraformBlock(cluster)}\n${hclBlock("locals", { name: cluster.slug })}`;

/** The text of main.tf. `parts` are the ones that should exist. It names no backend. */
export function renderConfiguration(cluster: Resource, parts: readonly Resource[]): string {
  const handle = new Expression(`${clusterAddress}.handle`);
  const groups = ofKind(parts, "node-group");
  const hosted = managementClusterOf(cluster.config.spec) !== undefined;
  const afterGroups = groups.length > 0 ? groups.map((group) => new Expression(String(addressOf(group)))) : null;
  return [
    terraformBlock(cluster),
    ...(hosted ? [hclBlock(`variable "${handleVariable}"`, { type: new Expression("string"), sensitive: true })] : []),
    hclBlock(
      'resource "honest_cluster" "this"',
      withHandle(clusterArguments(cluster, parts), () => new Expression(`jsondecode(var.${handleVariable})`)),
    ),
    ...groups.map(({ slug, config }) =>
      hclBlock(`resource "honest_node_group" "${slug}"`, { cluster: handle, name: slug, ...config.spec }),
    ),
    ...ofKind(parts, "addon")
      .filter((addon) => addressOf(addon) !== null)
      .map(({ slug, config }) =>
        // Without workers an addon's pods cannot start, and waiting for them would block the node group that is requested next.
        hclBlock(`resource "honest_addon" "${slug}"`, {
          cluster: handle,
          ...config.spec,
          wait: hasWorkers(parts),
          depends_on: afterGroups,
        }),
      ),
  ].join("\n");
}
