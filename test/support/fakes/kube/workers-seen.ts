import type { Machines } from "./machines.js";

/** Machines of workers that lived at once, and how many of them were members, from a moment at which `size` of them served. */
export function workersSeen(events: Machines["events"], size: number): { readonly most: number; readonly fewest: number } {
  let living = size;
  let serving = size;
  let most = size;
  let fewest = size;
  const joined = new Set<string>();
  const startedHere = new Set<string>();
  for (const event of events) {
    const [what, name = ""] = event.split(" ");
    if (name.includes("-cp-")) continue;
    if (what === "start") {
      living += 1;
      startedHere.add(name);
    }
    if (what === "register" && startedHere.has(name) && !joined.has(name)) {
      serving += 1;
      joined.add(name);
    }
    if (what === "stop") {
      living -= 1;
      if (!startedHere.has(name) || joined.has(name)) serving -= 1;
    }
    most = Math.max(most, living);
    fewest = Math.min(fewest, serving);
  }
  return { most, fewest };
}
