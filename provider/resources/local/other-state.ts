// Refuses the plan of a local object whose name another Terraform state holds. The create checks again.
import { messageOf } from "../../base/error-message.js";
import { engineObjects } from "../../clouds/local/owned.js";
import { otherStateError } from "../../clouds/local/ownership.js";
import type { Diagnostic } from "../../terraform/framework/diagnostic.js";
import type { Context, Resource } from "../../terraform/framework/resource.js";
import type { ObjectValue } from "../../terraform/framework/value.js";
import { ownState } from "../shared/state-name.js";
import { engineOf, toDiagnostic } from "./session.js";

/** Terraform plans a replaced or tainted object without its prior state. If the state has moved, its label names the old folder. */
const refreshed = (context: Context): Set<string> => context.once("local/refreshed", () => new Set<string>());
const keyOf = (kind: string, { cluster, name }: ObjectValue): string => JSON.stringify([kind, cluster, name]);

async function conflicts(kind: string, wanted: ObjectValue, context: Context): Promise<readonly Diagnostic[]> {
  const { cluster, name } = wanted;
  if (typeof cluster !== "string" || typeof name !== "string" || refreshed(context).has(keyOf(kind, wanted))) return [];
  try {
    const owner = (await engineObjects(engineOf(context), cluster)).find((one) => one.kind === kind && one.label === name)?.state;
    if (owner === undefined || owner === ownState()) return [];
    return [toDiagnostic(otherStateError(cluster, `${kind} "${name}"`, owner), `Cannot create ${kind} "${name}"`)];
  } catch (cause) {
    // A plan needs no Docker Engine.
    context.log("debug", `cannot look for another state's ${kind} ${name}: ${messageOf(cause)}`);
    return [];
  }
}

/** `kind` is the value of the object's label. */
export const refusingOtherStates = (kind: string, resource: Resource): Resource => ({
  ...resource,
  async read(request, context) {
    const answer = await resource.read(request, context);
    if (answer.state) refreshed(context).add(keyOf(kind, answer.state));
    return answer;
  },
  async plan(request, context) {
    const { prior, proposed, private: held } = request;
    const answer = (await resource.plan?.(request, context)) ?? { planned: proposed, private: held };
    if (prior !== null || proposed === null) return answer;
    return { ...answer, diagnostics: [...(answer.diagnostics ?? []), ...(await conflicts(kind, proposed, context))] };
  },
});
