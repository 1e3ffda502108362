// The name of the Terraform state that this provider process serves, for the label of the objects that it creates.
import { createHash } from "node:crypto";
import { hostname } from "node:os";
import { stateVariable } from "../../clouds/local/ownership.js";
import { fullStateName, hasRemoteState } from "../../terraform/runner/workspace.js";

/** Terraform starts a provider in the root module's directory. An ID in the state would be lost with it when a first apply is killed. */
export function ownState(env: NodeJS.ProcessEnv = process.env): string {
  const folder = process.cwd();
  return env[stateVariable] || `${folder} on ${hostname()}, state ${fullStateName(folder, env)}`;
}

/** For a cloud's tags, which are short and visible to the whole account. A remote state has the same ID on every runner. */
export function ownStateId(env: NodeJS.ProcessEnv = process.env): string {
  const folder = process.cwd();
  const name = env[stateVariable] || (hasRemoteState(folder, env) ? fullStateName(folder, env) : ownState(env));
  return /^[0-9a-f]{16}$/.test(name) ? name : createHash("sha256").update(name).digest("hex").slice(0, 16);
}
