// A cloud in memory behind the port of provider/composite: objects with ids, one argument that changes in place, one that
// does not, and the refusal that every real cloud has: what is in use cannot be deleted.

import type { ApplyCall, Vendor, VendorResult } from "../../../../provider/composite/vendor.js";
import { error } from "../../../../provider/terraform/framework/diagnostic.js";
import { equalValues } from "../../../../provider/terraform/framework/equal.js";
import { hasUnknown, type ObjectValue, unknown } from "../../../../provider/terraform/framework/value.js";

export interface FakeVendor extends Vendor {
  /** By id. */
  readonly objects: Map<string, ObjectValue>;
  /** "create a", "delete a" in the order in which they began. */
  readonly calls: string[];
  /** Calls that fail, "create a"; "half create a" leaves an object all the same, "lost create a" does not say whether it does. */
  readonly failing: Set<string>;
}

/** Arguments of every type: `name`, `value` (in place), `fixed` (replaces), `needs` (ids of others; replaces). */
export function fakeVendor(): FakeVendor {
  const objects = new Map<string, ObjectValue>();
  const calls: string[] = [];
  const failing = new Set<string>();
  let made = 0;
  const refused = (what: string, state: ObjectValue | null): VendorResult => ({
    state,
    private: {},
    diagnostics: [error("fake-refusal", "Refused", what)],
  });
  const good = (state: ObjectValue | null): VendorResult => ({ state, private: { seen: made }, diagnostics: [] });
  const users = (id: string): readonly string[] =>
    [...objects].filter(([, { needs }]) => Array.isArray(needs) && needs.includes(id)).map(([, { name }]) => String(name));

  async function apply({ prior, planned }: ApplyCall): Promise<VendorResult> {
    const verb = planned === null ? "delete" : prior === null ? "create" : "update";
    const what = `${verb} ${String((planned ?? prior)?.name)}`;
    calls.push(what);
    await new Promise((done) => setImmediate(done));
    if (failing.has(`lost ${what}`)) return refused(what, null);
    if (failing.has(what)) return { ...refused(what, prior), none: prior === null };
    if (planned === null) {
      const id = String(prior?.id);
      const inUse = users(id);
      if (inUse.length > 0) return refused(`${what}: in use by ${inUse.join(", ")}`, prior);
      objects.delete(id);
      return good(null);
    }
    if (hasUnknown({ ...planned, id: null })) return refused(`${what}: something is not known`, prior);
    const missing = (planned.needs as readonly string[]).filter((id) => !objects.has(id));
    if (missing.length > 0) return refused(`${what}: ${missing.join(", ")} is not there`, prior);
    const state = { ...planned, id: prior?.id ?? `id-${++made}` };
    objects.set(String(state.id), state);
    return failing.has(`half ${what}`) ? refused(what, state) : good(state);
  }

  return {
    objects,
    calls,
    failing,
    schemaVersion: () => 0,
    config: (_type, args) => ({
      name: args.name ?? null,
      value: args.value ?? null,
      fixed: args.fixed ?? null,
      needs: args.needs ?? [],
      id: null,
    }),
    upgrade: (_type, attributes) => attributes,
    equal: (_type, a, b) => equalValues(a, b),
    async plan({ prior, config }) {
      if (config === null) return { planned: null, replace: false, private: {}, diagnostics: [] };
      const differs = (name: string): boolean => !equalValues(config[name] ?? null, prior?.[name] ?? null);
      const replace = prior !== null && (differs("fixed") || differs("needs"));
      return {
        planned: { ...config, id: prior === null || replace ? unknown : (prior.id ?? null) },
        replace,
        private: {},
        diagnostics: [],
      };
    },
    apply,
    async read({ state, private: held }) {
      return { state: objects.get(String(state.id)) ?? null, private: held, diagnostics: [] };
    },
  };
}
