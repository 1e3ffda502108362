// Looks up an object after a lost response. A request may still be in flight after its sender has died, so "none" is trusted only after the
// longest time that the cloud takes to act. A match is trusted immediately.
import type { Clock } from "../../base/clock.js";
import type { ObjectValue } from "../framework/value.js";
import type { Found, Lookup } from "./instance-types.js";
import { lostDiagnostic } from "./object.js";
import { type Vendor, VendorLost } from "./vendor.js";

export interface SettleOptions {
  /** When the last request may have been sent, in milliseconds since the epoch. */
  readonly since: number;
  /** How long after `since` a result of "none" is trusted. */
  readonly settleMs: number;
  readonly clock: Clock;
}

/** Calls `vendor` for each attempt, so that a plugin that dies during a lookup is replaced and the lookup repeated. */
export async function lookUpSettled(
  vendor: () => Promise<Vendor>,
  lookup: Lookup,
  wanted: ObjectValue,
  options: SettleOptions,
): Promise<Found> {
  const { since, settleMs, clock } = options;
  for (let pause = settleMs / 8; ; pause *= 2) {
    const late = clock.now() - since >= settleMs;
    const found = await look(vendor, lookup, wanted);
    if (found.kind === "ids" && found.ids.length > 0) return found;
    if (late && found.kind !== "lost") return found.kind === "ids" ? { kind: "none" } : found;
    await clock.sleep(Math.max(1, Math.min(pause, since + settleMs - clock.now())));
  }
}

async function look(vendor: () => Promise<Vendor>, lookup: Lookup, wanted: ObjectValue): Promise<Found | { readonly kind: "lost" }> {
  let queried: Vendor | undefined;
  try {
    queried = await vendor();
    return await lookup.find(queried, wanted);
  } catch (cause) {
    // Retry only if the plugin died: the pool limits restarts and then throws `VendorProblem`. A live plugin that cannot respond is not
    // replaced, so retrying it would never end.
    if (cause instanceof VendorLost && queried?.alive() === false) return { kind: "lost" };
    return { kind: "unknown", diagnostics: [lostDiagnostic(cause)] };
  }
}
