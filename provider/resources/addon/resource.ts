// honest_addon: software in a cluster. Its code is loaded on first use, because most runs of the provider have no addon.
import { normalize } from "../../../constructs/spec/normalize.js";
import { addonNode } from "../../composite/attributes.js";
import { unset } from "../../terraform/framework/decode.js";
import { defineResource } from "../../terraform/framework/define.js";
import { error } from "../../terraform/framework/diagnostic.js";
import type { Resource } from "../../terraform/framework/resource.js";
import { respelled } from "../shared/respell.js";
import { declaredSpellings } from "../shared/spellings.js";
import type { Addon } from "./schema.js";
import { addonSchema } from "./schema.js";
import { addonProblems } from "./validate.js";

const applying: Resource<Addon>["create"] = async (request, context) => (await import("./apply.js")).applyAddon(request, context);

const resource: Resource = defineResource({
  name: "honest_addon",
  schema: addonSchema,
  validate: async ({ config }) => addonProblems(config),
  plan: async (request, context) => (await import("./plan.js")).planAddon(request, context),
  read: async (request, context) => (await import("./observe.js")).readAddon(request, context),
  create: applying,
  update: applying,
  delete: async (request, context) => (await import("./apply.js")).deleteAddon(request, context),

  // An import gets no configuration, and so no credentials. The plan that follows finds the addon.
  async importState(id) {
    const [, cluster, name] = /^([^:\s]+):([^:\s]+)$/.exec(id) ?? [];
    if (cluster && name)
      return { state: { ...unset(addonSchema.attributes), id, cluster_name: cluster, addon_name: name, status: "IMPORTED" } };
    const detail = `Got ${JSON.stringify(id)}. The ID must be CLUSTER:NAME, such as "prod:metrics-server".`;
    return { state: null, diagnostics: [error("invalid-import-id", "Invalid import ID for honest_addon", detail)] };
  },
});

const declared = declaredSpellings(addonSchema.attributes);

export const honestAddon: Resource = respelled(resource, {
  canonical: (value) => declared(normalize(value, addonNode)),
});
