// A configuration of honest_barrier, and its plan.
import { honestBarrier } from "../../provider/resources/barrier/resource.js";
import { fillDefaults } from "../../provider/terraform/framework/plan.js";
import type { Context, PlanResponse } from "../../provider/terraform/framework/resource.js";
import type { ObjectValue } from "../../provider/terraform/framework/value.js";
import { testContext } from "./context.js";

export const barrierConfig = (over: ObjectValue = {}): ObjectValue =>
  fillDefaults(honestBarrier.schema.attributes, {
    cluster: "demo",
    version: "1.36.3",
    uid: "u",
    token_seed: "00",
    endpoint_name: "api.demo.honest.internal",
    pod_ipv4_cidr: "10.244.0.0/16",
    service_ipv4_cidr: "10.96.0.0/16",
    members: { "demo-cp-a": "10.98.0.11" },
    workers: {},
    // A plan makes no request.
    access: { endpoint: "https://127.0.0.1:9", ca_bundle: "x", client_ca_cert: "x", client_ca_key: "x" },
    ...over,
  });

export async function planBarrier(prior: ObjectValue | null, over: ObjectValue, context: Context = testContext()): Promise<PlanResponse> {
  const config = barrierConfig(over);
  const response = await honestBarrier.plan?.({ prior, config, proposed: config, private: {} }, context);
  if (!response) throw new TypeError("honest_barrier has no plan");
  return response;
}
