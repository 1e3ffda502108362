// This release's node agent, packed once per process.

import { agentArchive } from "../../clients/kube/agent-archive.js";
import { componentsOf, defaultVersion } from "../../clients/mirror/versions.js";
import type { Context } from "../../terraform/framework/resource.js";

export const packedAgent = (context: Context): Promise<ReturnType<typeof agentArchive>> =>
  context.once("cluster/agent", async () => {
    const { agentSources, agentVersion } = await import("../../cluster/lifecycle/boot/gen/cloud-init-sources.js");
    const { crictlProgram } = await import("../../cluster/lifecycle/boot/programs.js");
    const components = componentsOf(defaultVersion);
    if (!components) throw new TypeError("the default version is not in the table");
    return agentArchive({ ...agentSources, "crictl.json": JSON.stringify(crictlProgram(components)) }, agentVersion);
  });
