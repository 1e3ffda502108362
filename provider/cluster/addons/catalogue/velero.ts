// Velero with one S3 bucket. Volumes are backed up file by file, which works with every disk driver.
import type { Manifest, PodSpec } from "../../../clients/kube/manifest-types.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { clusterRole } from "../../components/rbac.js";
import {
  type AddonInput,
  appLabel,
  binding,
  containerText,
  fieldVariable,
  meta,
  placement,
  privilegedNamespace,
  serviceAccount,
  unprivileged,
} from "./manifest.js";
import { type VeleroValues, veleroValues } from "./velero-values.js";

/** Velero's server and CLI find the Deployment, the DaemonSet and the repository's Secret by their names. */
const name = "velero";
const credentials = "velero-s3";
export const veleroLocation = "default";

const secret = (secretName: string, namespace: string, texts: Readonly<Record<string, string>>): Manifest => ({
  apiVersion: "v1",
  kind: "Secret",
  metadata: meta(secretName, namespace),
  data: Object.fromEntries(Object.entries(texts).map(([key, text]) => [key, Buffer.from(text).toString("base64")])),
});

/** In the format of AWS's shared credentials file. */
function credentialsFile({ accessKeyId, secretAccessKey, sessionToken }: VeleroValues["s3"]): string {
  const fields = { aws_access_key_id: accessKeyId, aws_secret_access_key: secretAccessKey, aws_session_token: sessionToken };
  return `[default]\n${Object.entries(fields)
    .flatMap(([key, value]) => (value ? [`${key} = ${value.trim()}\n`] : []))
    .join("")}`;
}

/** The CRDs are compiled into Velero's binary, so a hook installs them. They always match the image, and nothing else is downloaded. */
function crdHook(namespace: string, image: string | undefined, pod: Partial<PodSpec>): readonly KubeObject[] {
  const account = { name: "velero-crds", namespace };
  const job: Manifest = {
    apiVersion: "batch/v1",
    kind: "Job",
    metadata: meta(account.name, namespace),
    spec: {
      backoffLimit: 2,
      template: {
        spec: {
          ...pod,
          serviceAccountName: account.name,
          restartPolicy: "Never",
          containers: [{ name: "crds", image, command: ["/velero", "install", "--crds-only", "--apply"], securityContext: unprivileged }],
        },
      },
    },
  };
  const rules = [{ apiGroups: ["apiextensions.k8s.io"], resources: ["customresourcedefinitions"], verbs: ["get", "create", "patch"] }];
  return [serviceAccount(account), clusterRole(account.name, rules), binding(account.name, account.name, account), job].map((object) => ({
    ...object,
    metadata: {
      ...object.metadata,
      annotations: {
        "helm.sh/hook": "pre-install,pre-upgrade",
        "helm.sh/hook-weight": object === job ? "1" : "0",
        "helm.sh/hook-delete-policy": "before-hook-creation,hook-succeeded",
      },
    },
  }));
}

function location(namespace: string, { s3, readOnly }: VeleroValues): KubeObject {
  const prefix = s3.prefix?.replace(/^\/+|\/+$/g, "");
  return {
    apiVersion: "velero.io/v1",
    kind: "BackupStorageLocation",
    metadata: meta(veleroLocation, namespace),
    spec: {
      provider: "aws",
      default: true,
      accessMode: readOnly ? "ReadOnly" : "ReadWrite",
      objectStorage: {
        bucket: s3.bucket,
        ...(prefix ? { prefix } : {}),
        ...(s3.ca ? { caCert: Buffer.from(s3.ca).toString("base64") } : {}),
      },
      // Many S3-compatible servers reject the checksum headers that the plugin sends by default.
      config: { s3Url: s3.endpoint, region: s3.region ?? "us-east-1", s3ForcePathStyle: "true", checksumAlgorithm: "" },
      // Read for each operation, so new keys need no restart.
      ...(s3.accessKeyId ? { credential: { name: credentials, key: "credentials" } } : {}),
    },
  };
}

export function velero(input: AddonInput): readonly KubeObject[] {
  const { namespace, images } = input;
  const given = veleroValues(input);
  const image = given.image ?? images.main;
  const account = { name, namespace };
  // honest_cluster installs its addons before it has workers.
  const scheduling = { tolerations: [{ key: "node-role.kubernetes.io/control-plane", effect: "NoSchedule" }], ...placement(given) };
  // The pods that Velero creates to move data inherit these variables.
  const env = [
    fieldVariable("VELERO_NAMESPACE", "metadata.namespace"),
    { name: "VELERO_SCRATCH_DIR", value: "/scratch" },
    { name: "HOME", value: "/scratch" },
    // The metadata guard blocks pods anyway, and the SDK would wait for it.
    { name: "AWS_EC2_METADATA_DISABLED", value: "true" },
  ];
  const scratch = { name: "scratch", mountPath: "/scratch" };
  const serverLabels = { ...appLabel(name), component: name, deploy: name };
  const server: PodSpec = {
    serviceAccountName: name,
    ...scheduling,
    initContainers: [
      { name: "s3-plugin", image: given.pluginImage ?? images.plugin, volumeMounts: [{ name: "plugins", mountPath: "/target" }] },
    ],
    containers: [
      {
        name,
        image,
        command: ["/velero", "server"],
        args: ["--default-volumes-to-fs-backup", `--default-backup-ttl=${given.ttlSeconds}s`, ...(given.args ?? []).map(containerText)],
        env,
        resources: given.resources ?? { requests: { cpu: "50m", memory: "128Mi" } },
        volumeMounts: [scratch, { name: "plugins", mountPath: "/plugins" }],
      },
    ],
    volumes: ["scratch", "plugins"].map((volume) => ({ name: volume, emptyDir: {} })),
  };
  const agentLabels = { ...appLabel("velero-node-agent"), name: "node-agent", role: "node-agent" };
  const agent: PodSpec = {
    serviceAccountName: name,
    nodeSelector: { "kubernetes.io/os": "linux" },
    // A volume can be backed up only on a node that runs the agent.
    tolerations: [{ operator: "Exists" }],
    securityContext: { runAsUser: 0 },
    containers: [
      {
        name: "node-agent",
        image,
        command: ["/velero", "node-agent", "server"],
        env: [...env, fieldVariable("NODE_NAME", "spec.nodeName")],
        resources: { requests: { cpu: "10m", memory: "64Mi" } },
        volumeMounts: [scratch, { name: "host-pods", mountPath: "/host_pods", mountPropagation: "HostToContainer" }],
      },
    ],
    volumes: [
      { name: "scratch", emptyDir: {} },
      { name: "host-pods", hostPath: { path: "/var/lib/kubelet/pods" } },
    ],
  };
  const workload = (labels: Readonly<Record<string, string>>, spec: PodSpec) => ({
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec },
  });
  const workloads: readonly Manifest[] = [
    {
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata: meta(name, namespace, serverLabels),
      // Two servers must not run at once.
      spec: { replicas: 1, strategy: { type: "Recreate" }, ...workload(serverLabels, server) },
    },
    { apiVersion: "apps/v1", kind: "DaemonSet", metadata: meta("node-agent", namespace, agentLabels), spec: workload(agentLabels, agent) },
  ];
  const schedule: KubeObject = {
    apiVersion: "velero.io/v1",
    kind: "Schedule",
    metadata: meta("cluster", namespace),
    spec: { schedule: given.schedule?.trim(), template: { excludedNamespaces: [...new Set(["kube-system", namespace])] } },
  };
  return [
    ...privilegedNamespace(namespace),
    ...crdHook(namespace, image, scheduling),
    serviceAccount(account),
    // A restore creates objects of any kind, including RBAC.
    binding(name, "cluster-admin", account),
    secret("velero-repo-credentials", namespace, { "repository-password": given.passphrase }),
    ...(given.s3.accessKeyId ? [secret(credentials, namespace, { credentials: credentialsFile(given.s3) })] : []),
    location(namespace, given),
    ...workloads,
    ...(given.schedule === undefined ? [] : [schedule]),
  ];
}
