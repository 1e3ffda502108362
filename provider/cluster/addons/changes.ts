// What a new rendering changes, for the plan. It names objects and fields, never values.
import { describeKey, identityOf, type KubeObject, keyOf } from "../../clients/kube/object.js";
import { changedFields } from "./drift.js";
import { isKept } from "./prune.js";

const byIdentity = (objects: readonly KubeObject[]): ReadonlyMap<string, KubeObject> =>
  new Map(objects.map((object) => [identityOf(keyOf(object)), object]));

export function describeChanges(before: readonly KubeObject[], after: readonly KubeObject[]): readonly string[] {
  const old = byIdentity(before);
  const now = byIdentity(after);
  const applied = [...now].flatMap(([identity, object]) => {
    const earlier = old.get(identity);
    if (!earlier) return [`add ${describeKey(keyOf(object))}`];
    const fields = changedFields(earlier, object);
    return fields === null ? [] : [`change ${describeKey(keyOf(object))}: ${fields}`];
  });
  const dropped = [...old].filter(([identity]) => !now.has(identity)).map(([, object]) => object);
  return [...applied, ...dropped.map((object) => `${isKept(object) ? "stop managing" : "delete"} ${describeKey(keyOf(object))}`)];
}
