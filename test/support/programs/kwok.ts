// kwok (Apache-2.0) simulates nodes and their pods against a real API server. It is built once from its Go module into the cache.
import type { GoBuild } from "../../../provider/clients/mirror/artefact.js";
import { type BuiltProgram, builtProgram } from "./built-module.js";

export const kwokBuild: GoBuild = {
  module: "sigs.k8s.io/kwok",
  version: "v0.8.0",
  packages: [{ path: "cmd/kwok", name: "kwok" }],
  alignedWith: "v1.36.3",
};

export const kwokProgram = (log: (line: string) => void): Promise<BuiltProgram> => builtProgram(kwokBuild, log);
