// The file of `serve apply`: shards, organizations, projects and service accounts.
import { Ajv } from "ajv";
import { parse as parseYaml, YAMLParseError } from "yaml";
import { wordProblem } from "../../../constructs/spec/problem.js";
import { defaultVersion } from "../../../constructs/spec/version.js";
import { UserError } from "../../base/user-error.js";
import { parseSpec } from "../../managed/input.js";
import { objectAt } from "../core/model.js";
import { organizationRoles, type Role, roles, type WideRole } from "../core/permissions.js";
import { isLocal, type ProjectSettings, type Quota } from "../core/project.js";
import { schemaProblem } from "../core/schema-problem.js";

export interface ProjectDeclaration extends ProjectSettings {
  readonly quota?: Quota;
  /** Terraform's environment variables, each with the variable of the `serve apply` process that holds its value. */
  readonly credentials_from_env?: Readonly<Record<string, string>>;
  readonly service_accounts?: Readonly<Record<string, { readonly role: Role; readonly other_roles?: readonly WideRole[] }>>;
}

export interface Declaration {
  readonly shards?: Readonly<Record<string, { readonly capacity: number }>>;
  readonly organizations?: Readonly<Record<string, { readonly projects: Readonly<Record<string, ProjectDeclaration>> }>>;
}

const object = (properties: object, required: readonly string[] = []) => ({
  type: "object",
  properties,
  required,
  additionalProperties: false,
});
const mapOf = (values: object, pattern = "^[a-z][a-z0-9-]{0,62}$") => ({
  type: "object",
  propertyNames: { pattern },
  additionalProperties: values,
});
const text = { type: "string", minLength: 1 };
const count = (minimum: number) => ({ type: "integer", minimum });

const project = object(
  {
    cluster: { type: "object" },
    node_group: { type: "object" },
    zones: { type: "array", items: text, minItems: 1, uniqueItems: true },
    instance_types: mapOf(text, "."),
    cluster_issuers: { type: "array", items: object({ url: { type: "string", pattern: "^https://" }, ca: text }, ["url"]) },
    rate: object({ reads: count(1), writes: count(1) }),
    quota: object({ clusters: count(0), machines: count(0) }),
    credentials_from_env: mapOf(text, "^[A-Z][A-Z0-9_]*$"),
    service_accounts: mapOf(
      object({ role: { enum: roles }, other_roles: { type: "array", items: { enum: [...organizationRoles, "operator"] } } }, ["role"]),
    ),
  },
  ["cluster", "zones"],
);

const schema = object({
  shards: mapOf(object({ capacity: { ...count(0), maximum: 500 } }, ["capacity"])),
  organizations: mapOf(object({ projects: mapOf(project) }, ["projects"])),
});

/** Builds a cluster and a node group as a tenant would get them, so that the operator sees a mistake before a tenant does. */
function settingsProblems({ cluster, node_group: group = {}, zones, instance_types: types = {} }: ProjectSettings): readonly string[] {
  const network = objectAt(cluster, "vpc_config");
  if (isLocal(cluster) && network.cidr !== undefined && network.network_id === undefined)
    return ["cluster.vpc_config.cidr: every local cluster needs a range of its own. Fix: remove it, or set network_id to a shared network"];
  const typed = Object.values(types).map((type) => ({ ...group, instance_types: [type] }));
  const samples = (typed.length > 0 ? typed : [group]).map((one, n) => [`g${n}`, { ...one, zones, scaling_config: { desired_size: 0 } }]);
  const { problems = [] } = parseSpec({ ...cluster, name: "sample", version: defaultVersion, node_groups: Object.fromEntries(samples) });
  return problems.map((one) =>
    wordProblem({ ...one, path: one.path[0] === "node_groups" ? ["node_group", ...one.path.slice(2)] : ["cluster", ...one.path] }),
  );
}

/** Reads YAML or JSON. `where` names the file in errors. */
export function parseDeclaration(source: string, where: string): Declaration {
  let data: unknown;
  try {
    data = parseYaml(source);
  } catch (cause) {
    throw cause instanceof YAMLParseError ? new UserError(`${where} is neither YAML nor JSON: ${cause.message}`) : cause;
  }
  const validate = new Ajv({ verbose: true }).compile<Declaration>(schema);
  if (!validate(data)) throw new UserError(`${where}: ${(validate.errors ?? []).slice(0, 1).map(schemaProblem).join("")}`);
  const problems = Object.entries(data.organizations ?? {}).flatMap(([organization, { projects }]) =>
    Object.entries(projects).flatMap(([name, settings]) =>
      settingsProblems(settings).map((problem) => `${where}: organizations.${organization}.projects.${name}.${problem}`),
    ),
  );
  if (problems.length > 0) throw new UserError(problems.join("\n"));
  return data;
}
