// The name of the Terraform state that this provider process serves, for the label of the objects that it creates.
import { hostname } from "node:os";
import { stateVariable } from "../../clouds/local/ownership.js";
import { stateName } from "../../terraform/runner/workspace.js";

/** Terraform starts a provider in the root module's directory. An ID in the state would be lost with it when a first apply is killed. */
export function ownState(env: NodeJS.ProcessEnv = process.env): string {
  const folder = process.cwd();
  return env[stateVariable] || `${folder} on ${hostname()}, state ${stateName(folder, env)}`;
}
