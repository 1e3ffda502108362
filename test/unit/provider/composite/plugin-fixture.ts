// An in-process cloud provider with two resource types, behind the adapter of provider/composite/plugin.ts.
import { beforeEach, expect } from "vitest";
import { ref, type VendorResource } from "../../../../constructs/iaas/resource.js";
import type { LookupOf } from "../../../../provider/clouds/shared/lookups.js";
import { type Inventory, InventoryWriter } from "../../../../provider/composite/instance.js";
import { type PluginOptions, pluginVendor } from "../../../../provider/composite/plugin.js";
import { type Reconciled, reconcile } from "../../../../provider/composite/reconcile.js";
import type { Provider } from "../../../../provider/terraform/framework/resource.js";
import type { Found } from "../../../../provider/terraform/shim/instance-types.js";
import { type Vendor, VendorLost } from "../../../../provider/terraform/shim/vendor.js";
import { createVendorPool } from "../../../../provider/terraform/shim/vendor-pool.js";
import { type FakeProvider, fakeProvider } from "../../../support/fakes/providers/from-schema.js";
import { inProcessVendor } from "../../../support/fakes/providers/in-process-vendor.js";
import { forgetfulJournal, toy as schema } from "../../../support/fakes/providers/toy-vendor.js";
import { testClock } from "../../../support/harness/clock.js";

export const quiet = () => undefined;
export let cloud: FakeProvider;
export let events: string[];
/** Creates of these names reach the cloud and lose their answer. */
export let losing: Set<string>;
/** What a test may replace: the result of lookups, and the journal. */
export const given = { found: (_name: string): Found => ({ kind: "none" }), journal: forgetfulJournal() };

beforeEach(() => {
  events = [];
  losing = new Set();
  given.found = () => ({ kind: "none" });
  given.journal = forgetfulJournal();
  cloud = fakeProvider(
    ["toy_net", "toy_machine"].map((name) => ({ name, schema })),
    {
      seen: (event, { name }) => void events.push(`${event} ${String(name).replace(/-[0-9a-f]{5}$/, "-xxxxx")}`),
    },
  );
});

export const lookups: LookupOf = () => ({ lookup: { find: async (_, { name }) => given.found(String(name)) }, part: false });

export function plugin(start?: () => Promise<Vendor>, over: Partial<PluginOptions> = {}) {
  const signal = new AbortController().signal;
  const usual = async (): Promise<Vendor> => {
    const inner = inProcessVendor(cloud.provider as Provider, quiet);
    return {
      ...inner,
      async apply(type, request) {
        const answer = await inner.apply(type, request);
        if (losing.delete(String(request.planned?.name))) throw new VendorLost("it died", "panic: boom");
        return answer;
      },
    };
  };
  const vendors = createVendorPool(start ?? usual, (vendor) => vendor.configure({}));
  const timing = { settleMs: 0, pollMs: 1, readyMs: 100 };
  return pluginVendor({
    vendors,
    journal: async () => given.journal,
    settled: async () => undefined,
    facts: { lookups, swept: [], lists: {} },
    noted: () => new Map(),
    log: quiet,
    signal,
    timing,
    ...over,
  });
}

export const net: VendorResource = { type: "toy_net", name: "network", args: { name: "demo" } };
export const machine = (over: Partial<VendorResource> = {}, args = {}): VendorResource => ({
  type: "toy_machine",
  name: "machine",
  args: { name: "demo-a", net: ref("network", "id"), size: 1, ...args },
  ...over,
});

export const turn = (writer: InventoryWriter, resources: readonly VendorResource[], vendor = plugin()): Promise<Reconciled> =>
  reconcile({
    resources,
    writer,
    signal: new AbortController().signal,
    log: quiet,
    tracksCluster: () => true,
    vendorsOf: () => () => vendor,
    outside: () => undefined,
    clock: testClock(),
  });
/** As another run of the provider finds it. */
export const later = (writer: InventoryWriter): InventoryWriter =>
  new InventoryWriter(JSON.parse(JSON.stringify(writer.inventory())) as Inventory);
export const errorsOf = ({ diagnostics }: Reconciled) =>
  diagnostics.filter((d) => d.severity === "error").map((d) => `${d.summary}: ${d.detail}`);
export const did = (reconciled: Reconciled) => {
  expect(errorsOf(reconciled)).toEqual([]);
  return Object.fromEntries(reconciled.did);
};
