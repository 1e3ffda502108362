// The API endpoint: a load balancer with a fixed private address that selects control plane nodes by label. IP targets are only for
// dedicated servers, and server targets would make the load balancer depend on machines that get replaced.
import type { BalancerBlock } from "../../blueprint/block.js";
import { apiBackends, gatewayListeners } from "../gateway-routes.js";
import type { Context } from "../mapping.js";
import { ref, type VendorResource } from "../resource.js";
import { fixedSubnet } from "./network.js";
import { apiAtControlPlanes, clusterLabel, labels, roleLabel, settings } from "./settings.js";

/** A target is unhealthy after `retries` failed checks. */
const check = { interval: 3, timeout: 2, retries: 1 } as const;
export const detectionSeconds = check.interval * check.retries + check.timeout;

export function balancerResources(block: BalancerBlock, context: Context): readonly VendorResource[] {
  const { spec, blueprint } = context;
  const { balancer_type, network_zone } = settings(spec);
  const load_balancer_id = ref(block.id, "id");
  const attachment = `${block.id}-network`;
  const service = `${block.id}-service`;
  // A hosted control plane is behind a node port of the management cluster's control plane nodes.
  const [hosted] = apiBackends(block);
  const [port, cluster] = hosted ? [hosted.port, hosted.gateway.cluster] : [block.port, spec.name];
  const target = `${block.id}-target`;
  return [
    {
      type: "hcloud_load_balancer",
      name: block.id,
      // a network zone, not a location: a control plane node's location can change, which would replace the load balancer
      args: {
        name: block.name,
        load_balancer_type: balancer_type,
        network_zone,
        labels: labels(spec),
        delete_protection: blueprint.protected,
      },
      lifecycle: { preventDestroy: blueprint.protected },
    },
    {
      type: "hcloud_load_balancer_network",
      name: attachment,
      args: {
        load_balancer_id,
        subnet_id: fixedSubnet(block.subnet, context),
        ip: block.address,
        enable_public_interface: block.publicAddresses.length > 0 && !apiAtControlPlanes(spec),
      },
    },
    {
      type: "hcloud_load_balancer_service",
      name: service,
      args: {
        load_balancer_id,
        protocol: "tcp",
        listen_port: block.port,
        destination_port: port,
        health_check: [{ protocol: "http", port, ...check, http: [{ path: "/readyz", tls: true, status_codes: ["200"] }] }],
      },
      // One action at a time on the load balancer: the provider does not retry "locked" when it adds a service or a target.
      dependsOn: [attachment],
    },
    {
      type: "hcloud_load_balancer_target",
      name: target,
      args: {
        load_balancer_id,
        type: "label_selector",
        label_selector: `${clusterLabel}=${cluster},${roleLabel}=control-plane`,
        use_private_ip: true,
      },
      // use_private_ip requires the load balancer to be attached to the network
      dependsOn: [attachment, service],
    },
    // Without migrations there is only konnectivity's, so no two of these run at once.
    ...gatewayListeners(block).map(({ name, port: listen_port, nodePort }) => ({
      type: "hcloud_load_balancer_service",
      name: `${service}-${name}`,
      args: {
        load_balancer_id,
        protocol: "tcp",
        listen_port,
        destination_port: nodePort,
        health_check: [{ protocol: "tcp", port: nodePort, ...check }],
      },
      dependsOn: [target],
    })),
  ];
}
