// The cloud account that owns a cluster. It is stored with the inventory: with credentials for another account every object would look
// deleted, and the next apply would create them all again.
import { otherAccount } from "../terraform/shim/preflight.js";
import { VendorProblem } from "../terraform/shim/vendor.js";

export class Account {
  /** `kept`: the account in the state; null if nothing was created yet, or an older version did not record it. */
  constructor(private kept: string | null) {}

  /** null: unknown. Most cloud providers do not report an account. */
  get name(): string | null {
    return this.kept;
  }

  /** Records the account of the current credentials (null: not reported). Throws `VendorProblem` if the cluster is in another one. */
  verify(found: string | null): void {
    const other = otherAccount(found, this.kept);
    if (other) throw new VendorProblem(other.summary, other.detail, other.code);
    this.kept = found ?? this.kept;
  }
}
