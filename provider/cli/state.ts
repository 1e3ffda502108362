// The state as the commands see it: objects inside managed resources appear as resources of the stack.

import type { Environment } from "../base/environment.js";
import { withManagedObjects } from "../composite/state/managed-objects.js";
import { pullRawState, type State } from "../terraform/runner/state.js";

export async function pullState(folder: string, env: Environment): Promise<State> {
  const state = await pullRawState(folder, env);
  return { ...state, resources: withManagedObjects(state.resources) };
}
