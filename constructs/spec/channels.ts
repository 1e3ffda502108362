// Release channels. A channel only offers a version: if it decided one, an upgrade of honest-paas would replace machines.
import { compareVersions, nextVersions, parseVersion } from "./version.js";
import table from "./versions.json" with { type: "json" };

export type ReleaseChannel = keyof typeof table.channels;

/** The newest Kubernetes version of each release channel in this release of honest-paas. */
export const releaseChannels: Readonly<Record<ReleaseChannel, string>> = table.channels;

export const isReleaseChannel = (name: unknown): name is ReleaseChannel => typeof name === "string" && Object.hasOwn(releaseChannels, name);

/**
 * The version that a channel offers to a cluster at `current`, or null. It is at most one minor version ahead. A cluster that is ahead
 * of its channel still gets the patches of its own minor version.
 */
export function offeredVersion(current: string, channel: ReleaseChannel): string | null {
  const from = parseVersion(current);
  const newest = parseVersion(releaseChannels[channel]);
  if (from === null || newest === null) return null;
  const offered = nextVersions(current).filter((text) => {
    const version = parseVersion(text);
    return version !== null && text !== current && (version.minor === from.minor || compareVersions(version, newest) <= 0);
  });
  return offered.at(-1) ?? null;
}
