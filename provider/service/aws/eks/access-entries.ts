// The operations on access entries and their policies.
import { isDeepStrictEqual } from "node:util";
import type { Json } from "../../../base/json.js";
import type { Change, NewResource } from "../../clusters/change.js";
import type { Scope } from "../../clusters/scope.js";
import {
  type AccessEntry,
  type AssociatedPolicy,
  accessEntryOf,
  accessPolicies,
  groupPrefix,
  mayRunCode,
  type PolicyName,
  roleBindings,
} from "../../core/access.js";
import { invalid, Refusal } from "../../core/errors.js";
import type { Resource } from "../../core/model.js";
import { principalArn } from "../../core/permissions.js";
import type { Inputs } from "../gen/eks.js";
import type { Operations } from "../operation.js";
import { arnOf, checkTags, epoch } from "./views.js";

const policyArn = (name: string): string => `arn:aws:eks::aws:cluster-access-policy/${name}`;
const policyNames = Object.keys(accessPolicies) as readonly PolicyName[];
const reservedPrefixes = ["system:", "kubeadm:", "honest-paas:", groupPrefix];

function policyOf(field: string, arn: string): PolicyName {
  const name = policyNames.find((one) => policyArn(one) === arn);
  if (!name) throw invalid(field, `got ${JSON.stringify(arn.slice(0, 200))}. Allowed: ${policyNames.map(policyArn).join(", ")}.`);
  return name;
}

function checkSubject(field: string, name: string): string {
  if (
    /^[^\p{C}]{1,253}$/u.test(name) &&
    name === name.trim() &&
    !name.includes("{{") &&
    !reservedPrefixes.some((one) => name.startsWith(one))
  )
    return name;
  throw invalid(
    field,
    `got ${JSON.stringify(name.slice(0, 260))}. Allowed: 1 to 253 characters, without {{, not starting with ${reservedPrefixes.join(", ")}`,
  );
}

type Given = Pick<Inputs["CreateAccessEntry"], "principalArn" | "kubernetesGroups" | "username" | "tags">;

function entryOf(
  { principalArn: arn, username, kubernetesGroups: groups = [] }: Given,
  policies: readonly AssociatedPolicy[],
): AccessEntry {
  if (groups.length > 50) throw invalid("kubernetesGroups", `has ${groups.length} groups. Allowed: at most 50.`);
  return {
    username: checkSubject("username", username || arn),
    groups: groups.map((one) => checkSubject("kubernetesGroups", one)),
    policies,
  };
}

const newEntry = (given: Given, policies: readonly AssociatedPolicy[] = []): NewResource => ({
  kind: "access-entry",
  name: given.principalArn,
  tags: checkTags(given.tags),
  config: { spec: {}, recorded: entryOf(given, policies) },
});

/** As in EKS, a cluster's creator administers it, unless its role may not run code. */
export async function admitCreator(change: Change, cluster: Resource): Promise<void> {
  if (!mayRunCode(change)) return;
  const policy = { name: "AmazonEKSClusterAdminPolicy", namespaces: null, associatedAt: Date.now(), modifiedAt: Date.now() } as const;
  // The cluster is still being created, which otherwise rules out new parts.
  await change.createPart({ ...cluster, applied: cluster.config }, newEntry({ principalArn: principalArn(change.principal) }, [policy]));
}

function entryView(cluster: Resource, entry: Resource, region: string): Json {
  const { username, groups } = accessEntryOf(entry);
  return {
    accessEntry: {
      clusterName: cluster.name,
      principalArn: entry.name,
      accessEntryArn: arnOf(region, cluster, entry),
      type: "STANDARD",
      username,
      kubernetesGroups: groups,
      tags: entry.tags,
      createdAt: epoch(entry.created_at),
      modifiedAt: epoch(entry.modified_at),
    },
  };
}

const policyView = ({ name, namespaces, associatedAt, modifiedAt }: AssociatedPolicy): Json => ({
  policyArn: policyArn(name),
  accessScope: { type: namespaces ? "namespace" : "cluster", namespaces: namespaces ?? [] },
  associatedAt: epoch(associatedAt),
  modifiedAt: epoch(modifiedAt),
});

function namespacesOf({ type, namespaces = [] }: Inputs["AssociateAccessPolicy"]["accessScope"]): readonly string[] | null {
  if (type === "cluster" && namespaces.length === 0) return null;
  if (type !== "namespace" || namespaces.length === 0)
    throw invalid("accessScope", 'needs the type "cluster" without namespaces, or the type "namespace" with at least one.');
  const wrong = namespaces.find((name) => !/^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/.test(name));
  if (wrong !== undefined)
    throw invalid(
      "accessScope.namespaces",
      `got ${JSON.stringify(wrong.slice(0, 100))}. Allowed: exact names of namespaces, without wildcards.`,
    );
  return [...new Set(namespaces)];
}

async function find(scope: Scope, input: Inputs["DescribeAccessEntry"]): Promise<readonly [cluster: Resource, entry: Resource]> {
  const cluster = await scope.cluster(input.clusterName);
  return [cluster, await scope.part(cluster, "access-entry", input.principalArn)];
}

/** Only a change of the namespaces in use needs a run, because the bindings name groups and not principals. */
async function withBindings(change: Change, cluster: Resource, work: () => Promise<unknown>): Promise<void> {
  const bindings = async () => roleBindings((await change.parts(cluster)).filter(({ kind }) => kind === "access-entry").map(accessEntryOf));
  const before = await bindings();
  await work();
  if (isDeepStrictEqual(before, await bindings()) || cluster.status === "DELETING" || cluster.status === "CREATE_FAILED") return;
  await change.rerun(cluster);
}

const action = "change-access";
const fields = "access entry";

export const accessEntryOperations: Operations<
  | `${"Create" | "Describe" | "Update" | "Delete"}AccessEntry`
  | `${"Associate" | "Disassociate"}AccessPolicy`
  | `List${"AccessEntries" | "AccessPolicies" | "AssociatedAccessPolicies"}`
> = {
  CreateAccessEntry: {
    action,
    fields,
    async change(input, change, { region }) {
      const cluster = await change.cluster(input.clusterName);
      if ((input.type ?? "STANDARD") !== "STANDARD")
        throw invalid("type", `got ${JSON.stringify(input.type?.slice(0, 40))}. Allowed: STANDARD.`);
      if (!(await change.principals()).some((one) => principalArn(one) === input.principalArn))
        throw invalid("principalArn", "is no principal of this project. aws iam list-roles shows its service accounts.");
      return entryView(cluster, await change.createPart(cluster, newEntry(input)), region);
    },
  },
  DescribeAccessEntry: { read: async (input, scope, { region }) => entryView(...(await find(scope, input)), region) },
  UpdateAccessEntry: {
    action,
    fields,
    async change(input, change, { region }) {
      const [cluster, entry] = await find(change, input);
      const { username, groups, policies } = accessEntryOf(entry);
      return entryView(cluster, await change.record(entry, entryOf({ username, kubernetesGroups: groups, ...input }, policies)), region);
    },
  },
  DeleteAccessEntry: {
    action,
    async change(input, change) {
      const [cluster, entry] = await find(change, input);
      await withBindings(change, cluster, () => change.remove(entry));
      return {};
    },
  },
  ListAccessEntries: {
    async read({ clusterName, associatedPolicyArn: arn }, scope, { pager }) {
      const wanted = arn === undefined ? null : policyOf("associatedPolicyArn", arn);
      const names = (await scope.parts(await scope.cluster(clusterName)))
        .filter((one) => one.kind === "access-entry" && (!wanted || accessEntryOf(one).policies.some(({ name }) => name === wanted)))
        .map(({ name }) => name);
      const { items, nextToken } = await pager.of(names, String);
      return { accessEntries: items, nextToken };
    },
  },
  AssociateAccessPolicy: {
    action,
    fields,
    async change(input, change) {
      const [cluster, entry] = await find(change, input);
      const name = policyOf("policyArn", input.policyArn);
      const held = accessEntryOf(entry);
      const associatedAt = held.policies.find((one) => one.name === name)?.associatedAt ?? Date.now();
      const policy = { name, namespaces: namespacesOf(input.accessScope), associatedAt, modifiedAt: Date.now(), granted: true } as const;
      const policies = [...held.policies.filter((one) => one.name !== name), policy];
      await withBindings(change, cluster, () => change.record(entry, { ...held, policies }));
      return { clusterName: cluster.name, principalArn: entry.name, associatedAccessPolicy: policyView(policy) };
    },
  },
  DisassociateAccessPolicy: {
    action,
    async change(input, change) {
      const [cluster, entry] = await find(change, input);
      const name = policyOf("policyArn", input.policyArn);
      const held = accessEntryOf(entry);
      const policies = held.policies.filter((one) => one.name !== name);
      if (policies.length === held.policies.length)
        throw new Refusal("not-found", `The policy ${name} is not associated with ${entry.name}.`);
      await withBindings(change, cluster, () => change.record(entry, { ...held, policies }));
      return {};
    },
  },
  ListAssociatedAccessPolicies: {
    async read(input, scope, { pager }) {
      const [cluster, entry] = await find(scope, input);
      const { items, nextToken } = await pager.of(accessEntryOf(entry).policies, ({ name }) => name);
      return { clusterName: cluster.name, principalArn: entry.name, associatedAccessPolicies: items.map(policyView), nextToken };
    },
  },
  ListAccessPolicies: {
    async read(_input, _scope, { pager }) {
      const { items, nextToken } = await pager.of(policyNames, String);
      return { accessPolicies: items.map((name) => ({ name, arn: policyArn(name) })), nextToken };
    },
  },
};
