// The upgrade that a cluster's release channel offers. Pure.
import { isReleaseChannel, offeredVersion } from "../../../../constructs/spec/channels.js";
import type { ClusterState } from "./from-state.js";

export const availableUpgrade = ({ version, releaseChannel }: ClusterState): string | null =>
  version !== null && isReleaseChannel(releaseChannel) ? offeredVersion(version, releaseChannel) : null;
