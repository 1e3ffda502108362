// kube-router: routed pod network (IP-in-IP between subnets, or everywhere) and network policies. kube-proxy handles Services.
import type { Manifest } from "../../clients/kube/manifest-types.js";
import { systemNamespace } from "../../clients/kube/object.js";
import { digest } from "./kube-proxy.js";
import { setupScript } from "./kube-router-setup.js";
import { type CoreInput, managedLabels, serviceAccountKubeconfig } from "./parts.js";
import { clusterRole, clusterRoleBinding } from "./rbac.js";

const confFile = "/etc/cni/net.d/10-kuberouter.conflist";

export function kubeRouter(input: CoreInput): readonly Manifest[] {
  const name = "kube-router";
  const labels = { "k8s-app": name };
  const data = {
    "cni-conf.json": `${JSON.stringify(
      {
        cniVersion: "0.3.0",
        name: "honest",
        plugins: [
          // The init container fills in the MTU, kube-router the node's range.
          {
            type: "bridge",
            name: "kubernetes",
            bridge: "kube-bridge",
            isDefaultGateway: true,
            hairpinMode: true,
            ipam: { type: "host-local" },
          },
          { type: "portmap", capabilities: { portMappings: true, snat: true } },
        ],
      },
      null,
      2,
    )}\n`,
    kubeconfig: serviceAccountKubeconfig(input),
  };
  const image = `docker.io/cloudnativelabs/kube-router:v${input.kubeRouter}`;
  const read = ["get", "list", "watch"];
  return [
    { apiVersion: "v1", kind: "ServiceAccount", metadata: { name, namespace: systemNamespace, labels: managedLabels } },
    clusterRole("honest-paas:kube-router", [
      { apiGroups: [""], resources: ["namespaces", "pods", "services", "nodes", "endpoints"], verbs: read },
      { apiGroups: ["discovery.k8s.io"], resources: ["endpointslices"], verbs: read },
      { apiGroups: ["networking.k8s.io"], resources: ["networkpolicies"], verbs: read },
      { apiGroups: ["coordination.k8s.io"], resources: ["leases"], verbs: ["get", "create", "update"] },
      { apiGroups: [""], resources: ["services/status"], verbs: ["update"] },
    ]),
    clusterRoleBinding("honest-paas:kube-router", "honest-paas:kube-router", { kind: "ServiceAccount", name }),
    { apiVersion: "v1", kind: "ConfigMap", metadata: { name, namespace: systemNamespace, labels: { ...managedLabels, ...labels } }, data },
    {
      apiVersion: "apps/v1",
      kind: "DaemonSet",
      metadata: { name, namespace: systemNamespace, labels: { ...managedLabels, ...labels } },
      spec: {
        selector: { matchLabels: labels },
        updateStrategy: { type: "RollingUpdate", rollingUpdate: { maxUnavailable: 1 } },
        template: {
          metadata: { labels, annotations: { "honest-paas.dev/config": digest(data) } },
          spec: {
            serviceAccountName: name,
            priorityClassName: "system-node-critical",
            hostNetwork: true,
            nodeSelector: { "kubernetes.io/os": "linux" },
            tolerations: [{ operator: "Exists" }],
            initContainers: [...(input.podTraffic === "tunnelled" ? [tunnelsOf(image)] : []), setupContainer(image)],
            containers: [
              {
                name,
                image,
                imagePullPolicy: "IfNotPresent",
                command: ["/usr/local/bin/kube-router"],
                args: [
                  "--run-router=true",
                  "--run-firewall=true",
                  "--run-service-proxy=false",
                  "--run-loadbalancer=false",
                  "--bgp-graceful-restart=true",
                  // A starting node sends no route until every Node has answered or this time has passed. With the default of six
                  // minutes, one Node that is down cuts off the pods of each new one.
                  "--bgp-graceful-restart-deferral-time=10s",
                  "--enable-overlay=true",
                  // It would give pods the link's full MTU, with no room for the tunnel header.
                  "--auto-mtu=false",
                  // Terraform owns this attribute of AWS interfaces, and the nodes have no permission to change it.
                  "--disable-source-dest-check=false",
                  // "full": between all nodes, and for what a pod sends to another machine's own address
                  `--overlay-type=${input.podTraffic === "tunnelled" ? "full" : "subnet"}`,
                  `--service-cluster-ip-range=${input.serviceCidr}`,
                  "--kubeconfig=/config/kubeconfig",
                  "--health-port=20244",
                ],
                env: [
                  { name: "NODE_NAME", valueFrom: { fieldRef: { apiVersion: "v1", fieldPath: "spec.nodeName" } } },
                  { name: "POD_NAME", valueFrom: { fieldRef: { apiVersion: "v1", fieldPath: "metadata.name" } } },
                  { name: "KUBE_ROUTER_CNI_CONF_FILE", value: confFile },
                ],
                securityContext: { privileged: true },
                resources: { requests: { cpu: "50m", memory: "64Mi" } },
                livenessProbe: {
                  httpGet: { path: "/healthz", port: 20244, host: "127.0.0.1" },
                  initialDelaySeconds: 20,
                  periodSeconds: 10,
                  failureThreshold: 6,
                },
                volumeMounts: [
                  { name: "cni", mountPath: "/etc/cni/net.d" },
                  { name: "config", mountPath: "/config" },
                  { name: "iproute2", mountPath: "/etc/iproute2" },
                  { name: "lib-modules", mountPath: "/lib/modules", readOnly: true },
                  { name: "xtables-lock", mountPath: "/run/xtables.lock" },
                ],
              },
            ],
            volumes: [
              { name: "cni", hostPath: { path: "/etc/cni/net.d", type: "DirectoryOrCreate" } },
              { name: "config", configMap: { name } },
              { name: "iproute2", emptyDir: {} },
              { name: "lib-modules", hostPath: { path: "/lib/modules", type: "" } },
              { name: "xtables-lock", hostPath: { path: "/run/xtables.lock", type: "FileOrCreate" } },
            ],
          },
        },
      },
    },
  ];
}

const setupContainer = (image: string) => ({
  name: "cni-configuration",
  image,
  imagePullPolicy: "IfNotPresent",
  command: [
    "/bin/sh",
    "-c",
    setupScript({ template: "/config/cni-conf.json", configuration: confFile, routingTables: "/iproute2/rt_tables" }),
  ],
  env: [{ name: "HOST_IP", valueFrom: { fieldRef: { apiVersion: "v1", fieldPath: "status.hostIP" } } }],
  securityContext: { capabilities: { add: ["NET_ADMIN"] } },
  terminationMessagePolicy: "FallbackToLogsOnError",
  volumeMounts: [
    { name: "cni", mountPath: "/etc/cni/net.d" },
    { name: "config", mountPath: "/config" },
    { name: "iproute2", mountPath: "/iproute2" },
  ],
});

/**
 * Checks that the kernel can create a tunnel. kube-router only logs that failure, so its pod and the node would be Ready while no pod
 * could reach another node. Existing tunnels, as after a restart, are proof enough.
 */
const tunnelsOf = (image: string) => ({
  name: "tunnels",
  image,
  imagePullPolicy: "IfNotPresent",
  command: [
    "/bin/sh",
    "-c",
    "ip -o link | grep -q ': tun-' && exit 0; " +
      "ip tunnel del honest-probe 2>/dev/null; " +
      "ip tunnel add honest-probe mode ipip local 127.0.0.1 remote 192.0.2.1 && ip tunnel del honest-probe && exit 0; " +
      "echo 'The kernel of this machine has no tunnels of IP in IP (module ipip), in which this cloud carries packets of pods. Take an image whose kernel has it.'; exit 1",
  ],
  securityContext: { privileged: true },
  terminationMessagePolicy: "FallbackToLogsOnError",
});
