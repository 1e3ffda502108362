// Lookups through a data source of the cloud's provider. Most lookups of a mapping are of this kind.

import { decimalText } from "../framework/decimal.js";
import { error } from "../framework/diagnostic.js";
import { BigDecimal, type ObjectValue, type Value } from "../framework/value.js";
import { hasErrors } from "./diagnostics.js";
import type { Lookup } from "./instance-types.js";

export interface DataLookup {
  readonly dataSource: string;
  /** The data source arguments that identify the object, such as its name, tag or fixed address. null: none is known. */
  readonly config: (wanted: ObjectValue) => ObjectValue | null;
  /** The attribute that holds the id or a list of ids, or a function that extracts them. @default "id" */
  readonly id?: string | ((found: ObjectValue, wanted: ObjectValue) => Value);
  /** Matches the data source's "not found" error. Any other error yields "unknown", never "none". */
  readonly none: RegExp;
  /** Matches its error for multiple results. @default it has no such error */
  readonly several?: RegExp;
  /** Returns false for an object with the same name but another owner. @default every object is ours */
  readonly ours?: (found: ObjectValue, wanted: ObjectValue) => boolean;
  readonly ready?: Lookup["ready"];
}

const idsOf = (value: Value | undefined): readonly string[] =>
  (Array.isArray(value) ? (value as readonly Value[]) : [value ?? null])
    // some data sources return as a number an id that the state has as a string
    .map((id) => (typeof id === "number" || id instanceof BigDecimal ? decimalText(id) : id))
    .filter((id): id is string => typeof id === "string" && id !== "");

export function dataLookup({ dataSource, config, id = "id", none, several, ours, ready }: DataLookup): Lookup {
  return {
    async find(vendor, wanted) {
      const lookupArgs = config(wanted);
      if (lookupArgs === null) {
        const detail = `${dataSource} needs the object's name or another identifying argument, and none is known.`;
        return { kind: "unknown", why: "nothing to go by", diagnostics: [error("lookup-impossible", "Cannot look up object", detail)] };
      }
      const { state, diagnostics } = await vendor.readData(dataSource, lookupArgs);
      if (hasErrors(diagnostics)) {
        const allMatch = (pattern: RegExp): boolean =>
          diagnostics.every((d) => d.severity !== "error" || pattern.test(`${d.summary}\n${d.detail}`));
        if (several && allMatch(several)) return { kind: "unknown", why: "several", diagnostics };
        return allMatch(none) ? { kind: "none" } : { kind: "unknown", diagnostics };
      }
      if (state === null || (ours && !ours(state, wanted))) return { kind: "none" };
      const ids = idsOf(typeof id === "string" ? state[id] : id(state, wanted));
      return ids.length === 0 ? { kind: "none" } : { kind: "ids", ids };
    },
    ...(ready ? { ready } : {}),
  };
}
