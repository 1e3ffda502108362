// metrics-server. It verifies each kubelet's serving certificate against the cluster's CA, which its service account mounts.
import type { Manifest } from "../../../clients/kube/manifest-types.js";
import { systemNamespace } from "../../../clients/kube/object.js";
import { clusterRole } from "../../components/rbac.js";
import { type AddonInput, appLabel, binding, containerText, meta, placement, podShape, serviceAccount, unprivileged } from "./manifest.js";
import { readValues } from "./values.js";

const name = "metrics-server";
const shape = { ...podShape, replicas: "count", args: "strings" } as const;
/** The kubelet's port number, which the firewall already lets API servers reach on every node. */
const port = 10250;
const read = ["get", "list", "watch"];

export function metricsServer({ addonName, namespace, images, values }: AddonInput): readonly Manifest[] {
  const given = readValues(addonName, shape, values);
  const account = { name, namespace };
  const labels = appLabel(name);
  const probe = (path: string, periodSeconds: number) => ({ httpGet: { scheme: "HTTPS", port: "https", path }, periodSeconds });
  const container = {
    name,
    image: given.image ?? images.main,
    args: [
      `--secure-port=${port}`,
      "--cert-dir=/certs",
      // Node names do not resolve, and a kubelet's certificate has its address.
      "--kubelet-preferred-address-types=InternalIP",
      "--kubelet-use-node-status-port",
      "--metric-resolution=15s",
      ...(given.args ?? []).map(containerText),
    ],
    ports: [{ name: "https", containerPort: port }],
    resources: given.resources ?? { requests: { cpu: "50m", memory: "100Mi" } },
    // Ready means that two scrapes have succeeded, so `kubectl top` answers.
    readinessProbe: { ...probe("/readyz", 2), failureThreshold: 15 },
    livenessProbe: { ...probe("/livez", 20), initialDelaySeconds: 30, timeoutSeconds: 5 },
    securityContext: unprivileged,
    volumeMounts: [{ name: "certs", mountPath: "/certs" }],
  };
  const pod = {
    serviceAccountName: name,
    priorityClassName: "system-cluster-critical",
    // An unavailable aggregated API blocks the deletion of namespaces, so the pod must also run in a cluster without workers.
    tolerations: [{ key: "node-role.kubernetes.io/control-plane", effect: "NoSchedule" }],
    topologySpreadConstraints: [
      { topologyKey: "kubernetes.io/hostname", maxSkew: 1, whenUnsatisfiable: "ScheduleAnyway", labelSelector: { matchLabels: labels } },
    ],
    ...placement(given),
    containers: [container],
    volumes: [{ name: "certs", emptyDir: {} }],
  };
  const aggregated = Object.fromEntries(
    ["view", "edit", "admin"].map((role) => [`rbac.authorization.k8s.io/aggregate-to-${role}`, "true"]),
  );
  return [
    serviceAccount(account),
    clusterRole(name, [
      { apiGroups: [""], resources: ["nodes", "pods"], verbs: read },
      { apiGroups: [""], resources: ["nodes/metrics"], verbs: ["get"] },
    ]),
    binding(name, name, account),
    binding(`${name}:auth-delegator`, "system:auth-delegator", account),
    binding(`${name}:authentication-reader`, "extension-apiserver-authentication-reader", account, systemNamespace),
    {
      ...clusterRole(`${name}:view`, [{ apiGroups: ["metrics.k8s.io"], resources: ["nodes", "pods"], verbs: read }]),
      metadata: meta(`${name}:view`, undefined, aggregated),
    },
    {
      apiVersion: "v1",
      kind: "Service",
      metadata: meta(name, namespace, labels),
      spec: { selector: labels, ports: [{ name: "https", port: 443, targetPort: "https" }] },
    },
    {
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata: meta(name, namespace, labels),
      spec: {
        replicas: given.replicas ?? 1,
        selector: { matchLabels: labels },
        // The pod's only volume holds a certificate that it creates at start.
        template: { metadata: { labels, annotations: { "cluster-autoscaler.kubernetes.io/safe-to-evict": "true" } }, spec: pod },
      },
    },
    {
      apiVersion: "apiregistration.k8s.io/v1",
      kind: "APIService",
      metadata: meta("v1beta1.metrics.k8s.io"),
      spec: {
        group: "metrics.k8s.io",
        version: "v1beta1",
        groupPriorityMinimum: 100,
        versionPriority: 100,
        service: { name, namespace },
        // That certificate is self-signed.
        insecureSkipTLSVerify: true,
      },
    },
  ];
}
