// The manager's feature "autoscaling": the pools' reconcile loop and the server for the Cluster Autoscaler.

import { autoscalerPort, autoscalerTlsFolder } from "../../clients/kube/autoscaler.js";
import { machineCloud } from "../../clouds/index.js";
import { poolNamespace } from "../../cluster/autoscaling/store.js";
import type { FeatureFactory } from "../feature.js";
import { Clouds } from "./clouds.js";
import { autoscalerHandlers } from "./groups.js";
import { Reconciler } from "./reconciler.js";
import { serveAutoscaler } from "./server.js";

export const autoscaling: FeatureFactory = (context) => {
  const reconciler = new Reconciler(context, new Clouds((access) => machineCloud(access, "manager")));
  const handlers = autoscalerHandlers(reconciler, context.client.now, context.log);
  return {
    controllers: [
      {
        name: "machine-pools",
        // Not the Nodes: each agent changes its Node every 15 seconds.
        watches: [`/api/v1/namespaces/${poolNamespace}/secrets`],
        get everyMs() {
          return reconciler.isBusy ? 1_000 : 5_000;
        },
        reconcile: (signal) => reconciler.pass(signal),
      },
    ],
    serve: async (signal) => void (await serveAutoscaler(handlers, autoscalerTlsFolder, autoscalerPort, signal)),
  };
};
