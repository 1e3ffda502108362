// Lookups that need no data source.
import { hasUnknown } from "../../terraform/framework/value.js";
import { hasErrors } from "../../terraform/shim/diagnostics.js";
import type { Lookup } from "../../terraform/shim/instance-types.js";
import { stateOfMarks } from "../../terraform/shim/object.js";
import { by, text } from "./arguments.js";

export interface KnownId {
  /** Separator between the parts of the id. @default "" */
  readonly joint?: string;
  /** Additional arguments that the provider's read uses. @default none */
  readonly readBy?: readonly string[];
}

/** For types whose id the provider builds from the arguments `parts`: a read shows whether the object exists. */
export function withKnownId(type: string, parts: readonly string[], { joint = "", readBy = [] }: KnownId = {}): Lookup {
  const marks = [...parts, ...readBy];
  return {
    marks,
    async find(vendor, wanted) {
      const known = by(...parts)(wanted);
      if (known === null) return { kind: "unknown", why: "nothing to go by", diagnostics: [] };
      const given = Object.entries(wanted).filter(([name, value]) => marks.includes(name) && !hasUnknown(value));
      const probe = await stateOfMarks(vendor, type, { ...Object.fromEntries(given), id: Object.values(known).join(joint) });
      const { state, diagnostics } = await vendor.read(type, { state: probe.value, private: probe.private });
      if (hasErrors(diagnostics)) return { kind: "unknown", diagnostics };
      const id = text(state?.id);
      return id === null ? { kind: "none" } : { kind: "ids", ids: [id] };
    },
  };
}

/** For an attachment whose create is idempotent and that is deleted with its parent: it needs no lookup. */
export const idempotentCreate: Lookup = { find: async () => ({ kind: "none" }) };
