// The settings in the provider block.
import { decoder } from "../../terraform/framework/decode.js";
import type { Context } from "../../terraform/framework/resource.js";
import type { Attributes } from "../../terraform/framework/schema.js";
import type { Decoded, Values } from "../../terraform/framework/typed.js";

export const providerAttributes = {
  docker_host: {
    type: "string",
    optional: true,
    description:
      'Address of the Docker Engine for local clusters, as "unix:///path" or "tcp://host:port". Default: the environment variable DOCKER_HOST, otherwise "unix:///var/run/docker.sock".',
  },
  cache_dir: {
    type: "string",
    optional: true,
    description:
      "Directory for built Kubernetes binaries and machine images. Default: the environment variable HONEST_PAAS_CACHE, otherwise honest-paas in XDG_CACHE_HOME or ~/.cache.",
  },
} as const satisfies Attributes;

const decode = decoder(providerAttributes);

export const providerSettings = ({ config }: Context): Decoded<typeof providerAttributes> =>
  decode(config as Values<typeof providerAttributes>);
