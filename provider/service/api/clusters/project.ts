// What a project's tenants can choose from, as the fields of a form.
import { type Static, type TSchema, Type } from "@sinclair/typebox";
import { defaultVersion, supportedVersions } from "../../../../constructs/spec/version.js";
import { offeredAddons } from "../../clusters/catalogue.js";
import { resolveVersion } from "../../clusters/lifecycle.js";
import { builtInAddons } from "../../core/configuration.js";
import { type Bounds, isLocal, type Project, type ProjectSettings } from "../../core/project.js";
import { sizeOf } from "../../core/quota.js";
import { inProject } from "../access.js";
import { type Answer, route } from "../route.js";
import { object, oneOf } from "../schemas.js";
import { AddonSpec, ClusterSpec, fieldsIn, NodeGroupSpec } from "./specs.js";

const Field = object(
  {
    path: Type.Array(Type.String()),
    label: Type.String(),
    description: Type.String(),
    change: oneOf(["in place", "roll", "replace"], { description: "What a change does. One that would replace the cluster is refused." }),
    type: oneOf(["string", "integer", "boolean", "array", "object"]),
    nullable: Type.Boolean(),
    options: Type.Optional(Type.Array(Type.Union([Type.String(), Type.Number()]))),
    minimum: Type.Optional(Type.Number()),
    maximum: Type.Optional(Type.Number()),
  },
  { title: "Field" },
);

/** The smallest first, as far as sizes are known. PostgreSQL does not keep the operator's order. */
function bySize(settings: ProjectSettings): readonly string[] {
  const all = Object.entries(settings.instance_types ?? {}).map(([name, type]) => ({
    name,
    cpus: 0,
    memory_gib: 0,
    ...sizeOf(type, settings),
  }));
  return all.sort((a, b) => a.cpus - b.cpus || a.memory_gib - b.memory_gib || (a.name < b.name ? -1 : 1)).map(({ name }) => name);
}

function formOf({ settings }: Project, spec: TSchema, bounds: Bounds = {}): readonly Answer<Static<typeof Field>>[] {
  const offered: Readonly<Record<string, readonly string[]>> = {
    version: supportedVersions.toReversed(),
    zones: settings.zones,
    instance_type: bySize(settings),
  };
  const refused = isLocal(settings.cluster) ? ["public_access_cidrs", "disk_size"] : [];
  return fieldsIn(spec).flatMap(({ path, schema }) => {
    const key = String(path.at(-1));
    const value = (schema.anyOf?.[0] ?? schema) as TSchema;
    const bound = bounds[path.join(".")] ?? {};
    if (bound === "locked" || refused.includes(key)) return [];
    const { min = value.minimum, max = value.maximum, allowed } = bound;
    const all: readonly (string | number)[] | undefined = offered[key] ?? value.enum ?? value.items?.enum;
    // The bound of an instance type names the cloud's types, and the form the project's names for them.
    const stored = (one: string | number): string | number => (key === "instance_type" && settings.instance_types?.[one]) || one;
    const options = all?.filter((one) => !(one < min || one > max) && (allowed?.includes(stored(one)) ?? true));
    if (options?.length === 0) return [];
    const about = { label: schema["x-label"], description: schema.description ?? "", change: schema["x-change"] };
    return [{ path, ...about, type: value.type, nullable: value !== schema, options, minimum: min, maximum: max }];
  });
}

export const projectRoutes = [
  route({
    id: "DescribeChoices",
    method: "GET",
    path: "/projects/{project}/choices",
    tag: "Clusters",
    summary: "List the fields, versions, zones, instance types and addons that the project can use",
    access: inProject("read"),
    query: object({ version: Type.Optional(Type.String({ maxLength: 100, description: "The Kubernetes version to list addons for." })) }),
    answer: object(
      {
        cluster: Type.Array(Field),
        node_group: Type.Array(Field),
        addon: Type.Array(Field),
        offerings: Type.Array(object({ name: Type.String(), description: Type.Optional(Type.String()) })),
        addons: Type.Array(object({ name: Type.String(), versions: Type.Array(Type.String()), default_version: Type.String() })),
      },
      { title: "Choices" },
    ),
    async handle({ who: { project }, query: { version = defaultVersion } }) {
      // An older release may have created the cluster with another patch.
      const addons = offeredAddons(resolveVersion(version.split(".").slice(0, 2).join("."))).filter(
        ({ name }) => !builtInAddons.includes(name),
      );
      return {
        cluster: formOf(project, ClusterSpec, project.settings.bounds?.cluster),
        node_group: formOf(project, NodeGroupSpec, project.settings.bounds?.node_group),
        addon: formOf(project, AddonSpec),
        offerings: Object.entries(project.settings.offerings ?? {}).map(([name, { description }]) => ({ name, description })),
        addons: addons.map(({ name, versions, defaultVersion: usual }) => ({ name, versions, default_version: usual })),
      };
    },
  }),
] as const;
