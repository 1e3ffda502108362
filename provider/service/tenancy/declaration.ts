// The operator's files: that of `serve apply`, with runner groups, organizations, projects and service accounts, and a cluster's patch.

import { Ajv } from "ajv";
import { mapMembers } from "../../../constructs/spec/normalize.js";
import { wordProblem } from "../../../constructs/spec/problem.js";
import { clusterSchema, memberOf, type SchemaNode } from "../../../constructs/spec/schema.js";
import { UserError } from "../../base/user-error.js";
import { charactersOf, readSettings } from "../../base/yaml/read.js";
import { coreDialect } from "../../base/yaml/scalars.js";
import type { IsText } from "../../base/yaml/text-fields.js";
import { type BillingDeclaration, checkPrices } from "../billing/prices.js";
import { Refusal } from "../core/errors.js";
import { checkComposed, checkText } from "../core/json.js";
import { objectAt } from "../core/model.js";
import { type IssuerHost, isLocal, type ProjectSettings, type Quota } from "../core/project.js";
import { schemaProblem } from "../core/schema-problem.js";
import type { Patch } from "../core/settings.js";
import type { AccountSettings } from "./accounts.js";
import { billing, count, mapOf, object, organizationTenancy, projectTenancy, text } from "./declaration-schema.js";
import { boundsProblems, projectBounds } from "./declared-bounds.js";
import { managementClusters, offeringProblems, projectFleet } from "./declared-offerings.js";
import type { IssuerSettings } from "./issuers.js";
import type { Binding } from "./members.js";
import { networkProblems, sizeProblems } from "./project-problems.js";
import { sampleSpec } from "./sample-spec.js";

export interface ProjectDeclaration extends ProjectSettings {
  readonly quota?: Quota;
  /** Terraform's environment variables, each with the variable of the `serve apply` process that holds its value. */
  readonly credentials_from_env?: Readonly<Record<string, string>>;
  readonly service_accounts?: Readonly<Record<string, AccountSettings>>;
}

export interface OrganizationDeclaration {
  readonly projects: Readonly<Record<string, ProjectDeclaration>>;
  /** Each of these stays as it is if it is omitted. */
  readonly quota?: Quota;
  readonly issuer_hosts?: readonly IssuerHost[];
  readonly issuers?: Readonly<Record<string, Omit<IssuerSettings, "client_secret"> & { readonly client_secret_from_env?: string }>>;
  readonly bindings?: readonly Binding[];
}

export interface Declaration {
  readonly billing?: BillingDeclaration;
  readonly shards?: Readonly<Record<string, { readonly capacity: number }>>;
  /** Each with the variable of the `serve apply` process that holds the handle of its honest_shard. */
  readonly management_clusters?: Readonly<Record<string, { readonly handle_from_env: string }>>;
  readonly organizations?: Readonly<Record<string, OrganizationDeclaration>>;
}

const project = object(
  {
    cluster: { type: "object" },
    node_group: { type: "object" },
    zones: { type: "array", items: text, minItems: 1, uniqueItems: true },
    instance_types: mapOf(text, "."),
    cluster_issuers: { type: "array", items: object({ url: { type: "string", pattern: "^https://" }, ca: text }, ["url"]) },
    rate: object({ reads: count(1), writes: count(1) }),
    credentials_from_env: mapOf(text, "^[A-Z][A-Z0-9_]*$"),
    ...projectTenancy,
    ...projectFleet,
    ...projectBounds,
  },
  ["cluster", "zones"],
);

const schema = object({
  billing,
  shards: mapOf(object({ capacity: { ...count(0), maximum: 500 } }, ["capacity"])),
  management_clusters: managementClusters,
  organizations: mapOf(object({ projects: mapOf(project), ...organizationTenancy }, ["projects"])),
});

/** The fields whose content belongs to the spec. */
const specParts: Readonly<Record<string, SchemaNode | undefined>> = {
  cluster: clusterSchema,
  node_group: clusterSchema.$defs?.node_group,
  network: memberOf(clusterSchema, "vpc_config"),
};

const isText: IsText = (path) => {
  // Only the spec's objects have titles.
  const isField = (node: SchemaNode, key: string | number): boolean =>
    node.title === undefined && Object.hasOwn(node.properties ?? {}, key);
  const field = path.reduce<SchemaNode | undefined>(
    (node, key) => node && ((isField(node, key) && specParts[key]) || memberOf(node, key)),
    schema as SchemaNode,
  );
  return field?.type === "string";
};

/** Templates put numbers and booleans in quotes. The spec converts its own. */
function unquoted(value: unknown, node: SchemaNode | undefined): unknown {
  if (typeof value !== "string") return node ? mapMembers(value, (item, key) => unquoted(item, memberOf(node, key))) : value;
  return ["integer", "number", "boolean"].includes(node?.type ?? "") ? coreDialect.value(value) : value;
}

/** So that the operator sees a mistake before a tenant does. */
function settingsProblems(settings: ProjectSettings): readonly string[] {
  const { cluster } = settings;
  const ofNetwork = networkProblems(settings);
  if (ofNetwork.length > 0) return ofNetwork;
  const network = objectAt(cluster, "vpc_config");
  if (isLocal(cluster) && network.cidr !== undefined && network.network_id === undefined)
    return ["cluster.vpc_config.cidr: every local cluster needs a range of its own. Fix: remove it, or give the project a network"];
  const { problems = [] } = sampleSpec(settings);
  return problems.map((one) =>
    wordProblem({ ...one, path: one.path[0] === "node_groups" ? ["node_group", ...one.path.slice(2)] : ["cluster", ...one.path] }),
  );
}

/** Reads YAML or JSON. `where` names the file in errors. */
function readChecked<Data>(source: string, where: string, shape: SchemaNode, isTextField: IsText): Data {
  const data = unquoted(readSettings(source, where, charactersOf("service"), isTextField), shape);
  const validate = new Ajv({ verbose: true }).compile<Data>(shape);
  if (!validate(data)) throw new UserError(`${where}: ${(validate.errors ?? []).slice(0, 1).map(schemaProblem).join("")}`);
  try {
    checkText(data);
    checkComposed((data as Declaration).organizations, "organizations");
  } catch (cause) {
    throw cause instanceof Refusal ? new UserError(`${where}: ${cause.message}`) : cause;
  }
  return data;
}

const patchSchema = object({ cluster: { type: "object" }, node_groups: mapOf({ type: "object" }, ".") });

/** Its parts are those of a project. */
const isPatchText: IsText = ([part = "", ...below], value, typed) =>
  isText(
    ["organizations", "", "projects", "", ...(part === "node_groups" ? ["node_group", ...below.slice(1)] : [part, ...below])],
    value,
    typed,
  );

export const parsePatch = (source: string, where: string): Patch => readChecked(source, where, patchSchema as SchemaNode, isPatchText);

export function parseDeclaration(source: string, where: string): Declaration {
  const data = readChecked<Declaration>(source, where, schema as SchemaNode, isText);
  const problems = Object.entries(data.organizations ?? {}).flatMap(([organization, { projects, quota }]) =>
    Object.entries(projects).flatMap(([name, settings]) =>
      [
        ...offeringProblems(settings, settingsProblems),
        ...boundsProblems(settings),
        ...sizeProblems(settings, [settings.quota, quota]),
      ].map((problem) => `${where}: organizations.${organization}.projects.${name}.${problem}`),
    ),
  );
  if (problems.length > 0) throw new UserError(problems.join("\n"));
  if (data.billing) checkPrices(data.billing, where);
  return data;
}
