// The controller side of the local cloud's CSI driver.

import { specAs } from "../../clients/kube/kinds.js";
import type { LocalApi } from "../../clouds/local/api/client.js";
import { localDriver } from "../../clouds/local/api/protocol.js";
import { isVolumeDisk } from "../../clouds/local/names.js";
import { controllerService } from "../csi/controller.js";
import { serveOn } from "../csi/serve.js";
import type { Controller, FeatureContext, FeatureFactory } from "../feature.js";
import { apiOf, must } from "./access.js";
import { attachmentController } from "./attachments.js";

/** Tells the API which disks Kubernetes would delete with their claims, for a destroy that finds the cluster dead. */
export const reclaimController = ({ client }: FeatureContext, api: LocalApi): Controller => ({
  name: "reclaim-policies",
  watches: ["/api/v1/persistentvolumes"],
  everyMs: 30_000,
  async reconcile(signal) {
    const volumes = must(await client.list("v1", "PersistentVolume", { signal })).map((volume) => specAs("PersistentVolume", volume));
    const ids = volumes.flatMap(({ csi, claimRef, persistentVolumeReclaimPolicy: policy }) =>
      csi?.driver === localDriver && policy === "Delete" && claimRef?.uid !== undefined ? [csi.volumeHandle] : [],
    );
    must(await api.setDisposable(ids.filter(isVolumeDisk), signal));
    return [];
  },
});

export const localVolumes: FeatureFactory = (context) => {
  const api = apiOf(context);
  return {
    controllers: [attachmentController(context, api), reclaimController(context, api)],
    // external-provisioner elects its own leader, which may be in another replica.
    serve: (signal) => serveOn(context.settings.socket ?? "", controllerService(api), signal),
  };
};
