// A system part is an optional component that honest_barrier installs next to the core components: a pod network, a cloud controller, a
// disk driver. Unlike an addon it can come before the nodes are Ready, and it still runs while the cluster is torn down.

import type { KubeObject } from "../../../clients/kube/object.js";
import type { PartHooks } from "../../../cluster/components/install-parts.js";
import type { CoreInput } from "../../../cluster/components/parts.js";
import type { Diagnostic } from "../../../terraform/framework/diagnostic.js";
import type { Context } from "../../../terraform/framework/resource.js";
import type { Attribute } from "../../../terraform/framework/schema.js";
import type { ObjectValue } from "../../../terraform/framework/value.js";

export interface PartInput {
  /** The part's `attributes` and `reads`, all known. No others are present, so that plan and apply cannot disagree. */
  readonly barrier: ObjectValue;
  /** Name, endpoint and networks of the cluster. Its `version` is the oldest that any API server runs. */
  readonly core: CoreInput;
  readonly context: Context;
}

export interface PartChange {
  readonly prior: ObjectValue | null;
  readonly config: ObjectValue;
  readonly proposed: ObjectValue;
}

export interface PartPlan {
  /** Planned values of the part's computed attributes. They must be null while the part is off. */
  readonly values?: ObjectValue;
  /** An error refuses the plan. */
  readonly diagnostics?: readonly Diagnostic[];
}

export interface SystemPart extends PartHooks {
  /** Attributes that the part adds to honest_barrier. They are optional and have no default, so that an existing cluster plans no change. */
  readonly attributes: Readonly<Record<string, Attribute>>;
  /** Other attributes of honest_barrier that the part needs, including those of other parts. */
  readonly reads?: readonly string[];
  /** @default whether any of `attributes` is set */
  readonly isOn?: (barrier: ObjectValue) => boolean;
  /** Called for every configuration, whose values may be unknown. */
  readonly validate?: (config: ObjectValue) => readonly Diagnostic[];
  /** Called for every plan but a destroy. Values may be unknown. */
  readonly plan?: (change: PartChange, context: Context) => PartPlan | Promise<PartPlan>;
  /**
   * The objects, in the order in which they are applied. Called at plan and at apply, and must return the same both times. Pods restart
   * when one of the part's Secrets changes. A UserError becomes a diagnostic.
   */
  readonly objects: (input: PartInput) => readonly KubeObject[] | Promise<readonly KubeObject[]>;
  /** For objects that Helm renders, which is slow and may generate keys. `objects` is then called only if the fingerprint has changed. */
  readonly chart?: {
    /** Plain data that stands for the objects in the digest. */
    readonly fingerprint: (input: PartInput) => Promise<unknown>;
    /** For objects that name none. */
    readonly namespace: (input: PartInput) => string;
  };
}
