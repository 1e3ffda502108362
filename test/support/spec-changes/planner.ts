// Plans a change to a running cluster in process: the resources of the constructs, this provider's real plan functions, and the clouds'
// rules for replacement.

import type { VendorResource } from "../../../constructs/iaas/resource.js";
import type { ClusterSpec } from "../../../constructs/spec/gen/spec.js";
import { clientOver } from "../../../provider/clients/kube/client.js";
import { failed } from "../../../provider/clients/kube/outcome.js";
import { evaluateWhole } from "../../../provider/composite/evaluate.js";
import { forecast } from "../../../provider/composite/forecast.js";
import { dependenciesOf, inOrder } from "../../../provider/composite/graph.js";
import { inProcessVendor } from "../../../provider/composite/in-process.js";
import type { Inventory, InventoryEntry } from "../../../provider/composite/instance.js";
import { configOf, type Plan, planAll } from "../../../provider/composite/plan.js";
import { resolveArgs } from "../../../provider/composite/resolve.js";
import type { Vendor, VendorOf } from "../../../provider/composite/vendor.js";
import { loadProvider } from "../../../provider/provider.js";
import { withoutCaGuard } from "../../../provider/resources/pki/replacement.js";
import { portOutputs, tenantOf } from "../../../provider/resources/slot/schema.js";
import { honestState } from "../../../provider/resources/state/data-source.js";
import type { Diagnostic } from "../../../provider/terraform/framework/diagnostic.js";
import type { Context } from "../../../provider/terraform/framework/resource.js";
import { isUnknown, type ObjectValue } from "../../../provider/terraform/framework/value.js";
import { testContext } from "../fixtures/context.js";
import { partial } from "../fixtures/values.js";
import { assignedValue, cloudVendor } from "./cloud-vendor.js";

/** The plans of a hosted control plane ask its management cluster. */
const unreachable = clientOver(
  { send: async () => failed({ kind: "unreachable", message: "no cluster runs" }), close: async () => undefined },
  "",
);

/** What a slot has once it is created. */
const slotOutputs = (slot: ObjectValue): ObjectValue => ({
  ...portOutputs(tenantOf(partial(slot)), tenantOf(partial(slot)).portSet, {
    api: 30_000,
    konnectivity: 30_001,
    "peer-a": 30_002,
    "peer-b": 30_003,
    "peer-c": 30_004,
  }),
  slot: 0,
  storage_class: null,
  node_selector: {},
  in_sync: true,
});

export async function vendors(): Promise<VendorOf> {
  // The plan of honest_addon would download the samples' charts. Its schema alone decides what replaces it.
  const resources = (await loadProvider()).resources.map(({ plan, ...rest }) =>
    plan && rest.name !== "honest_addon" ? { ...rest, plan } : rest,
  );
  const context = withoutCaGuard(testContext());
  // The same for the chart of a pod network, which honest_barrier renders only to validate it.
  const once: Context["once"] = (key, make) => {
    if (key.startsWith("pod-network/")) return Promise.resolve([]) as never;
    return key.startsWith("cluster/client/") ? (unreachable as never) : context.once(key, make);
  };
  const own = inProcessVendor(resources, { ...context, once }, [honestState]);
  return (type) => (type.startsWith("honest_") ? own : cloudVendor);
}

export const errorsIn = (diagnostics: readonly Diagnostic[]): readonly Diagnostic[] =>
  diagnostics.filter(({ severity }) => severity === "error");

/** Only the resources whose apply does no I/O are applied; the others keep their unknown values. */
async function stateOf(vendor: Vendor, { type, name }: VendorResource, config: ObjectValue, prior: ObjectValue | null) {
  const { planned, diagnostics } = await vendor.plan({ type, prior, config, private: {} });
  const applied = ["honest_pki", "honest_boot"].includes(type)
    ? await vendor.apply({ type, name, known: [], prior, planned, config, private: {} })
    : { state: planned, diagnostics: [] };
  const [failure] = errorsIn([...diagnostics, ...applied.diagnostics]);
  if (failure || applied.state === null) throw new Error(`${name}: ${failure?.detail}`);
  return applied.state;
}

/** The state of a ready cluster, with made-up IDs. */
export async function runningCluster(spec: ClusterSpec): Promise<Inventory> {
  const vendorOf = await vendors();
  const values = new Map<string, ObjectValue>();
  const inventory: Record<string, InventoryEntry> = {};
  const lookUp = (name: string): ObjectValue | undefined => values.get(name);
  for (const resource of inOrder(evaluateWhole(spec).resources)) {
    const { name, type } = resource;
    const vendor = vendorOf(type);
    if (resource.data) {
      values.set(name, (await vendor.data?.(type, resolveArgs(resource.args, lookUp)))?.state ?? {});
      continue;
    }
    const { config } = await configOf(vendor, resource, null, lookUp, () => "1a2b3");
    const rotating = type === "honest_pki" && spec.certificates.rotation?.state === "create";
    const prior = rotating ? await stateOf(vendor, resource, { ...config, rotation: null }, null) : null;
    const filled = Object.entries(await stateOf(vendor, resource, config, prior)).map(([key, value]) => [
      key,
      isUnknown(value) ? assignedValue(key, name) : value,
    ]);
    const attributes: ObjectValue = {
      ...Object.fromEntries(filled),
      ...(type === "honest_pki" ? { born: true } : {}),
      ...(type === "honest_hosted_slot" ? slotOutputs(config) : {}),
    };
    values.set(name, attributes);
    const schema_version = await vendor.schemaVersion(type);
    const trust = rotating ? { trust: { unreachable: null, rotation: config.rotation, behind: [], oldDocuments: [] } } : {};
    const current = { type, schema_version, attributes, private: { complete: true, ...trust }, dependencies: dependenciesOf(resource) };
    inventory[name] = { current, deposed: [] };
  }
  return inventory;
}

/** "whole": with every rolling update carried out. "blocked": while the cluster is unreachable, so that no rolling update may start. */
export async function planChange(inventory: Inventory, spec: ClusterSpec, how: "whole" | "blocked" = "whole"): Promise<Plan> {
  const input = { resources: evaluateWhole(spec).resources, inventory, vendorOf: await vendors(), outside: () => undefined };
  return how === "whole" ? forecast(input) : planAll(input);
}
