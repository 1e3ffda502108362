// Reads the changes of a plan from `terraform show -json`. That output holds every secret of the state, and none is passed on.
import type { PlannedChange } from "../core/model.js";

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
