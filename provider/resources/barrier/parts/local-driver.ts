// The local cloud's CSI driver as a system part. Its controller runs in the manager.
import { localDriverObjects } from "../../../cluster/components/local-cloud.js";
import { programText } from "../../shared/programs.js";
import { integrationOf } from "../integration.js";
import { systemPart } from "./part.js";

export const localDriver = systemPart({
  name: "local-csi-driver",
  stage: "after-nodes",
  attributes: {},
  reads: ["cloud_integration"],
  isOn(barrier) {
    const integration = integrationOf(barrier);
    return integration?.cloud === "local" && integration.volumes !== null;
  },
  objects: async ({ barrier, context }) =>
    localDriverObjects(integrationOf(barrier)?.volumes?.defaultClass ?? true, await programText("csi-node", context)),
});
