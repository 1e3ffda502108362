import type { PartArguments } from "../system-part.js";
import { asTexts, given } from "../typed.js";

export const cloudIntegration: PartArguments = {
  attributes: ["cloud_integration"],
  secrets: ["credentials"],
  args({ blueprint: { integration: wanted }, mapping, context }) {
    if (wanted === null || mapping.integration === undefined) return {};
    const { settings, credentials } = mapping.integration(context);
    return {
      cloud_integration: given({
        cloud: mapping.name,
        load_balancers: wanted.loadBalancers,
        volumes: wanted.volumes,
        default_class: wanted.defaultClass,
        volume_type: wanted.volumeType,
        settings: asTexts(settings),
        credentials: credentials ? asTexts(credentials) : null,
      }),
    };
  },
};
