// honest_cluster_versions: the table of Kubernetes versions and release channels that is part of this provider.
import { isReleaseChannel, offeredVersion, releaseChannels } from "../../../constructs/spec/channels.js";
import { choice, kubernetesVersion } from "../../../constructs/spec/spellings.js";
import { defaultVersion, nextVersions, parseVersion, supportedVersions } from "../../../constructs/spec/version.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { DataSource } from "../../terraform/framework/resource.js";
import type { ObjectValue } from "../../terraform/framework/value.js";
import { text } from "../shared/decode.js";

const names = Object.keys(releaseChannels);

function argumentsOf(config: ObjectValue): { readonly channel: string | null; readonly current: string | null } {
  const channel = text(config.release_channel);
  const current = text(config.current_version);
  return { channel: channel === null ? null : choice(names)(channel), current: current === null ? null : kubernetesVersion(current) };
}

function problems(config: ObjectValue): readonly Diagnostic[] {
  const { channel, current } = argumentsOf(config);
  const invalid = (name: string, allowed: string): Diagnostic =>
    error("invalid-value", `Invalid value for ${name}`, `${name} is ${JSON.stringify(config[name])}. Allowed: ${allowed}.`, [name]);
  return [
    ...(channel === null || isReleaseChannel(channel) ? [] : [invalid("release_channel", names.join(", "))]),
    ...(current === null || parseVersion(current) ? [] : [invalid("current_version", `a Kubernetes version, such as "${defaultVersion}"`)]),
  ];
}

function read(config: ObjectValue): ObjectValue {
  const { channel, current } = argumentsOf(config);
  const followed = isReleaseChannel(channel) ? channel : null;
  return {
    ...config,
    versions: [...supportedVersions],
    default_version: defaultVersion,
    release_channels: { ...releaseChannels },
    latest_version: followed === null ? (supportedVersions.at(-1) ?? defaultVersion) : releaseChannels[followed],
    valid_upgrades: current === null ? null : nextVersions(current).filter((version) => version !== current),
    available_upgrade: current === null || followed === null ? null : offeredVersion(current, followed),
  };
}

export const honestClusterVersions: DataSource = {
  name: "honest_cluster_versions",
  schema: {
    version: 0,
    description:
      "The Kubernetes versions and release channels of this release of honest-paas. It makes no request. If a cluster's `version` refers to it, every provider upgrade may start a rolling update; honest-paas upgrade keeps the version in a file instead.",
    attributes: {
      release_channel: { type: "string", optional: true, description: '"rapid", "regular" or "stable". Default: none.' },
      current_version: { type: "string", optional: true, description: "The version of a cluster whose upgrades to list. Default: none." },
      versions: {
        type: { list: "string" },
        computed: true,
        description: "The pinned patch of each supported minor version, oldest first. Other patches of these are supported too.",
      },
      default_version: { type: "string", computed: true, description: "The recommended version for a new cluster." },
      release_channels: { type: { map: "string" }, computed: true, description: "The newest version of each channel." },
      latest_version: { type: "string", computed: true, description: "The newest version of release_channel, or of all if it is not set." },
      valid_upgrades: {
        type: { list: "string" },
        computed: true,
        description: "The pinned versions that one upgrade reaches from current_version, oldest first; null if that is not set.",
      },
      available_upgrade: {
        type: "string",
        computed: true,
        description: "The version that release_channel offers to a cluster at current_version; null if there is none or either is not set.",
      },
    },
  },
  validate: async ({ config }) => problems(config),
  read: async ({ config }) => ({ state: read(config), diagnostics: problems(config) }),
};
