// honest_barrier.release_channel: the plan reports the upgrade that the channel offers, and changes nothing.
import { offeredVersion } from "../../../constructs/spec/channels.js";
import { type Diagnostic, warning } from "../../terraform/framework/diagnostic.js";
import { known } from "../../terraform/framework/value.js";
import type { Barrier } from "./schema.js";
import { decodeBarrier } from "./schema.js";

export function upgradeOffer(barrier: Barrier): readonly Diagnostic[] {
  const { cluster, release_channel: channel } = decodeBarrier(barrier);
  const current = known(barrier.version);
  const offered = current !== null && channel !== null ? offeredVersion(current, channel) : null;
  if (offered === null) return [];
  const detail = `Cluster ${cluster} is configured with ${current}, and the ${channel} channel offers ${offered}. To upgrade, set version to "${offered}" or run honest-paas upgrade.`;
  return [warning("upgrade-available", "A Kubernetes upgrade is available", detail)];
}
