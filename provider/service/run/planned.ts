// Reads the changes of a plan from `terraform show -json`. That output holds every secret of the state, and none is passed on.
import type { PlannedChange } from "../core/model.js";
import type { JobError } from "../core/reconcile.js";

interface Shown {
  readonly resource_changes?: readonly {
    readonly address: string;
    readonly change: {
      readonly actions: readonly string[];
      /** Values that are unknown until the apply are absent. */
      readonly after?: Partial<Pick<PlannedChange, "blocks" | "steps">> | null;
    };
  }[];
}

export function plannedChanges(output: string): readonly PlannedChange[] {
  // Terraform's warnings go to the same file.
  const json = output.split("\n").find((line) => line.startsWith('{"format_version"'));
  if (json === undefined) throw new Error("terraform show printed no plan");
  return ((JSON.parse(json) as Shown).resource_changes ?? []).flatMap(({ address, change: { actions, after } }) => {
    const action = actions.length > 1 ? "replace" : String(actions[0]);
    if (action === "no-op" || action === "read") return [];
    const changed = (after?.blocks ?? []).filter((block) => block.action !== "no-op");
    return [{ address, action, blocks: changed.map(({ name, type, action }) => ({ name, type, action })), steps: after?.steps ?? [] }];
  });
}

/** Updates in place do not count: they follow from the configuration, which is the same, and from the passing of time. */
const gravest = (changes: readonly PlannedChange[]): readonly string[] =>
  changes.flatMap(({ address, action, blocks }) =>
    [{ name: address, action }, ...blocks].flatMap((one) => (one.action === "update" ? [] : [`${one.action} ${one.name}`])),
  );

/** Why a new plan must not be applied in place of the approved one; empty if it may. The cloud can change between the two. */
export function unapproved(changes: readonly PlannedChange[], approved: readonly PlannedChange[]): readonly JobError[] {
  const seen = new Set(gravest(approved));
  const beyond = gravest(changes).filter((line) => !seen.has(line));
  if (beyond.length === 0) return [];
  const message = `The plan is stale: Terraform would also ${beyond.slice(0, 10).join(", ")}. Nothing was changed. Plan again.`;
  return [{ address: null, code: "stale-plan", message }];
}
