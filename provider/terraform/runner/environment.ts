// The environment of a supervised Terraform process.
import type { Environment } from "../../base/environment.js";

/** Select the stack, state and plan. A TF_CLI_ARGS from the user's shell must not affect a stack that honest-paas generated. */
const selecting = /^(TF_CLI_ARGS|TF_WORKSPACE$|TF_DATA_DIR$|TF_REATTACH_PROVIDERS$|TF_PLUGIN_CACHE_DIR$)/;
/** Change the output that is parsed, or are inherited by Terraform's plugins. */
const interfering = /^(TF_LOG|TF_INPUT$|PLUGIN_|NODE_OPTIONS$)/;

/** @param stackOf - "user" keeps the selecting variables, so Terraform uses the same stack and state as in the user's shell. */
export function terraformEnvironment(env: Environment, stackOf: "kit" | "user" = "kit"): Record<string, string> {
  const kept: Record<string, string> = {};
  const dropped = (name: string): boolean => interfering.test(name) || (stackOf === "kit" && selecting.test(name));
  for (const [name, value] of Object.entries(env)) if (value !== undefined && !dropped(name)) kept[name] = value;
  // TF_LOG is dropped above, so debugging needs a variable of its own
  if (env.HONEST_PAAS_TF_LOG) kept.TF_LOG = env.HONEST_PAAS_TF_LOG;
  return { ...kept, CHECKPOINT_DISABLE: "1", TF_IN_AUTOMATION: "1", TF_INPUT: "0" };
}
