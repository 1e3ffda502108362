// The life of an OpenStack example on one cluster, from the first apply to the destroy.
import type { Interface } from "../../support/openstack/cloud/project.js";
import { elasticMachine } from "./elastic.js";
import { hostedControlPlane } from "./hosted.js";
import { mainJob } from "./main-job.js";
import { repairs } from "./repairs.js";
import { restore } from "./restore.js";
import { destruction, openStage, type Stage } from "./stage.js";
import { upgrade } from "./upgrade.js";

export function life(kind: Interface, create: (stage: Stage) => void): void {
  const stage = openStage(kind);
  for (const steps of [create, mainJob, repairs, restore, hostedControlPlane, elasticMachine, upgrade, destruction]) steps(stage);
}
