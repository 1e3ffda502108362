// A cloud controller manager that runs only its service controller. The node controllers would rewrite Nodes' addresses and delete Nodes
// without the preflight checks (docs/decisions/0059-upstream-controllers.md).
import type { KubeObject } from "../../../clients/kube/object.js";
import type { CloudControllers } from "../../../clouds/shared/controllers.js";
import { account, allow, configMount, container, controllerSet, daemonSetNames, read } from "./workload.js";

const name = daemonSetNames.loadBalancers;

export function loadBalancerObjects(cloud: CloudControllers, cluster: string, image: string): readonly KubeObject[] {
  const { controller } = cloud;
  const args = [
    `--cloud-provider=${controller.provider}`,
    "--controllers=service-lb-controller",
    "--configure-cloud-routes=false",
    // OpenStack's load balancers are named after it.
    `--cluster-name=${cluster}`,
    // It may share the host's network, so it opens no port.
    "--secure-port=0",
    "--webhook-secure-port=0",
    ...controller.args,
  ];
  const rules = [
    allow("", ["nodes"], read),
    allow("", ["services"], controller.annotatesServices ? [...read, "patch"] : read),
    // The finalizer is written through the status too.
    allow("", ["services/status"], ["patch", "update"]),
    allow("", ["events"], ["create", "patch", "update"]),
  ];
  const containers = [container(name, image, { ...controller, args }, [configMount])];
  return [...account(name, rules, [name]), controllerSet(name, cloud, { needsMetadata: controller.needsMetadata, containers })];
}
