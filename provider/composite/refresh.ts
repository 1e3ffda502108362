// Refreshes the inventory. An object is removed only if its provider reports it missing, never because of an error.
import type { Diagnostic } from "../terraform/framework/diagnostic.js";
import type { Instance, InventoryWriter } from "./instance.js";
import type { VendorOf } from "./vendor.js";
import { catchVendorErrors } from "./vendor-errors.js";
import { walk } from "./walk.js";

export interface RefreshInput {
  readonly writer: InventoryWriter;
  readonly vendorOf: VendorOf;
  readonly signal: AbortSignal;
  /** Selects the objects to refresh. @default all */
  readonly only?: (instance: Instance) => boolean;
  readonly limit?: number;
}
export interface Refreshed {
  readonly diagnostics: readonly Diagnostic[];
  /** Names of the objects that no longer exist. */
  readonly gone: readonly string[];
}

export async function refreshAll({ writer, vendorOf, signal, only = () => true, limit = 10 }: RefreshInput): Promise<Refreshed> {
  const gone: string[] = [];
  const steps = writer.names().flatMap((name) => {
    const instance = writer.current(name);
    if (!instance || instance.tainted || !only(instance)) return [];
    const run = async (): Promise<readonly Diagnostic[]> => {
      const { type, private: held } = instance;
      const vendor = vendorOf(type);
      const state = await vendor.upgrade(type, instance.attributes, instance.schema_version);
      const answer = await vendor.read({ type, state, private: held });
      if (answer.state === null) gone.push(name);
      const kept = answer.state && {
        ...instance,
        schema_version: await vendor.schemaVersion(type),
        attributes: answer.state,
        private: answer.private,
      };
      writer.seen(name, kept);
      return answer.diagnostics;
    };
    return [{ id: name, after: [], run: () => catchVendorErrors(run) }];
  });
  const { done } = await walk(steps, { limit, signal, good: () => true });
  return { diagnostics: deduplicate(done.flatMap(({ result }) => result)), gone };
}

/** Removes duplicates: several objects often report the same problem of their cluster. */
export function deduplicate(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const seen = new Set<string>();
  return diagnostics.filter(({ severity, summary, detail }) => {
    const key = JSON.stringify([severity, summary, detail]);
    return !seen.has(key) && seen.add(key);
  });
}
