// Plans the cloud's objects as they are stored, while a refresh waits for the cloud. The result is dropped, but the plugin's answers are
// cached, so the plan that follows asks again only about objects that have changed. Terraform overlaps plain resources in the same way.
import { type PlanInput, planAll } from "./plan.js";

/** `isCloudType` must exclude this provider's own types, whose plans record facts for the rest of the run. */
export async function planAhead(
  { resources, inventory, vendorOf, outside }: Pick<PlanInput, "resources" | "inventory" | "vendorOf" | "outside">,
  isCloudType: (type: string) => boolean,
): Promise<void> {
  const existing = resources.filter(({ name, type, data }) => data || (isCloudType(type) && inventory[name]?.current));
  const stored = existing.flatMap(({ name }) => (inventory[name]?.current ? [[name, { ...inventory[name], deposed: [] }] as const] : []));
  await planAll({
    resources: existing,
    inventory: Object.fromEntries(stored),
    vendorOf,
    outside: (name) => inventory[name]?.current?.attributes ?? outside(name),
  });
}
