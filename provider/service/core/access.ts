// Who is what inside a cluster. The authenticator reads groups from the database for each token, so removing a policy needs no run.
import type { Resource } from "./model.js";
import { type Principal, principalArn } from "./permissions.js";
import type { Project } from "./project.js";

/** EKS access policies, each with the default ClusterRole of Kubernetes that implements it. */
export const accessPolicies = {
  AmazonEKSAdminPolicy: "admin",
  AmazonEKSClusterAdminPolicy: "cluster-admin",
  AmazonEKSEditPolicy: "edit",
  AmazonEKSViewPolicy: "view",
} as const;
export type PolicyName = keyof typeof accessPolicies;

export interface AssociatedPolicy {
  readonly name: PolicyName;
  /** null: the whole cluster. */
  readonly namespaces: readonly string[] | null;
  /** Milliseconds since the epoch. */
  readonly associatedAt: number;
  readonly modifiedAt: number;
  /** An admin associated it. The policy that a cluster's creator gets lacks this. */
  readonly granted?: true;
}

/** `config.recorded` of an access entry. */
export type AccessEntry = {
  readonly username: string;
  readonly groups: readonly string[];
  readonly policies: readonly AssociatedPolicy[];
};

export const accessEntryOf = (resource: Resource): AccessEntry => resource.config.recorded as AccessEntry;

export const groupPrefix = "honest-service:";
const groupOf = (clusterRole: string, namespace?: string): string => `${groupPrefix}${clusterRole}${namespace ? `:${namespace}` : ""}`;

export interface Member {
  readonly principal: Principal;
  readonly project: Pick<Project, "settings">;
}

/** Whoever can run a pod or choose an addon's image is root on the cluster's machines, and has the operator's secrets there. */
export const mayRunCode = ({ principal: { role }, project }: Member): boolean =>
  role === "admin" || (role === "developer" && project.settings.trusted_developers === true);

function clusterRoleOf(member: Member): string {
  if (member.principal.role === "admin") return "cluster-admin";
  return mayRunCode(member) ? "edit" : "view";
}

/** The creator's policy holds only while its role may run code. Its entry is the one from the cluster's own transaction. */
function policiesOf(member: Member, cluster: Resource, entry: Resource): readonly AssociatedPolicy[] {
  const { policies } = accessEntryOf(entry);
  if (mayRunCode(member) || entry.created_at.getTime() !== cluster.created_at.getTime()) return policies;
  return policies.filter(({ name, granted }) => granted || name !== "AmazonEKSClusterAdminPolicy");
}

export interface KubernetesUser {
  readonly username: string;
  readonly uid: string;
  readonly groups: readonly string[];
}

/** The principal's project role applies in all of the project's clusters, and an access entry adds to it. */
export function kubernetesUser(member: Member, cluster: Resource, found: Resource | undefined): KubernetesUser {
  const { principal } = member;
  const entry = found && accessEntryOf(found);
  const granted = (found ? policiesOf(member, cluster, found) : []).flatMap(({ name, namespaces }) =>
    (namespaces ?? [undefined]).map((namespace) => groupOf(accessPolicies[name], namespace)),
  );
  return {
    username: entry?.username ?? principalArn(principal),
    uid: principal.id,
    groups: [...new Set([groupOf(clusterRoleOf(member)), ...granted, ...(entry?.groups ?? [])])],
  };
}

export interface RoleBinding {
  readonly group: string;
  readonly cluster_role: string;
  readonly namespaces?: readonly string[];
}

/** The four cluster-wide bindings, and one for each namespace that a policy names. */
export function roleBindings(entries: readonly AccessEntry[]): readonly RoleBinding[] {
  const everywhere = Object.values(accessPolicies).map((role): RoleBinding => ({ group: groupOf(role), cluster_role: role }));
  const scoped = entries
    .flatMap(({ policies }) => policies)
    .flatMap(({ name, namespaces }) =>
      (namespaces ?? []).map((namespace): RoleBinding => {
        const role = accessPolicies[name];
        return { group: groupOf(role, namespace), cluster_role: role, namespaces: [namespace] };
      }),
    );
  const unique = new Map(scoped.map((binding) => [binding.group, binding]));
  return [...everywhere, ...[...unique.values()].sort((a, b) => (a.group < b.group ? -1 : 1))];
}
