// The toy provider as a plugin that dies on command, so that the caller cannot know whether the operation happened.
import type { Clock } from "../../../../provider/base/clock.js";
import type { Found, Lookups } from "../../../../provider/terraform/shim/instance-types.js";
import { type Vendor, VendorLost } from "../../../../provider/terraform/shim/vendor.js";
import { createVendorPool, type VendorPool } from "../../../../provider/terraform/shim/vendor-pool.js";
import { testClock } from "../../harness/clock.js";
import { inProcessVendor } from "./in-process-vendor.js";
import { type Toy, toyProvider } from "./toy-provider.js";

/** When the plugin dies: "before" or "after" the operation. "late": before it, but the cloud still performs it `lateMs` later. */
export type Loss = "before" | "after" | "late";

export interface LosingCloud extends Toy {
  readonly pool: VendorPool;
  /** One for each of the next applies. Later applies succeed. */
  readonly losses: Loss[];
  readonly lookups: Lookups;
  /** The cloud's time, which passes only by sleeping on this clock. */
  readonly clock: Clock;
  /** Runs `action` once `lateMs` have passed on `clock`. */
  later(action: () => unknown): void;
  /** How often the plugin was started. */
  starts(): number;
}

export const lateMs = 60;

export function losingCloud(overrides: Parameters<typeof toyProvider>[0] = {}): LosingCloud {
  const toy = toyProvider(overrides);
  const losses: Loss[] = [];
  const time = testClock();
  const pending: { readonly at: number; readonly action: () => unknown }[] = [];
  const later = (action: () => unknown): void => void pending.push({ at: time.now() + lateMs, action });
  const sleep = async (ms: number): Promise<void> => {
    await time.sleep(ms);
    while (pending[0] && pending[0].at <= time.now()) await pending.shift()?.action();
  };
  let starts = 0;
  const start = async (): Promise<Vendor> => {
    starts += 1;
    const vendor = inProcessVendor(toy.provider, () => undefined);
    let dead = false;
    const die = (): never => {
      dead = true;
      throw new VendorLost("toy did not respond to ApplyResourceChange: its process was killed by SIGKILL", "panic: gone");
    };
    return {
      ...vendor,
      alive: () => !dead,
      async apply(type, request) {
        if (dead) die();
        const loss = losses.shift();
        if (loss === "before") die();
        if (loss === "late") {
          later(() => vendor.apply(type, request));
          die();
        }
        const answer = await vendor.apply(type, request);
        return loss === "after" || dead ? die() : answer;
      },
      async read(type, object) {
        return dead ? die() : vendor.read(type, object);
      },
    };
  };
  const find = async (wanted: { readonly name?: unknown }): Promise<Found> => {
    const ids = [...toy.objects.entries()].filter(([, object]) => object.name === wanted.name).map(([id]) => id);
    return ids.length === 0 ? { kind: "none" } : { kind: "ids", ids };
  };
  return {
    ...toy,
    losses,
    clock: { now: time.now, sleep },
    later,
    starts: () => starts,
    pool: createVendorPool(start, (vendor) => vendor.configure({})),
    lookups: { toy_thing: { find: (_vendor, wanted) => find(wanted) } },
  };
}
