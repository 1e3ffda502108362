// What Terraform tells the manager about one machine pool. The manager of a later release reads it too, so fields may only be added.
import type { CloudAccess, MachineTemplate, NewMachine } from "../../clouds/shared/machines.js";
import type { Encoding } from "../lifecycle/boot/encode.js";
import type { Window } from "../lifecycle/rollout/window.js";

/** User-data without a machine's name and token. */
export interface BootTemplate {
  /** The MIME text before and after the boot document. */
  readonly before: string;
  readonly after: string;
  /** Boot documents by zone. */
  readonly documents: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  readonly encoding: Encoding;
}

/** Everything that a machine cannot change once it exists. */
export interface PoolRevision extends Pick<NewMachine, "image" | "rootDiskGib" | "extraDisks"> {
  /** The machine revision. */
  readonly id: string;
  readonly version: string;
  /** In order of preference. */
  readonly instanceTypes: readonly string[];
  readonly maxPods: number;
  readonly boot: BootTemplate;
}

export interface PoolZone {
  readonly labels: Readonly<Record<string, string>>;
  readonly template: MachineTemplate;
}

export interface PoolDocument {
  readonly group: string;
  readonly cloud: CloudAccess;
  /** The most elastic machines in all zones together, without surge machines. */
  readonly maxSize: number;
  readonly zones: Readonly<Record<string, PoolZone>>;
  readonly revision: PoolRevision;
  /** Used until every control plane node runs the version of `revision`. */
  readonly previous?: PoolRevision;
  readonly spot: boolean;
  readonly tags: Readonly<Record<string, string>>;
  /** "key=value:Effect" */
  readonly taints: readonly string[];
  readonly accelerator: { readonly resource: string; readonly unitsPerDevice: number } | null;
  /** 0: machines are removed before they are replaced. */
  readonly maxSurge: number;
  readonly maxUnavailable: number;
  /** Of the pool's current size. If set, it applies instead of `maxUnavailable`. */
  readonly maxUnavailablePercentage: number | null;
  readonly repairAfterMinutes: number | null;
  readonly drainTimeoutSec: number;
  readonly window: Window | null;
}
