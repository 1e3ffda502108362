// The manager's features, by the name that provider/cluster/components gives them in its configuration.
import { autoscaling } from "./autoscaling/feature.js";
import type { FeatureFactory } from "./feature.js";
import { localLoadBalancers } from "./local/load-balancers.js";
import { localVolumes } from "./local/volumes.js";

export const features: Readonly<Record<string, FeatureFactory>> = {
  autoscaling,
  "local-load-balancers": localLoadBalancers,
  "local-volumes": localVolumes,
};
