// A valid configuration of honest_hosted_control_plane.

import { bundleOf } from "../../../provider/clients/pki/bundle.js";
import { createPki, type Pki } from "../../../provider/clients/pki/create.js";
import { controlPlaneInput } from "../../../provider/resources/hosted-control-plane/input.js";
import { controlPlaneSchema } from "../../../provider/resources/hosted-control-plane/schema.js";
import { fillDefaults } from "../../../provider/terraform/framework/plan.js";
import type { ObjectValue } from "../../../provider/terraform/framework/value.js";
import { partial } from "../fixtures/values.js";

export const bundleText = (pki: Pki): string => JSON.stringify(bundleOf(pki, { leafSeconds: 3600, ticketNotAfter: "" }));
export const samplePki = createPki("demo", 87_600);

export const controlPlaneConfig = (over: ObjectValue): ObjectValue => ({
  ...Object.fromEntries(Object.keys(controlPlaneSchema.attributes).map((name) => [name, null])),
  cluster: "demo",
  shard: "one",
  namespace: "hcp-one-demo",
  version: "1.36.3",
  pki: bundleText(samplePki),
  endpoint_name: "api.demo.honest.internal",
  endpoint_addresses: ["10.0.0.10"],
  pod_ipv4_cidr: "10.244.0.0/16",
  service_ipv4_cidr: "10.96.0.0/16",
  ...over,
});

export const withDefaults = (over: ObjectValue): ObjectValue => fillDefaults(controlPlaneSchema.attributes, controlPlaneConfig(over));
export const controlPlaneInputOf = (over: ObjectValue, prior: ObjectValue | null = null) =>
  controlPlaneInput(partial(withDefaults(over)), partial(prior));
