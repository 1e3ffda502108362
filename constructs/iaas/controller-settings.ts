// The settings and credentials that all clouds' controllers get from cloud_integration. provider/cluster/components/cloud-controllers reads them.

import type { ClusterSpec } from "../spec/gen/spec.js";
import { isReference, markOf } from "../spec/reference.js";
import { type Args, present } from "./resource.js";

/** Settings are one flat map, so the entries of a map in the spec become "tag.KEY". */
export function prefixed(prefix: string, entries: object | null | undefined): Args {
  if (!isReference(entries))
    return present(Object.fromEntries(Object.entries(entries ?? {}).map(([key, value]) => [`${prefix}.${key}`, value])));
  const source = ["{for key, value in ", ' : join(".", [', ", key]) => value}"];
  return { [markOf({ source, operands: [entries, prefix] }, "map")]: "" };
}

/** The result of a mapping's `integration`, with its own `settings`. */
export function controllerSettings({ cloud_integration: wanted }: ClusterSpec, settings: Args): { settings: Args; credentials?: Args } {
  const credentials = present({ ...wanted?.credentials });
  return {
    settings: { ...settings, ca: wanted?.endpoints?.ca || null, ...prefixed("image", wanted?.images) },
    ...(Object.keys(credentials).length > 0 ? { credentials } : {}),
  };
}
