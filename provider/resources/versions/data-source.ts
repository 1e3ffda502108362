// honest_cluster_versions: the table of Kubernetes versions and release channels that is part of this provider.
import { offeredVersion, releaseChannels } from "../../../constructs/spec/channels.js";
import { kubernetesVersion } from "../../../constructs/spec/spellings.js";
import { defaultVersion, nextVersions, parseVersion, supportedVersions } from "../../../constructs/spec/version.js";
import { decoder, namesOf } from "../../terraform/framework/decode.js";
import { defineDataSource } from "../../terraform/framework/define.js";
import type { DataSource } from "../../terraform/framework/resource.js";
import type { Attributes } from "../../terraform/framework/schema.js";
import type { Values } from "../../terraform/framework/typed.js";
import { sourceWithSpellings } from "../shared/spellings.js";

const attributes = {
  release_channel: {
    type: "string",
    optional: true,
    choices: namesOf(releaseChannels),
    description: '"rapid", "regular" or "stable". Default: none.',
  },
  current_version: {
    type: "string",
    optional: true,
    spelling: kubernetesVersion,
    format: { allowed: `a Kubernetes version, such as "${defaultVersion}"`, accepts: (version) => Boolean(parseVersion(version)) },
    description: "The version of a cluster whose upgrades to list. Default: none.",
  },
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
} as const satisfies Attributes;

type Query = Values<typeof attributes>;
const decode = decoder(attributes);

function read(config: Query): Query {
  const { release_channel: followed, current_version: current } = decode(config);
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

export const honestClusterVersions: DataSource = sourceWithSpellings(
  defineDataSource({
    name: "honest_cluster_versions",
    schema: {
      version: 0,
      description:
        "The Kubernetes versions and release channels of this release of honest-paas. It makes no request. If a cluster's `version` refers to it, every provider upgrade may start a rolling update; honest-paas upgrade keeps the version in a file instead.",
      attributes,
    },
    read: async ({ config }) => ({ state: read(config) }),
  }),
);
