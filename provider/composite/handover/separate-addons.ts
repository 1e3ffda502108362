// The honest_addon resources that refer to a honest_cluster. They are handed over as addons of its spec: left behind, they would lose
// their cluster.
import { addonPath, addonType } from "../../../constructs/iaas/addons.js";
import { barrierName } from "../../../constructs/iaas/honest-resources.js";
import type { Json } from "../../base/json.js";
import { isRecord } from "../../base/json.js";
import type { ObjectValue, Value } from "../../terraform/framework/value.js";
import { addonInputs } from "../attributes.js";
import { plainInputs } from "../input.js";
import type { Inventory } from "../instance.js";
import type { StateInstance } from "./state-file.js";

interface Separate {
  readonly address: string;
  readonly instance: StateInstance;
  readonly attributes: ObjectValue;
}

const nameOf = ({ attributes }: Separate): string => String(attributes.addon_name);

/** The cluster's input and objects with the addons among them. */
export function withAddons(
  input: Json,
  objects: Inventory,
  addons: readonly Separate[],
): { readonly input: Json; readonly objects: Inventory } {
  if (addons.length === 0) return { input, objects };
  const needs = ({ instance }: Separate): readonly string[] =>
    addons.filter(({ address }) => instance.dependencies?.includes(address)).map(nameOf);
  const { binaries = null, ca = null } = isRecord(input.mirror) ? input.mirror : {};
  const cluster = {
    cluster: null,
    access: objects[barrierName]?.current?.attributes.access ?? null,
    mirror: (binaries && { binaries, ca }) as Value,
  };
  const inputs = addons.map((addon) => [
    nameOf(addon),
    { ...plainInputs(addonInputs, addon.attributes), ...(needs(addon).length > 0 ? { depends_on: needs(addon) } : {}) },
  ]);
  const entries = addons.map((addon) => {
    const dependencies = [barrierName, ...needs(addon).map(addonPath)];
    const current = {
      type: addonType,
      schema_version: addon.instance.schema_version,
      attributes: { ...addon.attributes, ...cluster },
      private: {},
      dependencies,
    };
    return [addonPath(nameOf(addon)), { current, deposed: [] }];
  });
  return {
    input: { ...input, addons: { ...(isRecord(input.addons) ? input.addons : {}), ...Object.fromEntries(inputs) } },
    objects: { ...objects, ...Object.fromEntries(entries) },
  };
}
