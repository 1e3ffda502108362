// What the tabs of a cluster show: its blocks, backups, access, history and HCL.
import { Type } from "@sinclair/typebox";
import type { Inventory } from "../../../composite/instance.js";
import { parseCheckpoint } from "../../../composite/state/checkpoint.js";
import { shownTo, withoutSecrets, withValuesFor } from "../../clusters/redact.js";
import type { Scope } from "../../clusters/scope.js";
import type { Service } from "../../clusters/service.js";
import { validateCluster } from "../../clusters/validate.js";
import { accessEntryOf, accessPolicies } from "../../core/access.js";
import { renderConfiguration } from "../../core/configuration.js";
import { kindNames, type Resource } from "../../core/model.js";
import { stateEntries } from "../../core/state.js";
import { readCheckpoints, readState } from "../../store/states.js";
import { inProject } from "../access.js";
import { route } from "../route.js";
import { nullable, object, oneOf, Time } from "../schemas.js";
import { currentPicture, Picture } from "./picture.js";
import { asApplied, Issue, typeNameIn } from "./views.js";

const base = "/projects/{project}/clusters/{cluster}";
const common = { method: "GET", tag: "Clusters", access: inProject("read") } as const;

async function whole(scope: Scope, name: string): Promise<readonly [Resource, readonly Resource[]]> {
  const cluster = await scope.cluster(name);
  return [cluster, await scope.parts(cluster)];
}

/** The names, types and ids of what exists. While an apply runs, its checkpoints know more than the state. */
async function cloudObjects({ db, vault }: Service, { id: clusterId, project_id }: Resource) {
  const owner = { clusterId, cipher: await vault.cipher(db, project_id) };
  const stored = [...stateEntries(await readState(db, owner)).values()].map(({ attributes }) => attributes.inventory);
  const running = [...(await readCheckpoints(db, owner))].flatMap(([path, text]) => (path.endsWith("/unsaved.json") ? [text] : []));
  const inventories = [...stored, ...running].map((text) =>
    typeof text === "string" && text.startsWith("{") ? parseCheckpoint(text).objects : {},
  );
  return Object.entries(Object.assign({}, ...inventories) as Inventory).flatMap(([name, { current }]) =>
    current ? [{ name, type: current.type, id: String(current.attributes.id ?? "") }] : [],
  );
}

const HistoryItem = object({
  at: Time,
  actor: Type.String(),
  operation: Type.String(),
  target: Type.String(),
  updates: Type.Array(
    object({
      resource: Type.String(),
      status: oneOf(["InProgress", "Successful", "Failed", "Cancelled"]),
      values: Type.Array(Type.String()),
      issues: Type.Array(Issue),
    }),
  ),
});

export const detailRoutes = [
  route({
    ...common,
    id: "DescribeBlocks",
    path: `${base}/blocks`,
    summary: "List a cluster's blocks by zone, with the cloud's objects behind each",
    answer: Picture,
    async handle({ who: { scope, project }, params, service }) {
      const [cluster, parts] = await whole(scope, params.cluster);
      // What is being created or deleted is drawn too.
      const spec = validateCluster(
        cluster,
        parts.map((part) => ({ ...part, status: "ACTIVE" })),
      );
      return currentPicture({ spec, resources: [cluster, ...parts] }, typeNameIn(project), await cloudObjects(service, cluster));
    },
  }),
  route({
    ...common,
    id: "DescribeBackups",
    path: `${base}/backups`,
    summary: "Show the snapshot schedule, and the etcd snapshots that the last health check saw",
    answer: object({
      schedule: Type.String(),
      keep: Type.Integer(),
      drill_every: Type.String(),
      uploaded: Type.Boolean({ description: "Whether snapshots are also copied to the operator's object storage." }),
      items: Type.Array(object({ id: Type.String(), node: Type.String(), taken_at: Time, size: nullable(Type.Number()) })),
    }),
    async handle({ who: { scope }, params }) {
      const cluster = await scope.cluster(params.cluster);
      const { schedule, keep, drill_every, target } = validateCluster(asApplied(cluster), []).backup;
      const items = (cluster.health?.snapshots ?? []).map(({ id, node, taken_at, size }) => ({ id, node, taken_at, size }));
      return { schedule, keep, drill_every, uploaded: target !== null, items: items.sort((a, b) => (a.id < b.id ? 1 : -1)) };
    },
  }),
  route({
    ...common,
    id: "DescribeAccess",
    path: `${base}/access`,
    summary: "List a cluster's access entries and identity providers",
    answer: object({
      region: Type.String(),
      entries: Type.Array(
        object({
          principal: Type.String(),
          username: Type.String(),
          groups: Type.Array(Type.String()),
          roles: Type.Array(object({ cluster_role: Type.String(), namespaces: nullable(Type.Array(Type.String())) })),
        }),
      ),
      identity_providers: Type.Array(object({ name: Type.String(), issuer: Type.String(), status: Type.String() })),
    }),
    async handle({ who: { scope }, params, service: { region } }) {
      const [, parts] = await whole(scope, params.cluster);
      const entries = parts.flatMap((part) => {
        if (part.kind !== "access-entry") return [];
        const { username, groups, policies } = accessEntryOf(part);
        const roles = policies.map(({ name, namespaces }) => ({ cluster_role: accessPolicies[name], namespaces }));
        return [{ principal: part.name, username, groups, roles }];
      });
      const providers = parts.filter(({ kind }) => kind === "identity-provider");
      const identity_providers = providers.map(({ name, status, config }) => ({ name, status, issuer: String(config.spec.issuer_url) }));
      return { region, entries, identity_providers };
    },
  }),
  route({
    ...common,
    id: "ListHistory",
    path: `${base}/history`,
    summary: "List the last 100 accepted changes of a cluster, newest first",
    answer: object({ items: Type.Array(HistoryItem) }),
    async handle({ who: { scope, project }, params, service: { db } }) {
      const [cluster, parts] = await whole(scope, params.cluster);
      const requests = await db
        .selectFrom("audit")
        .select(["at", "actor", "operation", "target"])
        .where("project_id", "=", project.id)
        .where("outcome", "=", "accepted")
        .where("at", ">=", cluster.created_at)
        .where((row) => row.or([row("target", "=", cluster.name), row("target", "^@", `${cluster.name}/`)]))
        .where("operation", "not in", ["SignIn", "SignOut"])
        .orderBy("id", "desc")
        .limit(100)
        .execute();
      const resources = new Map([cluster, ...parts].map((one) => [one.id, `${kindNames[one.kind]} ${one.name}`]));
      const recent = db
        .selectFrom("updates")
        .selectAll()
        .where("resource_id", "in", [...resources.keys()]);
      const updates = await recent.orderBy("created_at", "desc").limit(500).execute();
      const items = requests.map(({ at, ...request }) => ({
        ...request,
        at: at.toISOString(),
        // Both have the time of the request's transaction.
        updates: updates
          .filter(({ created_at: time }) => time.getTime() === at.getTime())
          .map(({ resource_id: id, status, params: values, issues }) => ({
            resource: String(resources.get(id)),
            status,
            issues: issues.map(({ code, message }) => ({ code, message })),
            values: values.map(({ type, value }) => `${type} = ${shownTo(scope, type, value).slice(0, 300)}`),
          })),
      }));
      return { items };
    },
  }),
  route({
    ...common,
    id: "DescribeConfiguration",
    path: `${base}/hcl`,
    summary: "Show the HCL that the service runs for a cluster, without the operator's secrets",
    answer: object({ hcl: Type.String() }),
    async handle({ who: { scope }, params }) {
      const [cluster, parts] = await whole(scope, params.cluster);
      const shown = parts.filter(({ status }) => status !== "DELETING").map((part) => withValuesFor(scope, withoutSecrets(part)));
      return { hcl: renderConfiguration(withoutSecrets(cluster), shown) };
    },
  }),
] as const;
