// A project's settings with a network of its own, on any cloud.
import type { CloudName } from "../../../constructs/spec/defaults.js";
import type { Json } from "../../../provider/base/json.js";
import type { NetworkSettings } from "../../../provider/service/core/project.js";
import { inputOf } from "../fixtures/cloud-specs.js";

export function networkSettings(cloud: CloudName): {
  readonly cluster: Json;
  readonly network: NetworkSettings;
  readonly zones: readonly string[];
} {
  const { iaas, control_plane, vpc_config } = inputOf(cloud, { public: cloud !== "local" });
  const { subnets } = vpc_config as { readonly subnets?: Json };
  const { zones } = control_plane as { readonly zones: readonly string[] };
  return { cluster: { iaas, control_plane }, network: { cidr: "10.98.0.0/16", ...(subnets ? { subnets } : {}) }, zones };
}
