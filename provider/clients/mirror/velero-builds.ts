// Source builds of Velero and its S3 plugin.
import type { GoBuild } from "./artefact.js";

const velero = "github.com/vmware-tanzu/velero";

/** `version`: with the leading v. */
export const veleroBuild = (version: string): GoBuild => ({
  module: velero,
  version,
  packages: ["velero", "velero-restore-helper"].map((name) => ({ path: `cmd/${name}`, name })),
  stamp: { [`${velero}/pkg/buildinfo.Version`]: version, [`${velero}/pkg/buildinfo.ImageRegistry`]: "docker.io/velero" },
  // Not every module proxy serves the v0.33.12 that Velero requires. Only the output of Velero's CLI uses this module.
  replace: { "k8s.io/cli-runtime": "v0.34.0-rc.2" },
});

export const veleroAwsBuild = (version: string): GoBuild => ({
  module: `${velero}-plugin-for-aws`,
  version,
  packages: [
    { path: "velero-plugin-for-aws", name: "velero-plugin-for-aws" },
    { path: "hack/cp-plugin", name: "cp-plugin" },
  ],
});
