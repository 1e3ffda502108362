// The interfaces that provider/resources implements, independent of the wire format. `Private` is the JSON object that Terraform stores
// next to the state for the provider's own use. `V` is the type of a resource's values, which define.ts infers from its schema.
import type { Clock } from "../../base/clock.js";
import type { Diagnostic } from "./diagnostic.js";
import type { Schema } from "./schema.js";
import type { ObjectValue } from "./value.js";

export type Private = { readonly [key: string]: unknown };

export type Log = (level: "debug" | "info" | "warn" | "error", message: string, fields?: Record<string, unknown>) => void;

/** Passed to every call. */
export interface Context {
  /** Aborted when Terraform asks the provider to stop (Ctrl-C) or when Terraform has exited. */
  readonly signal: AbortSignal;
  /** Writes to TF_LOG, never to stdout. Level "info" is progress for users, and also goes to the HONEST_PAAS_PROGRESS file. */
  readonly log: Log;
  /** For every deadline and poll. */
  readonly clock: Clock;
  /** The decoded provider block, with defaults. */
  readonly config: ObjectValue;
  /**
   * The root module's directory, while Terraform validates the files in it. Absent once the provider is configured, because the files may
   * have changed since a saved plan was created.
   */
  readonly configurationDirectory?: string | undefined;
  /**
   * Returns one value per key for the lifetime of the process, created on first use: Docker clients, cluster snapshots, flags that one
   * resource sets for another. This is the provider's only shared mutable state.
   */
  readonly once: <T>(key: string, make: () => T) => T;
  /** Like `once`, but for one plan or one apply, even if a process serves both. Absent until the provider is configured. */
  readonly oncePerWalk?: Context["once"] | undefined;
}

export interface ValidateRequest<V = ObjectValue> {
  readonly config: V;
}
export interface PlanRequest<V = ObjectValue> {
  /** null for a create, and for the second call of a replacement. */
  readonly prior: V | null;
  /** null for a destroy, which is planned because the provider declares plan_destroy. */
  readonly config: V | null;
  /**
   * The default plan to start from: the configuration with defaults. Computed attributes that are not configured have their prior value if
   * nothing changed, and are unknown otherwise.
   */
  readonly proposed: V | null;
  readonly private: Private;
}
export interface PlanResponse<V = ObjectValue> {
  readonly planned: V | null;
  /** Top-level attributes that force a replacement, besides those whose schema says change: "replace". */
  readonly replace?: readonly string[];
  /** Passed to apply. Terraform 1.15 and older discard the value from the first of their two plan calls. */
  readonly private?: Private;
  readonly diagnostics?: readonly Diagnostic[];
}
export interface ApplyRequest<V = ObjectValue> {
  readonly prior: V | null;
  readonly planned: V;
  readonly config: V;
  readonly private: Private;
}
export interface DeleteRequest<V = ObjectValue> {
  readonly prior: V;
  readonly private: Private;
}
export interface ReadRequest<V = ObjectValue> {
  readonly state: V;
  readonly private: Private;
}
/** `state: null` means "store nothing" after a create and "deleted" after a read. A failed update or delete returns the prior state. */
export interface StateResponse<V = ObjectValue> {
  readonly state: V | null;
  readonly private?: Private;
  readonly diagnostics?: readonly Diagnostic[];
}

export interface Resource<V = ObjectValue> {
  /** The type name, such as "honest_boot". */
  readonly name: string;
  readonly schema: Schema;
  validate?(request: ValidateRequest<V>, context: Context): Promise<readonly Diagnostic[]>;
  /** If omitted, the default plan is used. Must return the same result in both of Terraform's plan calls. */
  plan?(request: PlanRequest<V>, context: Context): Promise<PlanResponse<V>>;
  create(request: ApplyRequest<V>, context: Context): Promise<StateResponse<V>>;
  read(request: ReadRequest<V>, context: Context): Promise<StateResponse<V>>;
  /** Omit if every change replaces the resource. */
  update?(request: ApplyRequest<V>, context: Context): Promise<StateResponse<V>>;
  delete(request: DeleteRequest<V>, context: Context): Promise<StateResponse<V>>;
  /** If omitted, an import fails with the reason in `importRefused`. Terraform calls `read` next. */
  importState?(id: string, context: Context): Promise<StateResponse<V>>;
  readonly importRefused?: string;
  /** Converts state of an older schema version, given as JSON data. */
  upgrade?(state: ObjectValue, version: number): ObjectValue;
}

export interface DataSource<V = ObjectValue> {
  readonly name: string;
  readonly schema: Schema;
  validate?(request: ValidateRequest<V>, context: Context): Promise<readonly Diagnostic[]>;
  read(request: { readonly config: V }, context: Context): Promise<StateResponse<V>>;
}

/** The data that an ephemeral resource passes between its calls, and when to renew it. */
export interface Lease {
  readonly private?: Private;
  /** Terraform calls `renew` at about this time if it still needs the result. */
  readonly renewAt?: Date;
  readonly diagnostics?: readonly Diagnostic[];
}

export interface EphemeralResource<V = ObjectValue> {
  readonly name: string;
  readonly schema: Schema;
  validate?(request: ValidateRequest<V>, context: Context): Promise<readonly Diagnostic[]>;
  open(request: { readonly config: V }, context: Context): Promise<Lease & { readonly result: V | null }>;
  /** Cannot change the result that `open` returned. */
  renew?(request: { readonly private: Private }, context: Context): Promise<Lease>;
  /** Terraform 1.11 passes the private data from `open`, even if `renew` changed it. */
  close?(request: { readonly private: Private }, context: Context): Promise<readonly Diagnostic[]>;
}

export interface Provider {
  /** Schema of the provider block. */
  readonly schema: Schema;
  readonly version: string;
  /** Loaded after the handshake, so that importing them does not delay the start. */
  readonly resources: readonly Resource[];
  readonly dataSources: readonly DataSource[];
  readonly ephemeralResources: readonly EphemeralResource[];
  /** Checks that apply to every resource, data source and ephemeral resource, before its own. */
  validateEach?(item: Pick<Resource, "name" | "schema">, config: ObjectValue, context: Context): readonly Diagnostic[];
  /** Checks the provider block. */
  configure?(config: ObjectValue): Promise<readonly Diagnostic[]>;
}
