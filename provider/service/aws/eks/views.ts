// What the views of all resources share: ARNs, times, tags, subnets and updates.

import type { Json } from "../../../base/json.js";
import type { UpdateRequest } from "../../clusters/change.js";
import { invalid } from "../../core/errors.js";
import { issuesOf, notReadyCode, unreachableCode } from "../../core/health.js";
import type { Issue, Kind, Resource, Tags, Update } from "../../core/model.js";
import type { Project } from "../../core/project.js";

export const arnTypes: Readonly<Record<Kind, string>> = {
  cluster: "cluster",
  "node-group": "nodegroup",
  addon: "addon",
  "identity-provider": "identityproviderconfig",
  "access-entry": "access-entry",
};

/** A part's ARN ends with its id, which alone identifies it within the cluster. */
export function arnOf(region: string, cluster: Resource, part?: Resource): string {
  const head = `arn:aws:eks:${region}:${cluster.project_id}:${arnTypes[(part ?? cluster).kind]}/${cluster.name}`;
  if (!part) return head;
  const middle = { "identity-provider": `oidc/${part.name}`, "access-entry": part.name.replace(/^arn:aws:iam::(\d+):(\w+)/, "$2/$1") };
  return `${head}/${middle[part.kind as keyof typeof middle] ?? part.name}/${part.id}`;
}

export const epoch = (time: Date | number): number => Number(time) / 1_000;

/** EKS has a closed list of issue codes, so the provider's code goes into the message. */
const issueText = ({ code, message }: Issue): string => `${message} (${code})`;

/** `failure`: the EKS code for an error of a run. */
export function healthOf(resource: Resource, failure: string): Json {
  const ofNodes = resource.kind === "cluster" ? "Other" : "NodeCreationFailure";
  const codes = new Map([
    [unreachableCode, "ClusterUnreachable"],
    [notReadyCode, ofNodes],
    ["detached", "Other"],
  ]);
  return {
    issues: issuesOf(resource).map((issue) => ({ code: codes.get(issue.code) ?? failure, message: issueText(issue), resourceIds: [] })),
  };
}

export const updateView = ({ id, status, type, params, created_at, issues }: Update): Json => ({
  update: {
    id,
    status,
    type,
    createdAt: epoch(created_at),
    // An update from /api/v1 has fields of the spec, in lower case, which the closed list of EKS lacks.
    params: params.filter((one) => /^[A-Z]/.test(one.type)),
    errors: issues.map((issue) => ({ errorCode: "Unknown", errorMessage: issueText(issue), resourceIds: [] })),
  },
});

/** The parameters of an update, from the values that were given. */
export const paramsOf = (values: Json): UpdateRequest["params"] =>
  Object.entries(values).flatMap(([type, value]) =>
    value === undefined ? [] : [{ type, value: typeof value === "string" ? value : JSON.stringify(value) }],
  );

export function checkTags(tags: Tags = {}): Tags {
  const reserved = Object.keys(tags).find((key) => key.toLowerCase().startsWith("aws:"));
  if (reserved) throw invalid("tags", `the key ${JSON.stringify(reserved)} starts with aws:, which is reserved.`);
  if (Object.keys(tags).length > 50) throw invalid("tags", `a resource may have 50 tags, and would have ${Object.keys(tags).length}.`);
  return tags;
}

export function checkName(field: string, name: string, most = 63): string {
  if (name.length <= most && /^[0-9A-Za-z][\w-]*$/.test(name)) return name;
  throw invalid(
    field,
    `got ${JSON.stringify(name.slice(0, 110))}. Allowed: 1 to ${most} letters, digits, - and _, starting with a letter or digit.`,
  );
}

export const vpcId = (projectId: string): string => `vpc-${projectId}`;
export const subnetId = (zone: string): string => `subnet-${zone}`;

/** In the project's order, so that the order of a request does not move machines. */
export function zonesOf({ settings: { zones } }: Project, field: string, subnets: readonly string[]): readonly string[] {
  const allowed = zones.map(subnetId);
  const unknown = subnets.find((id) => !allowed.includes(id));
  if (unknown !== undefined)
    throw invalid(field, `the subnet ${JSON.stringify(unknown.slice(0, 100))} does not exist. Allowed: ${allowed.join(", ")}.`);
  return zones.filter((zone) => subnets.includes(subnetId(zone)));
}
