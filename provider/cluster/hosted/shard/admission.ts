// Whether a shard takes a cluster, or a change of one. Pure.
import { compareVersions, parseVersion } from "../../../../constructs/spec/version.js";
import { offersVersion, type ShardSettings } from "./settings.js";
import { type Claim, freeSlot, type Tenant } from "./slots.js";

export type Refusal =
  | { readonly kind: "no-shard" }
  | { readonly kind: "newer-shard"; readonly shardVersion: string }
  | { readonly kind: "not-open"; readonly state: string }
  | { readonly kind: "full"; readonly capacity: number }
  | { readonly kind: "version"; readonly offered: readonly string[] }
  | { readonly kind: "name-taken" }
  | { readonly kind: "itself" };

/** A newer release may have written settings or objects that this one would drop. */
export function isNewerKit(written: string, running: string): boolean {
  const [theirs, ours] = [written, running].map((version) => parseVersion(version.replace(/[-+].*/, "")));
  return theirs != null && ours != null && compareVersions(theirs, ours) > 0;
}

export interface Applicant extends Pick<Tenant, "cluster" | "version"> {
  /** null while it is unknown, which means that the cluster is new. */
  readonly uid: string | null;
  /** The version of honest-paas that applies. */
  readonly kitVersion: string;
}

/** null if the shard takes it. A cluster that has a slot keeps it, and its version, whatever the shard's settings have become. */
export function refusalOf(settings: ShardSettings | undefined, claims: readonly Claim[], applicant: Applicant): Refusal | null {
  if (settings === undefined) return { kind: "no-shard" };
  if (isNewerKit(settings.kit_version, applicant.kitVersion)) return { kind: "newer-shard", shardVersion: settings.kit_version };
  const own = claims.find(({ uid, cluster }) => uid === applicant.uid && cluster === applicant.cluster);
  if (own?.version !== applicant.version && !offersVersion(settings, applicant.version))
    return { kind: "version", offered: settings.versions };
  if (own) return null;
  if (claims.some(({ cluster }) => cluster === applicant.cluster)) return { kind: "name-taken" };
  if (settings.state !== "open") return { kind: "not-open", state: settings.state };
  return freeSlot(claims, settings.capacity) === null ? { kind: "full", capacity: settings.capacity } : null;
}
