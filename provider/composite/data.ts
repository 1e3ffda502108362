// Data sources of a cloud mapping. They are read at every plan and never stored.
import type { VendorResource } from "../../constructs/iaas/resource.js";
import { type Diagnostic, error } from "../terraform/framework/diagnostic.js";
import { hasUnknown, type ObjectValue } from "../terraform/framework/value.js";
import { type LookUp, resolveArgs } from "./resolve.js";
import type { Vendor } from "./vendor.js";

export interface DataRead {
  /** null: the diagnostics say why. */
  readonly state: ObjectValue | null;
  readonly diagnostics: readonly Diagnostic[];
}

export async function readData(vendor: Vendor, { type, name, args }: VendorResource, lookUp: LookUp): Promise<DataRead> {
  const resolvedArgs = resolveArgs(args, lookUp);
  if (Object.values(resolvedArgs).some(hasUnknown)) {
    const detail = `${name} (data source ${type}) depends on a value that is known only after apply, but managed resources need it at plan time. This is a bug in the mapping for this cloud; please report it.`;
    return { state: null, diagnostics: [error("data-source-unknown", "Data source cannot be read at plan time", detail)] };
  }
  if (!vendor.data) throw new TypeError(`the provider of ${type} has no data sources`);
  const { state, diagnostics } = await vendor.data(type, resolvedArgs);
  if (state !== null || diagnostics.some((d) => d.severity === "error")) return { state, diagnostics };
  return {
    state,
    diagnostics: [
      ...diagnostics,
      error("data-source-empty", "Data source returned no result", `${name} (data source ${type}) found nothing.`),
    ],
  };
}
