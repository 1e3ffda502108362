// The input of a cloud's controllers and drivers.

export interface CloudIntegration {
  /** The name of the cloud's mapping: "local", "aws", "k2", "openstack" or "hcloud". */
  readonly cloud: string;
  readonly loadBalancers: boolean;
  /** null: no CSI driver. `type` is the cloud's volume type, or null for the driver's default. */
  readonly volumes: { readonly defaultClass: boolean; readonly type: string | null } | null;
  /** From the mapping's `integration`. */
  readonly settings: Readonly<Record<string, string>>;
  /** From the mapping's `integration`. They may appear only in the `data` of a Secret, which no digest covers. */
  readonly credentials: Readonly<Record<string, string>>;
}
