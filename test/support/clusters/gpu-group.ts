// A GPU node group without a GPU: Kubernetes' sample device plugin advertises two devices, and scripts stand in for NVIDIA's programs.
import { componentImages } from "../../../constructs/spec/component-images.js";

export const sampleResource = "example.com/resource";
/** The fake runtime appends its arguments to this file on the node. */
export const runtimeLog = "/run/nvidia-runtime.log";

const program = (name: string, body: string) => ({ path: `/usr/bin/${name}`, permissions: "0755", content: `#!/bin/sh\n${body}\n` });
const files = [
  program("nvidia-smi", "echo 'GPU 0: stand-in'"),
  // The real one changes the container's spec and then runs runc too.
  program("nvidia-container-runtime", `echo "$*" >> ${runtimeLog}\nexec runc "$@"`),
];

/** Props of a node group. The cluster needs "sample-device-plugin" in iaas.local.images. */
export const gpuGroup = {
  gpu: {
    resourceName: sampleResource,
    pluginImage: componentImages["sample-device-plugin"],
    pluginEnv: { PLUGIN_SOCK_DIR: "/var/lib/kubelet/device-plugins" },
  },
  userDataParts: { nvidia: { contentType: "text/cloud-config", content: `#cloud-config\n${JSON.stringify({ write_files: files })}\n` } },
};
