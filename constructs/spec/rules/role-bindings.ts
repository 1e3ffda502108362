// Validates role bindings.
import type { Problem } from "../problem.js";
import { hasReference } from "../reference.js";

/** A binding in the spec or in honest_barrier. */
export interface RoleBinding {
  readonly group?: string | null;
  readonly user?: string | null;
  readonly cluster_role: string;
  /** Absent or null for the whole cluster. An empty list grants nothing. */
  readonly namespaces?: readonly string[] | null;
}

export const roleBindingProblems = (bindings: readonly RoleBinding[], path: Problem["path"]): readonly Problem[] =>
  bindings.flatMap((binding, n) => {
    // A reference can stand for whole bindings.
    if (hasReference(binding)) return [];
    const { group = null, user = null } = binding;
    if (group === null && user === null)
      return [{ code: "field.missing", path: [...path, n, "group"], message: "is required without user", fix: "set group or user" }];
    if (group === null || user === null) return [];
    return [{ code: "binding.both", path: [...path, n, "user"], message: "cannot be combined with group", fix: "use two bindings" }];
  });
