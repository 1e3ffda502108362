// Refuses a plan that gives a running cluster new CAs. Terraform plans a replacement, a tainted resource and a resource at a new address
// as a create without prior state, so no single call shows what is lost. The calls of one process are matched here instead, in whichever
// order they arrive.
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { Context, Resource } from "../../terraform/framework/resource.js";
import type { ObjectValue } from "../../terraform/framework/value.js";
import { isReplacementAllowed, replaceVariable } from "../shared/overrides.js";

/** A resource that holds the CAs of a cluster. */
export interface CaHolder {
  /** null if it is unknown until apply. */
  readonly cluster: string | null;
  /** Tells clusters of one name apart; null if it is unknown. */
  readonly place: string | null;
  readonly running: boolean;
}

export interface CaGuard<V = ObjectValue> {
  readonly holderOf: (value: V) => CaHolder;
  /** Whether a cluster's name usually changes together with the resource's address, as it does with a construct's ID. */
  readonly namedByAddress: boolean;
}

interface Sighting extends CaHolder {
  readonly type: string;
  /** The address is gone from the configuration. */
  readonly deleted: boolean;
}

interface Sightings {
  readonly existing: Map<string, Sighting>;
  readonly created: Sighting[];
}

const sightingsKey = "pki/sightings";

/** For the objects inside a managed resource, which is guarded as a whole. */
export const withoutCaGuard = (context: Context): Context => ({
  ...context,
  once: (key, make) => (key === sightingsKey ? make() : context.once(key, make)),
});

/** The error for a plan that replaces the CAs of `cluster`, unless the operator allowed it. `cause` says why and how to undo that. */
export function caReplacementRefusal(cluster: string, cause: string, path?: Diagnostic["path"]): readonly Diagnostic[] {
  if (isReplacementAllowed(cluster)) return [];
  return [
    error(
      "ca-replacement-refused",
      "Cannot replace the certificate authorities of a running cluster",
      `This plan would discard every CA of cluster ${cluster} and lock out its nodes and users. ${cause} ` +
        "For new CAs, rotate them (docs/guides/ca-rotation.md). " +
        `To give up the cluster, destroy it first with its old configuration, or set ${replaceVariable}=${cluster} for one run (docs/guides/changes.md).`,
      path,
    ),
  ];
}

function causeOf(old: Sighting, fresh: Sighting, { namedByAddress }: Pick<CaGuard, "namedByAddress">): string | null {
  const sameType = old.type === fresh.type;
  const sameName = old.cluster === fresh.cluster;
  const samePlace = old.place === null || fresh.place === null || old.place === fresh.place;
  if (!sameType)
    return sameName && old.deleted
      ? `It deletes the cluster's ${old.type} and creates a ${fresh.type}. To keep the cluster, migrate it (docs/guides/handover.md).`
      : null;
  if (old.deleted && (namedByAddress || (sameName && samePlace)))
    return (
      `It deletes the cluster's ${old.type} and creates one at another address. ` +
      "Restore the resource's name or the construct's ID and scope, or add moved blocks. If the new cluster is unrelated, remove the old one in a separate apply."
    );
  return sameName && samePlace
    ? `Its ${old.type} is tainted, or named by -replace or replace_triggered_by. Run terraform untaint on its address, or remove that option.`
    : null;
}

/** Adds the check to a resource. */
export function guardCas<V>(resource: Resource<V>, guard: CaGuard<V>): Resource<V> {
  const sightings = (context: Context): Sightings => context.once<Sightings>(sightingsKey, () => ({ existing: new Map(), created: [] }));
  const sighting = (value: V, deleted: boolean): Sighting => ({ ...guard.holderOf(value), type: resource.name, deleted });

  function refusal(olds: Iterable<Sighting>, created: readonly Sighting[]): readonly Diagnostic[] {
    return [...olds].flatMap((old) => {
      if (!old.running) return [];
      const [cause] = created.flatMap((fresh) => causeOf(old, fresh, guard) ?? []);
      return cause === undefined ? [] : caReplacementRefusal(old.cluster ?? "", cause);
    });
  }

  function noteExisting(state: V, deleted: boolean, context: Context): readonly Diagnostic[] {
    const { existing, created } = sightings(context);
    const seen = sighting(state, deleted);
    const key = JSON.stringify([seen.type, seen.cluster, seen.place]);
    // Terraform may plan a delete before the refresh that finds the cluster running.
    const earlier = existing.get(key) ?? seen;
    const old = { ...seen, deleted: deleted || earlier.deleted, running: seen.running || earlier.running };
    existing.set(key, old);
    return old.deleted ? refusal([old], created) : [];
  }

  function noteCreated(proposed: V, context: Context): readonly Diagnostic[] {
    const fresh = sighting(proposed, false);
    const { existing, created } = sightings(context);
    created.push(fresh);
    return refusal(existing.values(), [fresh]);
  }

  return {
    ...resource,
    // The refresh is the only call that shows the state of a tainted resource.
    async read(request, context) {
      const response = await resource.read(request, context);
      const refused = response.state === null ? [] : noteExisting(response.state, false, context);
      return refused.length > 0 ? { ...response, diagnostics: refused } : response;
    },
    async plan(request, context) {
      const { prior, proposed } = request;
      const refused = prior !== null ? noteExisting(prior, proposed === null, context) : proposed ? noteCreated(proposed, context) : [];
      if (refused.length > 0) return { planned: proposed, diagnostics: refused };
      return resource.plan ? resource.plan(request, context) : { planned: proposed };
    },
  };
}
