// Which component versions go with a Kubernetes version. The table is data (constructs/spec/versions.json) so that the
// constructs, the provider and the docs read the same one.
import table from "../../../constructs/spec/versions.json" with { type: "json" };

export interface Components {
  readonly kubernetes: string;
  readonly etcd: string;
  readonly coredns: string;
  readonly pause: string;
  readonly containerd: string;
  readonly runc: string;
  readonly cni: string;
  readonly crictl: string;
  readonly kubeRouter: string;
  readonly agnhost: string;
}

export const defaultVersion: string = table.default;
export const supportedVersions: readonly string[] = Object.keys(table.kubernetes);

/** The components for any patch of a supported minor version, otherwise undefined. `supportedVersions` lists the alternatives. */
export function componentsOf(version: string, overrides: Partial<Omit<Components, "kubernetes">> = {}): Components | undefined {
  const [, minor] = /^(\d+\.\d+)\.(?:0|[1-9]\d{0,3})$/.exec(version) ?? [];
  const pinned = minor && latestOf(minor);
  const found = pinned ? (table.kubernetes as Record<string, Omit<Components, "kubernetes">>)[pinned] : undefined;
  return found && { kubernetes: version, ...found, ...overrides };
}

/** Newest supported patch of a minor: latestOf("1.36") is "1.36.3". */
export function latestOf(minor: string): string | undefined {
  const patch = (version: string) => Number(version.split(".")[2]);
  return supportedVersions.filter((v) => v.startsWith(`${minor}.`)).sort((a, b) => patch(b) - patch(a))[0];
}
