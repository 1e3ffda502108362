// A system part is an optional component that honest_barrier installs next to the core components: a pod network, a cloud controller, a
// disk driver. Unlike an addon it can come before the nodes are Ready, and it still runs while the cluster is torn down.

import type { KubeObject } from "../../../clients/kube/object.js";
import type { PartHooks } from "../../../cluster/components/install-parts.js";
import type { CoreInput } from "../../../cluster/components/parts.js";
import type { Diagnostic } from "../../../terraform/framework/diagnostic.js";
import type { Context } from "../../../terraform/framework/resource.js";
import type { Attributes } from "../../../terraform/framework/schema.js";
import type { Values } from "../../../terraform/framework/typed.js";
import type { ObjectValue, Unknown } from "../../../terraform/framework/value.js";
import type { AccessValue } from "../../shared/access.js";
import type { Described } from "../cluster-attributes.js";
import type { WithIntegration } from "../integration.js";

/** What a part can read besides its own attributes. */
type Readable = Described & WithIntegration;

/** The barrier in a validation or a plan. */
export type Whole<A extends Attributes> = Values<A> &
  Readable & { readonly access: AccessValue; readonly complete: boolean | null | Unknown };

export interface PartInput<Inputs = ObjectValue> {
  /** The part's `attributes` and `reads`, all known. No others are present, so that plan and apply cannot disagree. */
  readonly barrier: Inputs;
  /** Name, endpoint and networks of the cluster. Its `version` is the oldest that any API server runs. */
  readonly core: CoreInput;
  readonly context: Context;
}

export interface PartChange<V = ObjectValue> {
  readonly prior: V | null;
  readonly config: V;
  readonly proposed: V;
}

export interface PartPlan<Own = ObjectValue> {
  /** Planned values of the part's computed attributes. They must be null while the part is off. */
  readonly values?: Own;
  /** An error refuses the plan. */
  readonly diagnostics?: readonly Diagnostic[];
}

export interface SystemPart<Inputs = ObjectValue, V = ObjectValue, Own = ObjectValue> extends PartHooks {
  /** Attributes that the part adds to honest_barrier. They are optional and have no default, so that an existing cluster plans no change. */
  readonly attributes: Attributes;
  /** Other attributes of honest_barrier that the part needs, including those of other parts. */
  readonly reads?: readonly string[];
  /** @default whether any of `attributes` is set */
  readonly isOn?: (barrier: Inputs) => boolean;
  /** Called for every configuration, whose values may be unknown. */
  readonly validate?: (config: V) => readonly Diagnostic[];
  /** Called for every plan but a destroy. Values may be unknown. */
  readonly plan?: (change: PartChange<V>, context: Context) => PartPlan<Own> | Promise<PartPlan<Own>>;
  /**
   * The objects, in the order in which they are applied. Called at plan and at apply, and must return the same both times. Pods restart
   * when one of the part's Secrets changes. A UserError becomes a diagnostic.
   */
  readonly objects: (input: PartInput<Inputs>) => readonly KubeObject[] | Promise<readonly KubeObject[]>;
  /** For objects that Helm renders, which is slow and may generate keys. `objects` is then called only if the fingerprint has changed. */
  readonly chart?: {
    /** Plain data that stands for the objects in the digest. */
    readonly fingerprint: (input: PartInput<Inputs>) => Promise<unknown>;
    /** For objects that name none. */
    readonly namespace: (input: PartInput<Inputs>) => string;
  };
}

/** A part's functions can use only the attributes that it declares and reads. */
export const systemPart = <const A extends Attributes, const Read extends keyof Readable = never>(
  part: { readonly attributes: A; readonly reads?: readonly Read[] } & NoInfer<
    SystemPart<Values<A> & Pick<Readable, Read>, Whole<A>, Partial<Values<A>>>
  >,
): Omit<SystemPart, "attributes"> & { readonly attributes: A } => part as unknown as SystemPart & { readonly attributes: A };
