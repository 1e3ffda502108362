import { expect, it } from "vitest";
import type { VendorResource } from "../../../../constructs/iaas/resource.js";
import { InventoryWriter } from "../../../../provider/composite/instance.js";
import { planAll } from "../../../../provider/composite/plan.js";
import { planAhead } from "../../../../provider/composite/plan-ahead.js";
import type { Provider } from "../../../../provider/terraform/framework/resource.js";
import type { Vendor } from "../../../../provider/terraform/shim/vendor.js";
import { inProcessVendor } from "../../../support/fakes/providers/in-process-vendor.js";
import { cloud, later, machine, net, plugin, quiet, turn } from "./plugin-fixture.js";

/** Plans ahead, then plans `wanted` as a later call would. `asked`: the types that the plugin planned in that call. */
async function afterPlanningAhead(wanted: readonly VendorResource[], isCloudType = (_: string) => true) {
  const writer = new InventoryWriter({});
  await turn(writer, [net, machine()]);
  const asked: string[] = [];
  const counting = async (): Promise<Vendor> => {
    const inner = inProcessVendor(cloud.provider as Provider, quiet);
    const plan: Vendor["plan"] = (type, request) => {
      asked.push(type);
      return inner.plan(type, request);
    };
    return { ...inner, plan };
  };
  const answers = { planned: new Map(), upgraded: new Map() };
  const input = (resources: readonly VendorResource[]) => {
    const vendor = plugin(counting, { answers });
    return { resources, inventory: later(writer).inventory(), vendorOf: () => vendor, outside: () => undefined };
  };
  await planAhead(input([net, machine()]), isCloudType);
  asked.length = 0;
  const { changes } = await planAll(input(wanted));
  return { asked, actions: changes.map(({ action }) => action) };
}

it("leaves the plugin nothing to plan if nothing has changed", async () => {
  expect(await afterPlanningAhead([net, machine()])).toEqual({ asked: [], actions: ["no-op", "no-op"] });
});

it("hides no change", async () => {
  expect(await afterPlanningAhead([net, machine({}, { size: 2 })])).toEqual({ asked: ["toy_machine"], actions: ["no-op", "update"] });
});

it("skips other types, and resolves references to them from the state", async () => {
  const { asked } = await afterPlanningAhead([net, machine()], (type) => type === "toy_machine");
  expect(asked).toEqual(["toy_net"]);
});
