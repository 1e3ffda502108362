// honest-paas image build: builds the local cloud's machine image for one or more Kubernetes versions.

import { ensureMachineImage, machineImageTag } from "../clients/mirror/machine-image.js";
import { createEngine } from "../clouds/local/engine.js";
import { engineHost } from "../cluster/health/local/engine-host.js";
import type { Command } from "./command.js";
import { componentsFrom, versionFlag } from "./component-flags.js";
import { ensureBuilders, hostOf } from "./demo/host.js";
import { readProgress } from "./demo/mirror-progress.js";
import { sourceFlag, sourceFrom } from "./mirror.js";

export const imageBuild: Command = {
  name: "image build",
  summary: "Build the machine image of the local cloud: Debian with cloud-init and the binaries and images of one Kubernetes version.",
  flags: [versionFlag, sourceFlag, { name: "no-install", help: "Do not install missing Debian packages." }],
  async run(flags, io) {
    const versions = componentsFrom(flags).map((c) => c.kubernetes);
    const source = sourceFrom(flags);
    const engine = createEngine(engineHost(io.env));
    try {
      for (const version of versions) {
        const tag = machineImageTag(version);
        const prepare = () => ensureBuilders(hostOf(flags["no-install"] === undefined), io.say, io.signal);
        await ensureMachineImage({ engine, tag, source, prepare, log: readProgress(io.say), signal: io.signal });
        io.out(`${tag}\n`);
      }
      return 0;
    } finally {
      await engine.close();
    }
  },
};
