// What must hold for the constructs on every cloud when two states use one cluster name. The provider runs in the test's process, so an
// environment variable stands for the other folder, and another state file for its state.
import { expect, vi } from "vitest";
import type { Workspace } from "../programs/terraform.js";

const stateId = /\$\{data\.honest_state\.[\w-]+\.id\}/;
const tagPath = /honest-paas(\.dev)?[:/]state|^description$|^field_manager\[0\]\.name$/;

/** A synthesized stack as releases without state tags wrote it. */
export function withoutStateTags(stack: object): object {
  const text = JSON.stringify(stack, (key, value: unknown) => {
    if (key === "name_check" || key === "honest_state") return undefined;
    if (key === "ignore_changes") return (value as readonly string[]).filter((path) => !tagPath.test(path));
    if (typeof value === "string" && stateId.test(value)) return value.includes(" ") ? value.split(" ")[0] : undefined;
    return /_name-check_/.test(key) ? undefined : value;
  });
  return JSON.parse(text, (key, value: unknown) =>
    value !== null &&
    typeof value === "object" &&
    Object.keys(value).length === 0 &&
    /^(metadata|data|\w+_\w+_\w+|kubernetes_resources)$/.test(key)
      ? undefined
      : value,
  ) as object;
}

async function elsewhere<T>(run: () => Promise<T>): Promise<T> {
  vi.stubEnv("HONEST_PAAS_STATE", "another folder");
  try {
    return await run();
  } finally {
    vi.unstubAllEnvs();
  }
}

const emptyState = "-state=second.tfstate";
export const inOneLine = (text: string): string => text.replace(/[│╷╵\s]+/g, " ");

/** `w` has a running cluster. */
async function expectSecondStateRefused(w: Workspace): Promise<void> {
  const { code, stderr } = await elsewhere(() => w.attempt(["apply", "-no-color", "-input=false", "-auto-approve", emptyState]));
  expect(inOneLine(stderr)).toMatch(/Another Terraform state has a cluster with this name.*Nothing was changed.*another name/);
  expect(code).toBe(1);
}

/** `w` has a running cluster with state tags. */
export async function expectStatesApart(w: Workspace): Promise<void> {
  await expectSecondStateRefused(w);
  // The state has moved.
  await elsewhere(() => w.expectEmptyPlan());
  // An apply was killed before this state stored anything.
  expect((await w.plan([emptyState])).text).not.toContain("Another Terraform state");
}

/** Creates the cluster as an earlier release did, then plans `stack`. `w` is initialized with `stack` in `file`. */
export async function expectUntaggedKept(w: Workspace, file: string, stack: object, applyArgs: readonly string[] = []): Promise<void> {
  w.write({ [file]: withoutStateTags(stack) });
  await w.apply(applyArgs);
  w.write({ [file]: stack });
  const { json, text } = await w.plan();
  const changed = (json.resource_changes ?? []).filter(({ change }) => change.actions.join() !== "no-op");
  expect(changed.map(({ type }) => type)).toEqual(["honest_barrier"]);
  expect(text).not.toContain("Another Terraform state");
  await expectSecondStateRefused(w);
}
