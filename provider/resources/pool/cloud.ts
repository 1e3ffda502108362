// The cloud of a pool, as the host that runs Terraform reaches it.

import { machineCloud } from "../../clouds/index.js";
import { engineMachines } from "../../clouds/local/elastic.js";
import { registerTemplates } from "../../clouds/local/elastic-templates.js";
import type { CloudAccess, MachineCloud } from "../../clouds/shared/machines.js";
import type { PoolDocument } from "../../cluster/autoscaling/document.js";
import type { Context } from "../../terraform/framework/resource.js";
import { ensureImage } from "../local/image.js";
import { engineOf } from "../local/session.js";

interface PoolCloud {
  readonly machines: Pick<MachineCloud, "list" | "delete">;
  /** Lets the manager create the machines of a document; none with null. Throws an EngineError. */
  readonly allow: (document: PoolDocument | null) => Promise<void>;
}

export type CloudOf = typeof poolCloud;

export function poolCloud(access: CloudAccess, group: string, context: Context): PoolCloud {
  if (access.cloud === "local") return localCloud(access.cluster, group, context);
  const machines = machineCloud(access, "provider");
  if (!machines) throw new TypeError(`validated pool has the cloud ${access.cloud}`);
  // The mapping's own resources, such as a launch template and a role policy, do that.
  return { machines, allow: async () => undefined };
}

/** Through the Docker Engine, because this host may have no route to the local cloud API. */
function localCloud(cluster: string, group: string, context: Context): PoolCloud {
  const engine = engineOf(context);
  return {
    machines: engineMachines(engine, cluster),
    async allow(document) {
      const revisions = document ? [document.revision, ...(document.previous ? [document.previous] : [])] : [];
      for (const { image } of revisions) await ensureImage(engine, image, context);
      const zones = Object.keys(document?.zones ?? {});
      await registerTemplates(
        engine,
        cluster,
        group,
        revisions.map(({ id, image, instanceTypes }) => ({ revision: id, image, instanceTypes, zones })),
      );
    },
  };
}
