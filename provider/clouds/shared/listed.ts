// Finds objects that no data source finds by name, through the list that a parent object has of them. The parent is read by id.
import { error } from "../../terraform/framework/diagnostic.js";
import type { ObjectValue } from "../../terraform/framework/value.js";
import { hasErrors } from "../../terraform/shim/diagnostics.js";
import type { Found, Lookup } from "../../terraform/shim/instance-types.js";
import { stateOfMarks } from "../../terraform/shim/object.js";
import type { Vendor, VendorState } from "../../terraform/shim/vendor.js";

export interface ListedIn {
  /** Type of the parent. */
  readonly type: string;
  /** The parent's id; null if unknown, which makes the lookup impossible. */
  readonly id: (wanted: ObjectValue) => string | null;
  /** Ids in the parent's list that may be the wanted object. */
  readonly candidates: (parent: ObjectValue, wanted: ObjectValue) => readonly string[];
  /** For a list that has only ids: whether a candidate is the wanted object. @default every candidate is */
  readonly is?: (object: ObjectValue, wanted: ObjectValue) => boolean;
  readonly ready?: Lookup["ready"];
}

/** `type`: the type of the listed objects. */
export function listedIn(type: string, { ready, ...list }: ListedIn): Lookup {
  return {
    async find(vendor, wanted, known = []) {
      const id = list.id(wanted);
      if (id === null) return { kind: "unknown", why: "nothing to go by", diagnostics: [parentUnknown(type, list.type)] };
      const parent = await read(vendor, list.type, { id });
      if (hasErrors(parent.diagnostics)) return { kind: "unknown", diagnostics: parent.diagnostics };
      if (parent.state === null) return { kind: "none" };
      const candidates = list.candidates(parent.state, wanted).filter((one) => !known.includes(one));
      return among(vendor, type, candidates, wanted, list.is);
    },
    ...(ready ? { ready } : {}),
  };
}

async function among(vendor: Vendor, type: string, candidates: readonly string[], wanted: ObjectValue, is: ListedIn["is"]): Promise<Found> {
  const ids: string[] = [];
  for (const id of candidates) {
    if (is) {
      const one = await read(vendor, type, { id });
      if (hasErrors(one.diagnostics)) return { kind: "unknown", diagnostics: one.diagnostics };
      if (one.state === null || !is(one.state, wanted)) continue;
    }
    ids.push(id);
  }
  return ids.length === 0 ? { kind: "none" } : { kind: "ids", ids };
}

async function read(vendor: Vendor, type: string, known: ObjectValue): Promise<VendorState> {
  const probe = await stateOfMarks(vendor, type, known);
  return vendor.read(type, { state: probe.value, private: probe.private });
}

const parentUnknown = (type: string, parent: string) =>
  error(
    "lookup-parent-unknown",
    "Cannot look up cloud resource",
    `A ${type} can be found only through its ${parent}, whose ID is unknown.`,
  );
