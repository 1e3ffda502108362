// The states of existing clusters, for the plan without changes. They come from the provider's own creates, called directly: Terraform
// writes its whole state after each resource, so its apply would take longer than all measurements together.
import { randomUUID } from "node:crypto";
import type { Json } from "../../../provider/base/json.js";
import { conformToSchema } from "../../../provider/composite/conform.js";
import { evaluateWhole } from "../../../provider/composite/evaluate.js";
import { specOf } from "../../../provider/composite/handover/bundle.js";
import type { StackJson } from "../../../provider/composite/handover/stack.js";
import type { StateFile } from "../../../provider/composite/handover/state-file.js";
import { toState } from "../../../provider/composite/handover/to-state.js";
import { inProcessVendor } from "../../../provider/composite/in-process.js";
import { InventoryWriter } from "../../../provider/composite/instance.js";
import { reconcile } from "../../../provider/composite/reconcile.js";
import { clusterType, nodeGroupType, tracksCluster } from "../../../provider/composite/resource-types.js";
import type { Diagnostic } from "../../../provider/terraform/framework/diagnostic.js";
import type { Provider } from "../../../provider/terraform/framework/resource.js";
import type { ObjectValue } from "../../../provider/terraform/framework/value.js";
import { testContext } from "../../support/fixtures/context.js";
import type { ClusterInput } from "./shape.js";

const registry = "registry.terraform.io";
const terraformVersion = "1.8.0";

export const stateWith = (resources: readonly object[]): object => ({
  version: 4,
  terraform_version: terraformVersion,
  serial: 1,
  lineage: randomUUID(),
  outputs: {},
  resources,
});

function must(diagnostics: readonly Diagnostic[]): void {
  const failure = diagnostics.find(({ severity }) => severity === "error");
  if (failure) throw new Error(`${failure.summary}: ${failure.detail}`);
}

export async function constructsState(provider: Provider, clusters: readonly ClusterInput[], stack: StackJson): Promise<object> {
  let state: StateFile | null = null;
  for (const { name, input, groups } of clusters) {
    const writer = new InventoryWriter({});
    const { diagnostics } = await reconcile({
      resources: evaluateWhole(specOf({ ...input, node_groups: groups }, name)).resources,
      writer,
      tracksCluster,
      outside: () => undefined,
      log: () => undefined,
      signal: new AbortController().signal,
      vendorsOf: () => {
        const vendor = inProcessVendor(provider.resources, testContext());
        return () => vendor;
      },
    });
    must(diagnostics);
    const bundle = { kit: provider.version, made: "", cluster: name, input, groups, objects: writer.inventory() };
    state = toState(bundle, { stack, where: "bench", state, registry, terraformVersion, lineage: randomUUID() }).state;
  }
  return state ?? stateWith([]);
}

export async function managedState(provider: Provider, clusters: readonly ClusterInput[]): Promise<object> {
  const vendor = inProcessVendor(provider.resources, testContext());
  const resources: object[] = [];
  const create = async (type: string, name: string, given: Json, more: object): Promise<ObjectValue> => {
    const attributes = provider.resources.find((one) => one.name === type)?.schema.attributes ?? {};
    const config = conformToSchema(attributes, given as ObjectValue);
    const plan = await vendor.plan({ type, prior: null, config, private: {} });
    must(plan.diagnostics);
    const made = await vendor.apply({ type, name, known: [], prior: null, planned: plan.planned, config, private: {} });
    must(made.diagnostics);
    const instances = [{ schema_version: await vendor.schemaVersion(type), attributes: made.state, ...more }];
    resources.push({ mode: "managed", type, name, provider: `provider["${registry}/honest-paas/honest"]`, instances });
    return made.state ?? {};
  };
  for (const { name: cluster, input, groups } of clusters) {
    const { handle } = await create(clusterType, cluster, input, {});
    const more = { dependencies: [`${clusterType}.${cluster}`], sensitive_attributes: [[{ type: "get_attr", value: "cluster" }]] };
    for (const [name, group] of Object.entries(groups))
      await create(nodeGroupType, `${cluster}_${name}`, { ...group, name, cluster: handle }, more);
  }
  return stateWith(resources);
}
