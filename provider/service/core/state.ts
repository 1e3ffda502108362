// Reads the few facts that the service needs from a Terraform state.

import type { Json } from "../../base/json.js";
import type { Outputs } from "./model.js";

export interface StateEntry {
  readonly attributes: Json;
  readonly tainted: boolean;
}

interface StateFile {
  readonly resources?: readonly {
    readonly mode: string;
    readonly type: string;
    readonly name: string;
    readonly instances: readonly { readonly attributes?: Json; readonly status?: string }[];
  }[];
}

/** The managed resources by address. `text` is null before the first run. */
export function stateEntries(text: string | null): ReadonlyMap<string, StateEntry> {
  const { resources = [] } = JSON.parse(text ?? "{}") as StateFile;
  return new Map(
    resources.flatMap(({ mode, type, name, instances: [instance] }) =>
      mode === "managed" && instance
        ? [[`${type}.${name}`, { attributes: instance.attributes ?? {}, tainted: instance.status === "tainted" }] as const]
        : [],
    ),
  );
}

export function outputsOf({ attributes: { endpoint, certificate_authority: authority } }: StateEntry): Outputs {
  const data = (authority as Json | null | undefined)?.data;
  return { ...(typeof endpoint === "string" ? { endpoint } : {}), ...(typeof data === "string" ? { certificateAuthority: data } : {}) };
}
