// The three states of a CA rotation in honest_pki: their order, what the cluster must report first, and which attributes change.

import {
  authorityNames,
  createRotationMaterial,
  type Each,
  each,
  earliestExpiry,
  formatRotation,
  nextInstead,
  type Rotation,
  type RotationMaterial,
  rotationSet,
} from "../../clients/pki/rotation.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { Private } from "../../terraform/framework/resource.js";
import { known, unknown } from "../../terraform/framework/value.js";
import { behindIn, type TrustSeen, trustSeen } from "./rotation-progress.js";
import type { PkiValues } from "./schema.js";
import { decodePki } from "./schema.js";

const refused = (cluster: string, why: string): Diagnostic =>
  error("ca-rotation-refused", "Cannot continue the CA rotation", `Cluster ${cluster}: ${why} Nothing was changed.`, ["rotation"]);

/** A new cluster has nothing to rotate. A rotation number in its configuration becomes the generation of its first CAs. */
export function newClusterProblem(cluster: string, wanted: Rotation | null): readonly Diagnostic[] {
  if (wanted === null || wanted.state === "retire") return [];
  const done = formatRotation({ ...wanted, state: "retire" });
  return [
    refused(
      cluster,
      `rotation is ${formatRotation(wanted)}, but the CAs do not exist yet. Omit rotation, or set ${done} to create CAs with that number.`,
    ),
  ];
}

/** Why the rotation cannot move to `wanted` now; empty if it can, or if nothing changes. */
export function stepProblems(prior: PkiValues, wanted: Rotation | null, seen: TrustSeen | null): readonly Diagnostic[] {
  const { cluster, rotation: before, generation } = decodePki(prior);
  const instead = nextInstead(before, wanted);
  if (instead !== undefined) {
    const got = wanted === null ? "not set" : formatRotation(wanted);
    const was = before === null ? "no rotation has been applied yet" : `the last applied value is ${formatRotation(before)}`;
    return [refused(cluster, `rotation is ${got}, but ${was}. The states must be applied in order; set ${formatRotation(instead)}.`)];
  }
  if (wanted === null || wanted.state === "create" || before?.state === wanted.state) return [];
  const behind = before === null ? [] : behindIn(seen, before);
  if (behind.length > 0) {
    const need = wanted.state === "promote" ? "trusts the new CAs" : "uses only certificates from the new CAs";
    return [
      refused(
        cluster,
        `${wanted.state} requires that every node ${need}. ${behind.join(". ")}. Apply with ${formatRotation(before as Rotation)} again, then ${wanted.state}.`,
      ),
    ];
  }
  if (wanted.state === "retire" && generation !== wanted.number)
    return [refused(cluster, `boot documents do not contain the new CAs yet. Apply with ${formatRotation(before as Rotation)} once more.`)];
  const old = wanted.state === "retire" ? (seen?.oldDocuments ?? []) : [];
  if (old.length > 0)
    return [
      refused(
        cluster,
        `these machines have boot documents from before promote and could not rejoin: ${old.join(", ")}. Apply with ${formatRotation(before as Rotation)} until no update is pending (honest-paas converge), then retire.`,
      ),
    ];
  return [];
}

type Bundle = Readonly<Record<string, unknown>>;
const parse = <T>(json: PkiValues["bundle"]): T => JSON.parse(known(json) ?? "null") as T;

function withAuthorities(bundle: Bundle, { fresh, number }: RotationMaterial): Bundle {
  const pairs = authorityNames.flatMap((name) => [
    [`${name}_cert`, fresh[name].cert],
    [`${name}_key`, fresh[name].key],
  ]);
  return { ...bundle, ...Object.fromEntries(pairs), generation: number };
}

/**
 * Boot documents switch to the new CAs once every node uses them, because a machine that trusts only those can then reach every
 * peer. A forecast assumes that this is the case.
 */
export function documentsGetNewCas(prior: PkiValues, wanted: Rotation | null, held: Private): boolean {
  if (wanted?.state !== "promote") return false;
  return held.foreseen === true || (decodePki(prior).rotation?.state === "promote" && behindIn(trustSeen(held), wanted).length === 0);
}

export interface RotatedState {
  /** The attributes that are known at plan time. `bundle` is separate and has no updated leaf lifetime yet. */
  readonly attributes: Partial<PkiValues>;
  readonly bundle: Bundle;
}

/** The state after moving to `wanted`. Pure, so that plan and update agree. */
export function rotateState(prior: PkiValues, wanted: Rotation | null, generation: number): RotatedState {
  const bundle = parse<Bundle>(prior.bundle);
  const before = decodePki(prior).rotation;
  const stays = wanted === null || (before?.number === wanted.number && before.state === wanted.state);
  const next = parse<RotationMaterial | null>(prior.next);
  const documents = next !== null && generation === next.number ? withAuthorities(bundle, next) : bundle;
  const kept: Partial<PkiValues> = {
    ca_bundle: prior.ca_bundle ?? prior.ca_cert,
    generation,
    next: prior.next,
    rotation_set: prior.rotation_set,
  };
  if (stays) return { attributes: kept, bundle: documents };
  if (wanted.state === "create") return { attributes: { ...kept, ca_bundle: unknown, next: unknown, rotation_set: unknown }, bundle };
  if (next === null) throw new Error(`the state of honest_pki has rotation ${formatRotation(wanted)} but no new CAs`);
  const set = rotationSet(next, wanted.state);
  const { ca, client_ca, etcd_ca, front_proxy_ca } = next.fresh;
  const retired = wanted.state === "retire";
  const attributes: Partial<PkiValues> = {
    generation,
    ca_cert: ca.cert,
    ca_bundle: set.authorities.ca.trust,
    client_ca_cert: client_ca.cert + set.authorities.client_ca.chain,
    client_ca_key: client_ca.key,
    etcd_ca_cert: etcd_ca.cert,
    front_proxy_ca_cert: front_proxy_ca.cert,
    rotation_set: JSON.stringify(set),
    next: retired ? null : prior.next,
    ...(retired ? { expires_at: new Date(earliestExpiry(authorityNames.map((name) => next.fresh[name].cert))).toISOString() } : {}),
  };
  return { attributes, bundle: documents };
}

/** Generates the new CAs for the `create` state, at apply time. */
export function createNewCas(prior: PkiValues, wanted: Rotation, caHours: number): Partial<PkiValues> {
  const bundle = parse<Readonly<Record<string, string>>>(prior.bundle);
  const old: Each<{ cert: string; key: string }> = each((name) => ({
    cert: bundle[`${name}_cert`] ?? "",
    key: bundle[`${name}_key`] ?? "",
  }));
  const next = createRotationMaterial(decodePki(prior).cluster, wanted.number, caHours, old);
  const set = rotationSet(next, "create");
  return { ca_bundle: set.authorities.ca.trust, next: JSON.stringify(next), rotation_set: JSON.stringify(set) };
}
