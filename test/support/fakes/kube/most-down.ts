import type { Machines } from "./machines.js";

/** Most control planes that were down at once, after all had been there. */
export function mostDown({ events }: Pick<Machines, "events">): number {
  const down = new Set<string>();
  let most = 0;
  for (const event of events) {
    const [what, name = ""] = event.split(" ");
    if (!name.includes("-cp-")) continue;
    if (what === "stop") down.add(name);
    if (what === "register") down.delete(name);
    most = Math.max(most, down.size);
  }
  return most;
}
