// The demo's settings. An omitted flag keeps its previous value, so that a second run without flags does not shrink the cluster.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { kubernetesVersion } from "../../../constructs/spec/spellings.js";
import { UserError } from "../../base/user-error.js";
import { componentsOf, defaultVersion, supportedVersions } from "../../clients/mirror/versions.js";
import { type FlagValues, first, has, wholeNumber } from "../command.js";

export interface Settings {
  readonly controlPlanes: number;
  readonly workers: number;
  readonly version: string;
  /** With the cloud integration and metrics-server. */
  readonly full?: true;
  /** The control plane runs in a management cluster, and `controlPlanes` counts its members. */
  readonly hosted?: true;
}

export interface DemoOptions {
  /** False with --no-install. */
  readonly mayInstall: boolean;
  readonly verbose: boolean;
}

/** Seconds to wait for the nodes to become Ready, and again for the test workload. */
export const defaultWait = 180;

export const defaults: Settings = { controlPlanes: 1, workers: 2, version: defaultVersion };

export function readSettings(path: string): Settings | undefined {
  try {
    return { ...defaults, ...(JSON.parse(readFileSync(path, "utf8")) as Partial<Settings>) };
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code === "ENOENT" || cause instanceof SyntaxError) return undefined;
    throw cause;
  }
}

export function writeSettings(path: string, settings: Settings): void {
  mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
  writeFileSync(path, `${JSON.stringify(settings)}\n`);
}

export function settingsFrom(flags: FlagValues, before: Settings | undefined): Settings {
  const base = before ?? defaults;
  const controlPlanes = wholeNumber(flags, "control-planes", { min: 1, max: 5, otherwise: base.controlPlanes });
  if (controlPlanes % 2 === 0)
    throw new UserError(
      `--control-planes is ${controlPlanes}. Allowed: 1, 3 or 5. An even number of etcd members tolerates no more failures than the odd number below it.`,
    );
  const workers = wholeNumber(flags, "workers", { min: 0, max: 20, otherwise: base.workers });
  const version = kubernetesVersion(first(flags, "version") ?? base.version);
  if (!componentsOf(version))
    throw new UserError(
      `--version is "${version}". Supported: ${supportedVersions.join(", ")}, or another patch release of these minor versions.`,
    );
  const full = has(flags, "full") || base.full === true;
  if (full && workers === 0) throw new UserError("--workers is 0, but the workloads of --full need a worker. Allowed: 1 to 20.");
  const hosted = has(flags, "hosted") || base.hosted === true;
  if (hosted && before && !before.hosted)
    throw new UserError("--hosted applies to a new demo, and this folder has one with a dedicated control plane. Run demo destroy first.");
  if (hosted && before && version !== before.version)
    throw new UserError(
      `--version is ${version}, but the management cluster of this demo has only the images of ${before.version}. Run demo destroy first.`,
    );
  if (hosted && workers === 0) throw new UserError("--workers is 0, but the test workload of --hosted needs a worker. Allowed: 1 to 20.");
  return { controlPlanes, workers, version, ...(full ? { full } : {}), ...(hosted ? { hosted } : {}) };
}

/** How many Nodes the cluster has. */
export const nodeCount = ({ controlPlanes, workers, hosted }: Settings): number => workers + (hosted ? 0 : controlPlanes);
