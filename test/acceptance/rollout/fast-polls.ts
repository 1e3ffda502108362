// The fake cluster reacts within milliseconds, so the provider's polls of one second would be most of a test's time.
import { systemClock } from "../../../provider/base/clock.js";
import type { Context, Provider, Resource } from "../../../provider/terraform/framework/resource.js";

const speedup = 5;

export interface FastPolls {
  /** For the `around` option of the fixture. */
  readonly around: (provider: Provider) => Provider;
  /** How often the delete of a honest_node has slept. It sleeps only to wait: for its preflight checks, a drain or a shutdown. */
  readonly removalSleeps: () => number;
}

/**
 * Shortens every sleep but keeps the real time: deadlines stay as configured, and timestamps agree with the fake cluster's.
 * `fastRemovals` also speeds up time in the delete of honest_node, for tests in which it waits out an API outage.
 */
export function fastPolls({ fastRemovals = false } = {}): FastPolls {
  const start = systemClock.now();
  let removalSleeps = 0;
  const fast = (context: Context, isRemoval = false): Context => ({
    ...context,
    clock: {
      now: isRemoval && fastRemovals ? () => start + (systemClock.now() - start) * speedup : systemClock.now,
      sleep: (ms, signal) => {
        if (isRemoval) removalSleeps += 1;
        return systemClock.sleep(ms / speedup, signal);
      },
    },
  });
  const withFastClock = (resource: Resource): Resource => {
    const { update } = resource;
    return {
      ...resource,
      create: (request, context) => resource.create(request, fast(context)),
      ...(update ? { update: (request, context) => update(request, fast(context)) } : {}),
      delete: (request, context) => resource.delete(request, fast(context, resource.name === "honest_node")),
    };
  };
  return {
    around: (provider) => ({ ...provider, resources: provider.resources.map(withFastClock) }),
    removalSleeps: () => removalSleeps,
  };
}
