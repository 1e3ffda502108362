// What the tests of the clouds look at: what a plan would do, and in which order it was done.
import { expect } from "vitest";
import type { Workspace } from "../../support/programs/terraform.js";

/** "delete+create cp_b_machine", of all that a plan would change, in order. */
export const changes = async (w: Workspace, args: readonly string[] = []): Promise<readonly string[]> =>
  ((await w.plan(args)).json.resource_changes ?? [])
    .filter((change) => change.change.actions.join() !== "no-op")
    .map((change) => `${change.change.actions.join("+")} ${change.address.replace(/^[a-z0-9_]+\.demo_/, "").replace(/_[0-9A-F]{8}$/, "")}`)
    .sort();

/** All of these happened, the first time one after the other. */
export const order = (events: readonly string[], ...wanted: readonly (string | RegExp)[]): void => {
  const places = wanted.map((event) => events.findIndex((one) => (typeof event === "string" ? one === event : event.test(one))));
  expect(places, `${wanted.join(", ")} in\n${events.join("\n")}`).toEqual([...places].sort((a, b) => a - b));
  expect(places).not.toContain(-1);
};
