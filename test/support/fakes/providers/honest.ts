// The kit's own resources as far as a vendor's see them: honest_boot gives a machine what it is made of, and moves with the
// release at once; what waits, drains and joins is not here (test/acceptance/rollout has it).

import { revisionOf } from "../../../../constructs/blueprint/machine-spec.js";
import { loadProvider } from "../../../../provider/provider.js";
import { plannedNameCheck, sameNameProblems } from "../../../../provider/resources/barrier/name-check.js";
import type { Barrier } from "../../../../provider/resources/barrier/schema.js";
import { honestState } from "../../../../provider/resources/state/data-source.js";
import type { Resource } from "../../../../provider/terraform/framework/resource.js";
import { isUnknown, type ObjectValue } from "../../../../provider/terraform/framework/value.js";
import { type FakeProvider, fakeProvider, type VendorRules } from "./from-schema.js";

/** honest_boot's plan: what a machine is made of. */
export function boot(planned: ObjectValue): ObjectValue {
  const spec = planned.spec as ObjectValue;
  if (isUnknown(spec)) return planned;
  const { instance_type, image, root_disk_gib } = spec.shape as ObjectValue;
  const release = revisionOf(spec as unknown as Parameters<typeof revisionOf>[0]);
  const user_data = Buffer.from(`${String(spec.name)} ${release}`).toString("base64");
  return { ...planned, instance_type, image, root_disk_gib, release, user_data, version: spec.version, pending: null } as ObjectValue;
}

/** The part of honest_barrier's plan that needs no cluster. */
const withNameCheck = (barrier: Resource): Resource => ({
  ...barrier,
  async plan(request, context) {
    const answer = (await barrier.plan?.(request, context)) ?? { planned: null };
    if (answer.planned === null) return answer;
    const prior = request.prior as Barrier | null;
    const proposed = answer.planned as Barrier;
    const planned = { ...proposed, name_check: plannedNameCheck(prior, proposed) } as ObjectValue;
    return { ...answer, planned, diagnostics: sameNameProblems(prior, proposed) };
  },
});

export async function fakeHonest(seen?: VendorRules["seen"]): Promise<FakeProvider> {
  const { resources, schema } = await loadProvider();
  const made = fakeProvider(
    resources.map(({ name, schema }) => ({ name, schema })),
    { plan: { honest_boot: boot }, ...(seen ? { seen } : {}) },
  );
  const planned = made.provider.resources.map((one) => (one.name === "honest_barrier" ? withNameCheck(one) : one));
  return { ...made, provider: { ...made.provider, resources: planned, schema, dataSources: [honestState] } };
}
