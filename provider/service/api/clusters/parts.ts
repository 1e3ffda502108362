// The routes of node groups and addons, which differ only in their schemas.
import { type Static, type TObject, Type } from "@sinclair/typebox";
import { checkTags } from "../../aws/eks/views.js";
import type { Change } from "../../clusters/change.js";
import type { Webhook } from "../../clusters/service.js";
import { Refusal } from "../../core/errors.js";
import { kindNames, type Resource, type Tags as TagValues } from "../../core/model.js";
import type { Project } from "../../core/project.js";
import { inProject } from "../access.js";
import { type Answer, type AnyRoute, route } from "../route.js";
import { object } from "../schemas.js";
import { AddonSpec, NodeGroupSpec, nameOf, Tags } from "./specs.js";
import { stage } from "./stage.js";
import { Addon, addonView, groupView, NodeGroup } from "./views.js";

interface Part {
  readonly kind: "node-group" | "addon";
  /** Its field in a draft. */
  readonly field: "node_groups" | "addons";
  readonly spec: TObject;
  readonly answer: TObject;
  readonly view: (project: Project, resource: Resource) => Answer<Static<TObject>>;
}

function routesOf({ kind, field, spec, answer, view }: Part): readonly AnyRoute[] {
  const what = kindNames[kind];
  const id = String(answer.title);
  const all = `/projects/{project}/clusters/{cluster}/${kind}s` as const;
  const tag = kind === "addon" ? "Addons" : "Node groups";
  const one = `${all}/{name}` as const;
  const read = { tag, access: inProject("read") };
  const changes = { tag, access: inProject("change-clusters"), answer, status: 202 } as const;
  const fields = { spec: Type.Optional(spec), tags: Type.Optional(Tags) };

  async function put(change: Change, webhook: Webhook, cluster: string, name: string, given: { spec?: object; tags?: TagValues }) {
    const staged = await stage(change, webhook, { name: cluster, [field]: { [name]: given.spec ?? {} } });
    const part = await change.part(staged, kind, name);
    return view(change.project, given.tags ? await change.tag(part, checkTags(given.tags)) : part);
  }

  return [
    route({
      ...read,
      id: `List${id}s`,
      summary: `List a cluster's ${what}s`,
      method: "GET",
      path: all,
      answer: object({ items: Type.Array(answer) }),
      async handle({ who: { scope, project }, params }) {
        const parts = await scope.parts(await scope.cluster(params.cluster));
        return { items: parts.filter((part) => part.kind === kind).map((part) => view(project, part)) };
      },
    }),
    route({
      ...changes,
      id: `Create${id}`,
      summary: `Create one ${what}`,
      method: "POST",
      path: all,
      body: object({ name: nameOf(63), ...fields }),
      handle: ({ who, params: { cluster }, body, service }) =>
        who.change(`${cluster}/${body.name}`, body, async (change) => {
          if (await change.findPart(await change.cluster(cluster), kind, body.name))
            throw new Refusal("conflict", `The ${what} ${body.name} already exists in cluster ${cluster}.`);
          return put(change, service.webhook, cluster, body.name, body);
        }),
    }),
    route({
      ...read,
      id: `Describe${id}`,
      summary: `Describe one ${what}`,
      answer,
      method: "GET",
      path: one,
      handle: async ({ who: { scope, project }, params }) =>
        view(project, await scope.part(await scope.cluster(params.cluster), kind, params.name)),
    }),
    route({
      ...changes,
      id: `Update${id}`,
      summary: `Change one ${what}`,
      method: "PATCH",
      path: one,
      body: object(fields),
      handle: ({ who, params: { cluster, name }, body, service }) =>
        who.change(`${cluster}/${name}`, body, async (change) => {
          await change.part(await change.cluster(cluster), kind, name);
          return put(change, service.webhook, cluster, name, body);
        }),
    }),
    route({
      ...changes,
      id: `Delete${id}`,
      summary: `Delete one ${what}`,
      method: "DELETE",
      path: one,
      handle: ({ who, params: { cluster, name } }) =>
        who.change(`${cluster}/${name}`, {}, async (change) =>
          view(change.project, await change.remove(await change.part(await change.cluster(cluster), kind, name))),
        ),
    }),
  ];
}

export const partRoutes: readonly AnyRoute[] = [
  ...routesOf({ kind: "node-group", field: "node_groups", spec: NodeGroupSpec, answer: NodeGroup, view: groupView }),
  ...routesOf({ kind: "addon", field: "addons", spec: AddonSpec, answer: Addon, view: (_project, addon) => addonView(addon) }),
];
