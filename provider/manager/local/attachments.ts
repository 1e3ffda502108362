// Attaches and detaches local disks as their VolumeAttachments ask. It does the job of upstream's external-attacher, which saves each
// machine an image and a process.

import { messageOf } from "../../base/error-message.js";
import { specAs } from "../../clients/kube/kinds.js";
import { type KubeObject, keyOf, prefix } from "../../clients/kube/object.js";
import type { LocalApi } from "../../clouds/local/api/client.js";
import { localDriver } from "../../clouds/local/api/protocol.js";
import type { Controller, FeatureContext } from "../feature.js";
import { hasFinalizer, must, setMetadata } from "./access.js";

const storage = "storage.k8s.io/v1";
const finalizer = `${prefix}attachment`;
/** The Node and the PersistentVolume may be gone by the time of the detach. */
const diskAnnotation = `${prefix}disk`;
const machineAnnotation = `${prefix}machine`;

interface Attachment extends KubeObject {
  readonly spec: { readonly attacher: string; readonly nodeName: string; readonly source: { readonly persistentVolumeName?: string } };
  readonly status?: {
    readonly attached?: boolean;
    readonly attachError?: { readonly message?: string };
    readonly detachError?: { readonly message?: string };
  };
}

/** The machine's ID, as the node plugin has registered it. */
const machineOf = (csiNode: KubeObject | undefined): string | undefined =>
  specAs("CSINode", csiNode).drivers?.find(({ name }) => name === localDriver)?.nodeID;

export function attachmentController({ client, log }: FeatureContext, api: LocalApi): Controller {
  const setStatus = (attachment: Attachment, status: object, signal: AbortSignal) =>
    client.patch(keyOf(attachment), { metadata: { uid: attachment.metadata.uid }, status }, { subresource: "status", signal });

  const detach = async ({ metadata: { annotations = {} } }: Attachment, signal: AbortSignal): Promise<void> => {
    const disk = annotations[diskAnnotation];
    const machine = annotations[machineAnnotation];
    if (disk === undefined || machine === undefined) return;
    must(await api.detach(disk, machine, signal));
    log(`detached ${disk} from ${machine}`);
  };

  const attach = async (attachment: Attachment, machine: string | undefined, signal: AbortSignal): Promise<void> => {
    const { nodeName, source } = attachment.spec;
    const recorded = attachment.metadata.annotations?.[machineAnnotation];
    if (attachment.status?.attached && (machine === undefined || machine === recorded)) return;
    if (machine === undefined) throw new Error(`the pod of the DaemonSet honest-paas-csi-node on ${nodeName} has not registered yet`);
    // A control plane node keeps its name when its machine is replaced.
    if (recorded !== undefined && recorded !== machine) {
      must(await setStatus(attachment, { attached: false }, signal));
      await detach(attachment, signal);
    }
    const volume = must(
      await client.get({ apiVersion: "v1", kind: "PersistentVolume", name: source.persistentVolumeName ?? "" }, { signal }),
    );
    const disk = specAs("PersistentVolume", volume).csi?.volumeHandle;
    if (disk === undefined) throw new Error(`PersistentVolume ${source.persistentVolumeName} does not exist`);
    const current = must(await client.get(keyOf(attachment), { signal }));
    const annotations = { [diskAnnotation]: disk, [machineAnnotation]: machine };
    if (!current || current.metadata.deletionTimestamp !== undefined) return;
    if (!(await setMetadata(client, current, { finalizer, held: true, annotations }, signal))) return;
    must(await api.attach(disk, machine, signal));
    log(`attached ${disk} to ${machine}`);
    must(await setStatus(attachment, { attached: true, attachError: null }, signal));
  };

  return {
    name: "attachments",
    watches: [`/apis/${storage}/volumeattachments`, `/apis/${storage}/csinodes`],
    everyMs: 30_000,
    async reconcile(signal) {
      const all = must(await client.list(storage, "VolumeAttachment", { signal })) as readonly Attachment[];
      const ours = all.filter(({ spec }) => spec.attacher === localDriver);
      const nodes = ours.length > 0 ? must(await client.list(storage, "CSINode", { signal })) : [];
      const problems: string[] = [];
      for (const attachment of ours) {
        const { metadata, spec, status } = attachment;
        const leaving = metadata.deletionTimestamp !== undefined;
        try {
          if (!leaving) await attach(attachment, machineOf(nodes.find((node) => node.metadata.name === spec.nodeName)), signal);
          else if (hasFinalizer(attachment, finalizer)) {
            await detach(attachment, signal);
            await setMetadata(client, attachment, { finalizer, held: false, annotations: {} }, signal);
          }
        } catch (cause) {
          const field = leaving ? "detachError" : "attachError";
          const message = messageOf(cause).slice(0, 1000);
          problems.push(`PersistentVolume ${spec.source.persistentVolumeName} on ${spec.nodeName}: ${message}`);
          // The pod's events show it. A repeated write would start another pass at once.
          if (status?.[field]?.message !== message) await setStatus(attachment, { [field]: { message } }, signal);
        }
      }
      return problems;
    },
  };
}
