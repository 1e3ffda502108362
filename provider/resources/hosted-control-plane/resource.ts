// honest_hosted_control_plane. Its code is loaded on first use, because most configurations have none.

import { defineResource } from "../../terraform/framework/define.js";
import type { Resource } from "../../terraform/framework/resource.js";
import type { Hosted } from "./schema.js";
import { controlPlaneSchema } from "./schema.js";

const apply: Resource<Hosted>["create"] = async (request, context) => (await import("./apply.js")).applyControlPlane(request, context);

export const honestHostedControlPlane: Resource = defineResource({
  name: "honest_hosted_control_plane",
  schema: controlPlaneSchema,
  importRefused: "Declare the resource and apply: it takes over the members and volumes that the namespace has.",
  validate: async ({ config }) => (await import("./validate.js")).validateControlPlane(config),
  plan: async (request, context) => (await import("./plan.js")).planControlPlane(request, context),
  create: apply,
  update: apply,
  read: async (request, context) => (await import("./apply.js")).readControlPlane(request, context),
  delete: async (request, context) => (await import("./apply.js")).removeControlPlane(request, context),
});
