// Summarizes a saved plan (`terraform show -json`) for a rolling update. Pure. The summary holds only names and counts, because
// the plan itself contains private keys.
import { ownDesiredRevision } from "../../cluster/lifecycle/rollout/roster.js";
import { bootType, hostedControlPlaneType, nodeType, poolType } from "../../composite/resource-types.js";
import { expectedRolls, isExpected, type PlanConfiguration } from "./expected.js";

export type Action = "create" | "update" | "delete" | "replace" | "forget";

export interface Change {
  readonly address: string;
  readonly type: string;
  readonly action: Action;
  /** A machine, honest_node or attachment is being replaced, as is normal in a rolling update. */
  readonly expected: boolean;
}

export interface Machine {
  readonly cluster: string;
  readonly pool: string;
  readonly name: string;
  /** Already runs the desired machine revision. */
  readonly done: boolean;
  /** This plan updates it. */
  readonly now: boolean;
  /** This plan leaves it on its old revision. */
  readonly waits: boolean;
}

export interface PlanView {
  readonly changes: readonly Change[];
  readonly machines: readonly Machine[];
  /** The sum of pending_count over all resources that have it, like the outputs of that name. */
  readonly pending: number;
  /** The apply changes at least one output. */
  readonly outputsChange: boolean;
}

type Values = Readonly<Record<string, unknown>>;
export interface ResourceChange {
  readonly address: string;
  readonly mode?: string;
  readonly type: string;
  /** Set for the old object of an interrupted replacement. */
  readonly deposed?: string;
  readonly change: { readonly actions: readonly string[]; readonly before: Values | null; readonly after: Values | null };
}
export interface PlanJson {
  readonly resource_changes?: readonly ResourceChange[];
  readonly output_changes?: Readonly<Record<string, { readonly actions: readonly string[] }>>;
  readonly configuration?: PlanConfiguration;
}

function actionOf(actions: readonly string[]): Action | undefined {
  const has = (name: string): boolean => actions.includes(name);
  if (has("delete") && has("create")) return "replace";
  return (["create", "update", "delete", "forget"] as const).find(has);
}

const values = (value: unknown): Values => (value !== null && typeof value === "object" ? (value as Values) : {});

export function readPlan(plan: PlanJson): PlanView {
  const managed = (plan.resource_changes ?? []).filter((change) => change.mode === undefined || change.mode === "managed");
  const rolls = expectedRolls(plan.configuration);
  const changes = managed.flatMap((resource): readonly Change[] => {
    const action = actionOf(resource.change.actions);
    if (!action) return [];
    const { address, type } = resource;
    const makesPlace = action === "replace" || (action === "delete" && resource.deposed !== undefined);
    return [{ address, type, action, expected: makesPlace && isExpected(rolls, resource) }];
  });
  const boots = managed.filter((r) => r.type === bootType && r.deposed === undefined && r.change.after !== null);
  const pools = managed.filter((r) => r.type === poolType || r.type === hostedControlPlaneType);
  const nodes = new Map(
    managed.flatMap(({ type, deposed, change: { before } }) =>
      type === nodeType && deposed === undefined && before ? [[`${before.cluster}/${before.name}`, before] as const] : [],
    ),
  );
  return {
    changes,
    machines: boots.flatMap((boot) => machineOf(boot, nodes)),
    pending: [...boots, ...pools].reduce((sum, { change }) => sum + Number(change.after?.pending_count ?? 0), 0),
    outputsChange: Object.values(plan.output_changes ?? {}).some(({ actions }) => actionOf(actions) !== undefined),
  };
}

function machineOf({ change }: ResourceChange, nodes: ReadonlyMap<string, Values>): readonly Machine[] {
  const after = change.after ?? {};
  const { cluster, pool, name } = values(after.spec);
  if (typeof cluster !== "string" || typeof pool !== "string" || typeof name !== "string") return [];
  const wanted = ownDesiredRevision(after);
  // honest_node is created last, so it proves that the machine runs the revision. With only honest_boot, the machine may not exist.
  const before = nodes.get(`${cluster}/${name}`)?.release;
  const waits = Number(after.pending_count ?? 0) > 0;
  const done = typeof wanted === "string" && before === wanted;
  const takes = after.release === undefined || after.release === wanted;
  return [{ cluster, pool, name, done, waits, now: !done && !waits && takes }];
}

export const isEmpty = (view: PlanView): boolean => view.changes.length === 0 && !view.outputsChange;

/** Destroys and replacements that are not part of a rolling update. */
export const unexpected = (view: PlanView): readonly Change[] =>
  view.changes.filter(({ action, expected }) => (action === "delete" || action === "replace") && !expected);

/** Equal for two plans with the same changes at the same stage of a rolling update. */
export const fingerprint = (view: PlanView): string =>
  JSON.stringify([view.changes.map(({ address, action }) => `${action} ${address}`).sort(), view.machines, view.pending]);
