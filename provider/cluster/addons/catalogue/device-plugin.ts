// NVIDIA's device plugin, for the nodes of one GPU node group or for all GPU nodes. It reaches the driver through the node's default
// container runtime, which the boot stage sets to NVIDIA's.

import { gpuLabel, gpuResource, gpuRuntimeLabel } from "../../../../constructs/spec/gpu.js";
import type { Manifest } from "../../../clients/kube/manifest-types.js";
import { digest } from "../../components/kube-proxy.js";
import { poolLabel } from "../../lifecycle/facts/node-status.js";
import { devicePluginLabel, resourceAnnotation } from "../../lifecycle/membership/devices.js";
import { type AddonInput, appLabel, containerText, meta, placement, podShape, privilegedNamespace } from "./manifest.js";
import { readValues, type ValuesOf } from "./values.js";

const shape = { ...podShape, nodeGroup: "string", resourceName: "string", timeSlicing: "count", env: "map" } as const;
const sockets = "/var/lib/kubelet/device-plugins";

export const devicePluginValues = ({ addonName, values }: Pick<AddonInput, "addonName" | "values">): ValuesOf<typeof shape> =>
  readValues(addonName, shape, values);

/** A group's machines from before it had GPUs have no runtime for the plugin. They wait for their replacement. */
export const groupSelector = (nodeGroup: string): Readonly<Record<string, string>> => ({
  [poolLabel]: nodeGroup,
  [gpuRuntimeLabel]: "nvidia",
});

export function devicePlugin(input: AddonInput): readonly Manifest[] {
  const { addonName: name, namespace, images } = input;
  const given = devicePluginValues(input);
  const { nodeGroup, resourceName = gpuResource, timeSlicing = 1 } = given;
  const labels = { ...appLabel("nvidia-device-plugin"), "app.kubernetes.io/instance": name };
  // The plugin rejects fewer than two replicas.
  const sharing = timeSlicing > 1 ? { sharing: { timeSlicing: { resources: [{ name: resourceName, replicas: timeSlicing }] } } } : {};
  const data = { "config.json": JSON.stringify({ version: "v1", ...sharing }) };
  const container = {
    name: "plugin",
    image: given.image ?? images.main,
    env: Object.entries({ CONFIG_FILE: "/config/config.json", ...given.env }).map(([key, text]) => ({
      name: key,
      value: containerText(text),
    })),
    resources: given.resources ?? { requests: { cpu: "10m", memory: "32Mi" } },
    securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } },
    volumeMounts: [
      { name: "sockets", mountPath: sockets },
      { name: "config", mountPath: "/config", readOnly: true },
    ],
  };
  const nodeSelector = { ...(nodeGroup === undefined ? { [gpuLabel]: "true" } : groupSelector(nodeGroup)), ...given.nodeSelector };
  return [
    ...privilegedNamespace(namespace),
    { apiVersion: "v1", kind: "ConfigMap", metadata: meta(name, namespace), data },
    {
      apiVersion: "apps/v1",
      kind: "DaemonSet",
      metadata: {
        ...meta(name, namespace, { ...labels, ...(nodeGroup === undefined ? {} : { [devicePluginLabel]: nodeGroup }) }),
        annotations: { [resourceAnnotation]: resourceName },
      },
      spec: {
        selector: { matchLabels: labels },
        template: {
          metadata: { labels, annotations: { "honest-paas.dev/config": digest(data) } },
          spec: {
            automountServiceAccountToken: false,
            priorityClassName: "system-node-critical",
            // A group may have taints of its own.
            tolerations: [{ operator: "Exists" }],
            ...placement({ ...given, nodeSelector }),
            containers: [container],
            volumes: [
              { name: "sockets", hostPath: { path: sockets, type: "Directory" } },
              { name: "config", configMap: { name } },
            ],
          },
        },
      },
    },
  ];
}
