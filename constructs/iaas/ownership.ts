// Tags each new cloud object with the ID of the Terraform state that creates it, and finds the objects of other states that have the
// cluster's name. See docs/decisions/0094-ownership.md.
import type { Context, Mapping, Ownership } from "./mapping.js";
import { type Arg, type Args, isRef, isText, ref, refsIn, type VendorResource } from "./resource.js";

export const stateSource: VendorResource = { type: "honest_state", name: "shared/state", data: true, args: {} };
export const stateId = ref(stateSource.name, "id");

/** The key of the tag, where a cloud allows dots in its prefix. */
export const stateTag = "honest-paas.dev/state";

/** The steps of a path in the syntax of `ignore_changes`: `metadata[0].labels["a.b"]`. */
export const stepsOfPath = (path: string): readonly (string | number)[] =>
  [...path.matchAll(/\["([^"]+)"\]|\[(\d+)\]|(\w+)/g)].map(([, key, index, name]) => key ?? name ?? Number(index));

function withArg(at: Arg | undefined, [step, ...rest]: readonly (string | number)[], value: Arg): Arg {
  if (step === undefined) return value;
  if (typeof step === "number") return (at as readonly Arg[]).map((item, n) => (n === step ? withArg(item, rest, value) : item));
  return { ...(at as Args | undefined), [step]: withArg((at as Args | undefined)?.[step], rest, value) };
}

/** Sets the argument at `path` for a create only, so that neither an upgrade nor a state that moves changes an existing object. */
export function withStateAt(resource: VendorResource, path: string, value: Arg = stateId): VendorResource {
  const ignored = resource.lifecycle?.ignoreChanges ?? [];
  const steps = stepsOfPath(path);
  return {
    ...resource,
    args: withArg(resource.args, steps, value) as Args,
    lifecycle: { ...resource.lifecycle, ignoreChanges: ignored.includes(String(steps[0])) ? ignored : [...ignored, path] },
  };
}

/** The paths that `withStateAt` added to a resource's `ignoreChanges`. */
export const stateTagPaths = ({ args, lifecycle }: VendorResource): readonly string[] =>
  (lifecycle?.ignoreChanges ?? []).filter((path) => {
    const value = stepsOfPath(path).reduce<Arg | undefined>((at, step) => (at as Args | undefined)?.[step], args) ?? null;
    return (isRef(value) || isText(value)) && refsIn(value).includes(stateSource.name);
  });

export const withStateTags = (resources: readonly VendorResource[], { ownership }: Mapping): readonly VendorResource[] =>
  ownership ? [stateSource, ...resources.map((resource) => (resource.data ? resource : ownership.tag(resource)))] : resources;

export const withoutOwnership = ({ ownership: _, ...mapping }: Mapping): Mapping => mapping;

export interface NameCheck {
  readonly sources: readonly VendorResource[];
  /** honest_barrier's `name_check`. */
  readonly args: Args;
}

/** Lists the objects with the cluster's name twice, because most data sources return no tags: all of them, and those of this state. */
export function nameCheck(resources: readonly VendorResource[], ownership: Ownership, context: Context): NameCheck {
  const listed = (folder: string, state: Arg) =>
    ownership.lookups(context, state).map(({ name, type, args, ids }) => {
      const source: VendorResource = { type, name: `name-check/${folder}/${name}`, data: true, args };
      return { source, ids: ref(source.name, ids) };
    });
  const found = listed("all", null);
  const tagged = listed("tagged", stateId);
  return {
    sources: [...(ownership.lookupInputs ?? []), ...[...found, ...tagged].map(({ source }) => source)],
    args: {
      found: found.map(({ ids }) => ids),
      tagged: tagged.map(({ ids }) => ids),
      own: resources.flatMap((resource) => (resource.data ? [] : (ownership.idOf(resource) ?? []))),
      state: stateId,
    },
  };
}
