// The objects of a smoke test. Each tested node gets two pods: a probe in the pod network, and an inspector in the node's network.
import type { Container, Manifest, PodSpec } from "../../../clients/kube/manifest-types.js";
import { type ImageNames, imageNames } from "../../../clients/mirror/images.js";
import { componentsOf, defaultVersion } from "../../../clients/mirror/versions.js";
import type { Limits } from "./limits.js";
import type { TargetNode } from "./nodes.js";

export const serviceName = "probe";
export const servicePort = 80;
const accountName = "smoke";

/** The images that a mirror for this Kubernetes version holds. */
export function defaultImages(version: string): ImageNames {
  const components = componentsOf(version) ?? componentsOf(defaultVersion);
  if (!components) throw new Error(`The version table lacks its default version ${defaultVersion}`);
  return imageNames(components);
}

/** The firewall of control plane nodes admits pod traffic on few ports, and only the DNS port for both TCP and UDP. */
export const probePort = (node: TargetNode): number => (node.controlPlane ? 53 : 8080);

export interface PodInput {
  readonly namespace: string;
  readonly name: string;
  readonly node: TargetNode;
  readonly image: string;
  readonly limits: Limits;
}

const seconds = (ms: number): number => Math.ceil(ms / 1000);
const lifetime = ({ totalMs, cleanupMs }: Limits): number => seconds(totalMs + cleanupMs);
const unprivileged = { runAsNonRoot: true, runAsUser: 65534, runAsGroup: 65534, seccompProfile: { type: "RuntimeDefault" } };

const pod = ({ namespace, name, node, image, limits }: PodInput, spec: Partial<PodSpec>, container: Partial<Container>): Manifest => ({
  apiVersion: "v1",
  kind: "Pod",
  metadata: { name, namespace, labels: { pod: name } },
  spec: {
    nodeName: node.name,
    tolerations: [{ operator: "Exists" }],
    serviceAccountName: accountName,
    automountServiceAccountToken: false,
    enableServiceLinks: false,
    restartPolicy: "Never",
    terminationGracePeriodSeconds: 1,
    // The pods of a run that was killed stop by themselves.
    activeDeadlineSeconds: lifetime(limits),
    securityContext: unprivileged,
    ...spec,
    containers: [
      {
        name: "main",
        image,
        imagePullPolicy: "IfNotPresent",
        workingDir: "/",
        terminationMessagePolicy: "FallbackToLogsOnError",
        securityContext: { allowPrivilegeEscalation: false, readOnlyRootFilesystem: true, capabilities: { drop: ["ALL"] } },
        ...container,
      },
    ],
  },
});

export function probePod(input: PodInput): Manifest {
  const port = probePort(input.node);
  return pod(
    input,
    { securityContext: { ...unprivileged, sysctls: [{ name: "net.ipv4.ip_unprivileged_port_start", value: "0" }] } },
    {
      // Without the override, netexec runs shell commands for any client that reaches it.
      command: ["/agnhost", "netexec", `--http-port=${port}`, `--udp-port=${port}`, "--http-override=/hostname"],
      readinessProbe: { tcpSocket: { port }, periodSeconds: 1, timeoutSeconds: seconds(input.limits.packetMs), failureThreshold: 30 },
    },
  );
}

/** Listens on nothing. It has the node's own resolv.conf, since the one that the kubelet gives to pods is under test. */
export const inspectorPod = (input: PodInput): Manifest =>
  pod(
    input,
    { hostNetwork: true, volumes: [{ name: "resolver", hostPath: { path: "/etc/resolv.conf" } }] },
    {
      command: ["sleep", String(lifetime(input.limits))],
      volumeMounts: [{ name: "resolver", mountPath: "/etc/resolv.conf", readOnly: true }],
    },
  );

/** The default account of a new namespace appears only after a while, and pods are rejected until then. */
export const serviceAccount = (namespace: string): Manifest => ({
  apiVersion: "v1",
  kind: "ServiceAccount",
  metadata: { name: accountName, namespace },
});

/** One backend, so that every probe takes a known path. */
export const service = (namespace: string, backend: string, targetPort: number): Manifest => ({
  apiVersion: "v1",
  kind: "Service",
  metadata: { name: serviceName, namespace },
  spec: { selector: { pod: backend }, ports: [{ port: servicePort, targetPort, protocol: "TCP" }] },
});
