// As much of a vendor as a lookup asks.
import type { ObjectValue } from "../../../../provider/terraform/framework/value.js";
import type { Vendor } from "../../../../provider/terraform/shim/vendor.js";
import { vendorError } from "../../fixtures/vendor-diagnostic.js";

/** `answer`: to a read of a resource or of a data source; a text is an error. */
export function answering(
  answer: (asked: ObjectValue) => ObjectValue | string | null,
): Vendor & { readonly asked: readonly ObjectValue[] } {
  const asked: ObjectValue[] = [];
  const readData: Vendor["readData"] = async (_, config) => {
    asked.push(config);
    const said = answer(config);
    const rest = typeof said === "string" ? { state: null, diagnostics: [vendorError(said, "")] } : { state: said, diagnostics: [] };
    return { ...rest, private: new Uint8Array() };
  };
  const vendor: Partial<Vendor> = {
    readData,
    read: (type, { state }) => readData(type, state),
    schema: async () => ({ version: 0, block: { attributes: {}, blocks: {} }, type: { object: {} } }),
  };
  return { ...(vendor as Vendor), asked };
}
