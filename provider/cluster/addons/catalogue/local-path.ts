// Rancher's local-path-provisioner: volumes that are directories on a node, and are lost with its machine.
import type { Manifest } from "../../../clients/kube/manifest-types.js";
import { digest } from "../../components/kube-proxy.js";
import { rbac } from "../../components/parts.js";
import { clusterRole } from "../../components/rbac.js";
import {
  type AddonInput,
  appLabel,
  binding,
  meta,
  placement,
  podShape,
  privilegedNamespace,
  serviceAccount,
  unprivileged,
} from "./manifest.js";
import { invalidValue, readValues } from "./values.js";

const name = "local-path-provisioner";
const shape = {
  ...podShape,
  helperImage: "string",
  path: "string",
  storageClass: "string",
  defaultClass: "boolean",
  reclaimPolicy: "string",
} as const;
const read = ["get", "list", "watch"];

/** The provisioner looks for these four keys. It runs the scripts in a helper pod on the volume's node. */
const configuration = (path: string, image: string | undefined): Readonly<Record<string, string>> => ({
  "config.json": JSON.stringify({ nodePathMap: [{ node: "DEFAULT_PATH_FOR_NON_LISTED_NODES", paths: [path] }] }),
  setup: 'mkdir -p "$VOL_DIR" && chmod a+rwx "$VOL_DIR"\n',
  teardown: 'rm -rf -- "$VOL_DIR"\n',
  "helperPod.yaml": JSON.stringify({
    apiVersion: "v1",
    kind: "Pod",
    metadata: { name: "local-path" },
    // Deleting a volume must also work on a node whose disk is full.
    spec: { priorityClassName: "system-node-critical", tolerations: [{ operator: "Exists" }], containers: [{ name: "helper", image }] },
  }),
});

export function localPath({ addonName, namespace, images, values }: AddonInput): readonly Manifest[] {
  const given = readValues(addonName, shape, values);
  const { path = "/var/lib/local-path", reclaimPolicy = "Delete", storageClass = "local-path", defaultClass = false } = given;
  if (!/^\/[^/]/.test(path)) throw invalidValue(addonName, "path", 'is not valid. Allowed: an absolute path below "/"');
  if (!["Delete", "Retain"].includes(reclaimPolicy))
    throw invalidValue(addonName, "reclaimPolicy", "is not valid. Allowed: Delete, Retain");
  const account = { name, namespace };
  const labels = appLabel(name);
  const data = configuration(path, given.helperImage ?? images.helper);
  const container = {
    name,
    image: given.image ?? images.main,
    command: ["/usr/bin/local-path-provisioner", "start"],
    args: [`--namespace=${namespace}`, `--configmap-name=${name}`, `--service-account-name=${name}`],
    resources: given.resources ?? { requests: { cpu: "10m", memory: "32Mi" } },
    securityContext: unprivileged,
  };
  return [
    ...privilegedNamespace(namespace),
    serviceAccount(account),
    clusterRole(name, [
      { apiGroups: [""], resources: ["nodes", "persistentvolumeclaims"], verbs: read },
      { apiGroups: [""], resources: ["persistentvolumes"], verbs: [...read, "create", "update", "patch", "delete"] },
      { apiGroups: [""], resources: ["events"], verbs: ["create", "patch"] },
      { apiGroups: ["storage.k8s.io"], resources: ["storageclasses"], verbs: read },
    ]),
    binding(name, name, account),
    {
      apiVersion: rbac,
      kind: "Role",
      metadata: meta(name, namespace),
      rules: [
        { apiGroups: [""], resources: ["pods"], verbs: [...read, "create", "delete"] },
        { apiGroups: [""], resources: ["pods/log", "configmaps"], verbs: ["get"] },
      ],
    },
    binding(name, name, account, namespace),
    { apiVersion: "v1", kind: "ConfigMap", metadata: meta(name, namespace), data },
    {
      apiVersion: "storage.k8s.io/v1",
      kind: "StorageClass",
      metadata: {
        ...meta(storageClass),
        // Velero skips volumes of the provisioner's default type, hostPath.
        annotations: { defaultVolumeType: "local", "storageclass.kubernetes.io/is-default-class": String(defaultClass) },
      },
      provisioner: "rancher.io/local-path",
      volumeBindingMode: "WaitForFirstConsumer",
      reclaimPolicy,
    },
    {
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata: meta(name, namespace, labels),
      spec: {
        replicas: 1,
        selector: { matchLabels: labels },
        template: {
          metadata: { labels, annotations: { "honest-paas.dev/config": digest(data) } },
          spec: {
            serviceAccountName: name,
            // honest_cluster installs its addons before it has workers.
            tolerations: [{ key: "node-role.kubernetes.io/control-plane", effect: "NoSchedule" }],
            ...placement(given),
            containers: [container],
          },
        },
      },
    },
  ];
}
