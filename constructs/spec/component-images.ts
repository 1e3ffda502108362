// Upstream's container images of the optional components. provider/clients/mirror/component-recipes.ts builds each from source under the same
// reference where its registry cannot be reached.
export const componentImages = {
  node: "docker.io/library/node:22.23.3-bookworm-slim",
  debian: "docker.io/library/debian:bookworm-slim",
  "csi-provisioner": "registry.k8s.io/sig-storage/csi-provisioner:v6.3.0",
  "metrics-server": "registry.k8s.io/metrics-server/metrics-server:v0.8.1",
  "local-path-provisioner": "docker.io/rancher/local-path-provisioner:v0.0.37",
  "sample-device-plugin": "registry.k8s.io/e2e-test-images/sample-device-plugin:1.8.0",
  velero: "docker.io/velero/velero:v1.18.3",
  "velero-plugin-for-aws": "docker.io/velero/velero-plugin-for-aws:v1.14.3",
  python: "docker.io/library/python:3.11-slim-bookworm",
  etcd: "gcr.io/etcd-development/etcd:v3.6.16",
  "konnectivity-server": "registry.k8s.io/kas-network-proxy/proxy-server:v0.36.0",
  "konnectivity-agent": "registry.k8s.io/kas-network-proxy/proxy-agent:v0.36.0",
} as const;

export type ComponentName = keyof typeof componentImages;

/** The full reference of a component's name or of an image, by Docker's rules: "nginx" is "docker.io/library/nginx:latest". */
export function imageReference(text: string): string {
  if (Object.hasOwn(componentImages, text)) return componentImages[text as ComponentName];
  const [first = "", ...rest] = text.split("/");
  const hasRegistry = rest.length > 0 && (/[.:]/.test(first) || first === "localhost");
  const [registry, path] = hasRegistry ? [first, rest.join("/")] : ["docker.io", text];
  const name = registry === "docker.io" && !path.includes("/") ? `library/${path}` : path;
  return `${registry}/${name}${name.includes(":") ? "" : ":latest"}`;
}
