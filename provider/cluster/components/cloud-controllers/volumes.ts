// A CSI driver with the Kubernetes project's sidecars, and its StorageClass.

import type { CloudImages } from "../../../../constructs/spec/cloud-images.js";
import type { Manifest } from "../../../clients/kube/manifest-types.js";
import { type CloudControllers, type Driver, socketFolder, socketPath } from "../../../clouds/shared/controllers.js";
import {
  account,
  allow,
  clusterScoped,
  configMount,
  container,
  controllerSet,
  controlPlaneLabel,
  daemonSet,
  daemonSetNames,
  read,
} from "./workload.js";

const storage = "storage.k8s.io";
const kubeletFolder = "/var/lib/kubelet";
const socketMount = { name: "socket", mountPath: socketFolder };
const address = `--csi-address=${socketPath}`;

function controllerObjects(cloud: CloudControllers, images: CloudImages): readonly Manifest[] {
  const name = daemonSetNames.volumes;
  const { driver } = cloud;
  const sidecar = (role: string, image: string, ...args: readonly string[]) =>
    // The default timeout of 10 or 15 seconds is shorter than many of the clouds' operations.
    container(role, image, { args: [address, "--leader-election", "--timeout=3m", ...args] }, [socketMount]);
  const containers = [
    container("driver", images.csi_driver, driver.controller, [socketMount, configMount]),
    // Without strict topology, Hetzner's driver may choose another location than that of the pod's node.
    sidecar("provisioner", images.csi_provisioner, "--default-fstype=ext4", "--extra-create-metadata", "--strict-topology"),
    sidecar("attacher", images.csi_attacher, "--default-fstype=ext4"),
    // All three drivers grow attached volumes, so the resizer need not watch every pod.
    sidecar("resizer", images.csi_resizer, "--handle-volume-inuse-error=false"),
  ];
  const rules = [
    allow("", ["persistentvolumes"], [...read, "create", "delete", "patch", "update"]),
    allow("", ["persistentvolumeclaims"], [...read, "update"]),
    allow("", ["persistentvolumeclaims/status"], ["patch"]),
    allow("", ["nodes"], read),
    allow("", ["events"], ["create", "patch", "update"]),
    allow(storage, ["csinodes", "storageclasses", "volumeattributesclasses"], read),
    allow(storage, ["volumeattachments"], [...read, "patch"]),
    allow(storage, ["volumeattachments/status"], ["patch"]),
  ];
  const lease = driver.name.replaceAll(".", "-");
  const volumes = [{ name: socketMount.name, emptyDir: {} }];
  return [
    ...account(name, rules, [lease, `external-attacher-leader-${lease}`, `external-resizer-${lease}`]),
    controllerSet(name, cloud, { needsMetadata: driver.controller.needsMetadata, containers, volumes }),
  ];
}

function nodeObjects({ name: driverName, node }: Driver, images: CloudImages): readonly Manifest[] {
  const name = daemonSetNames.mounts;
  const pluginFolder = `${kubeletFolder}/plugins/${driverName}`;
  const mounts = [
    socketMount,
    { name: "kubelet", mountPath: kubeletFolder, mountPropagation: "Bidirectional" },
    { name: "devices", mountPath: "/dev" },
  ];
  const nodeName = { name: "CSI_NODE_NAME", valueFrom: { fieldRef: { fieldPath: "spec.nodeName" } } };
  const registrar = { args: [address, `--kubelet-registration-path=${pluginFolder}/csi.sock`] };
  const hostPath = (volume: string, path: string, type = "Directory") => ({ name: volume, hostPath: { path, type } });
  const onWorkers = { nodeSelectorTerms: [{ matchExpressions: [{ key: controlPlaneLabel, operator: "DoesNotExist" }] }] };
  return [
    ...account(name, node.readsNodes ? [allow("", ["nodes"], ["get"])] : []),
    daemonSet(name, {
      serviceAccountName: name,
      automountServiceAccountToken: node.readsNodes,
      priorityClassName: "system-node-critical",
      // A privileged pod on a control plane node could read the CAs' keys.
      affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: onWorkers } },
      hostNetwork: node.needsMetadata,
      securityContext: { runAsUser: 0 },
      containers: [
        { ...container("driver", images.csi_driver, node, mounts, [nodeName]), securityContext: { privileged: true } },
        container("registrar", images.csi_registrar, registrar, [socketMount, { name: "registration", mountPath: "/registration" }]),
      ],
      volumes: [
        hostPath(socketMount.name, pluginFolder, "DirectoryOrCreate"),
        hostPath("kubelet", kubeletFolder),
        hostPath("devices", "/dev"),
        hostPath("registration", `${kubeletFolder}/plugins_registry`),
      ],
    }),
  ];
}

export function volumeObjects(cloud: CloudControllers, images: CloudImages, isDefault: boolean): readonly Manifest[] {
  const { driver } = cloud;
  return [
    {
      apiVersion: `${storage}/v1`,
      kind: "CSIDriver",
      metadata: clusterScoped(driver.name),
      spec: { attachRequired: true, fsGroupPolicy: "File", volumeLifecycleModes: ["Persistent"] },
    },
    ...controllerObjects(cloud, images),
    ...nodeObjects(driver, images),
    {
      apiVersion: `${storage}/v1`,
      kind: "StorageClass",
      metadata: { ...clusterScoped("standard"), annotations: { "storageclass.kubernetes.io/is-default-class": String(isDefault) } },
      provisioner: driver.name,
      // A disk cannot leave its zone, so the scheduler chooses the zone first.
      volumeBindingMode: "WaitForFirstConsumer",
      allowVolumeExpansion: true,
      reclaimPolicy: "Delete",
      ...driver.storageClass,
    },
  ];
}
