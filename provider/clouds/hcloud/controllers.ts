// Hetzner's cloud controller manager and CSI driver.
import { type CloudControllers, type CloudInput, settingsBelow, socketPath } from "../shared/controllers.js";

export function hcloudControllers(input: CloudInput): CloudControllers {
  const { settings } = input;
  const access = { secretEnv: { HCLOUD_TOKEN: "token" }, needsMetadata: false };
  const driverEnv = { CSI_ENDPOINT: `unix://${socketPath}`, ENABLE_METRICS: "false" };
  const labels = settingsBelow(input, "tag").map((label) => label.join("="));
  return {
    files: {},
    secrets: input.credentials,
    controller: {
      provider: "hcloud",
      // This provider never has a cluster ID.
      args: ["--allow-untagged-cloud"],
      env: {
        HCLOUD_NETWORK: settings.network_id ?? null,
        HCLOUD_NETWORK_ROUTES_ENABLED: "false",
        // The check would ask the metadata service.
        HCLOUD_NETWORK_DISABLE_ATTACHED_CHECK: "true",
        HCLOUD_LOAD_BALANCERS_NETWORK_ZONE: settings.network_zone ?? null,
        HCLOUD_LOAD_BALANCERS_PRIVATE_SUBNET_IP_RANGE: settings.load_balancer_range ?? null,
        // The firewall closes node ports on the public interface.
        HCLOUD_LOAD_BALANCERS_USE_PRIVATE_IP: "true",
        HCLOUD_METRICS_ENABLED: "false",
      },
      annotatesServices: false,
      ...access,
    },
    driver: {
      name: "csi.hetzner.cloud",
      controller: {
        args: ["-controller"],
        // The default location only keeps the driver from asking the metadata service. A volume gets the location of its first pod.
        env: { ...driverEnv, HCLOUD_VOLUME_DEFAULT_LOCATION: settings.location ?? null, HCLOUD_VOLUME_EXTRA_LABELS: labels.join(",") },
        ...access,
      },
      // It has no other source for the server's ID.
      node: { args: ["-node"], env: driverEnv, needsMetadata: true, readsNodes: false },
      storageClass: { parameters: {} },
    },
  };
}
