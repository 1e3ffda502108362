// The values of the tokens in a stack's addons. honest_spec does not see them, so they come from the state of each honest_addon.
import { addonPath } from "../../../constructs/iaas/addons.js";
import { isRecord } from "../../base/json.js";
import type { StackCluster } from "./stack.js";

/** In a stack, literal text has "$${" where a template has "${". */
const isTemplate = (value: unknown): value is string => typeof value === "string" && /(?<!\$)\$\{/.test(value);

function templateValues(json: unknown, state: unknown): readonly (readonly [string, unknown])[] {
  if (isTemplate(json)) return state === null || state === undefined ? [] : [[json, state]];
  return isRecord(json) && isRecord(state) ? Object.entries(json).flatMap(([key, item]) => templateValues(item, state[key])) : [];
}

/** Maps each template to its value. `stateOf` returns the attributes at an address. */
export function addonValues({ input, resources }: StackCluster, stateOf: (address: string) => unknown): ReadonlyMap<string, unknown> {
  const found = Object.entries(isRecord(input.addons) ? input.addons : {}).flatMap(([name, addon]) => {
    const placed = resources.get(addonPath(name));
    const own = Object.keys(isRecord(addon) ? addon : {}).map((field) => [field, placed?.json[field]]);
    return placed ? templateValues(Object.fromEntries(own), stateOf(placed.address)) : [];
  });
  return new Map(found);
}
