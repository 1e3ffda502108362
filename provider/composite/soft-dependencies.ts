// Adds optional ordering constraints to a dependency graph, unless they would form a cycle. Pure.

interface Waits {
  readonly id: string;
  readonly after: readonly string[];
}

/** `id` should run after `after`. Both must be in the graph. */
export interface SoftDependency {
  readonly id: string;
  readonly after: string;
}

/** Adds the constraints in the given order and skips any that would close a cycle. */
export function addSoftDependencies<T extends Waits>(order: readonly T[], dependencies: readonly SoftDependency[]): readonly T[] {
  const after = new Map(order.map((one) => [one.id, new Set(one.after)]));
  const waitsFor = (id: string, other: string, seen = new Set<string>()): boolean => {
    if (id === other) return true;
    if (seen.has(id)) return false;
    seen.add(id);
    return [...(after.get(id) ?? [])].some((next) => waitsFor(next, other, seen));
  };
  for (const dependency of dependencies) if (!waitsFor(dependency.after, dependency.id)) after.get(dependency.id)?.add(dependency.after);
  return order.map((one) => ({ ...one, after: [...(after.get(one.id) ?? [])] }));
}
