// Selects the provider for each object type, and scopes cached cluster facts to one reconcile round.

import { mappingOf } from "../../../constructs/iaas/registry.js";
import { cloudOf } from "../../../constructs/spec/defaults.js";
import type { ClusterSpec } from "../../../constructs/spec/gen/spec.js";
import type { Account } from "../../composite/account.js";
import { inProcessVendor } from "../../composite/in-process.js";
import type { Vendor, VendorOf } from "../../composite/vendor.js";
import type { Context, Resource } from "../../terraform/framework/resource.js";
import type { ExecutorTiming } from "../../terraform/shim/run.js";
import { VendorProblem } from "../../terraform/shim/vendor.js";
import { withoutCaGuard } from "../pki/replacement.js";
import { honestState } from "../state/data-source.js";
import { answersKey, pluginOf, type StartPlugin, startInstalled } from "./plugins.js";

/**
 * Returns the providers for a cluster's objects. `spec` is null if the stored spec cannot be parsed. An `account` that is still unknown is
 * set from the credentials.
 */
export type VendorFactory = (context: Context, spec: ClusterSpec | null, account: Account) => VendorOf;

/** `own`: this provider's resources, which run in process. `start`: starts the cloud's provider. `timing`: overrides retry timing. */
export const createVendorFactory =
  (own: readonly Resource[], start: StartPlugin = startInstalled, timing: Partial<ExecutorTiming> = {}): VendorFactory =>
  (context, spec, account) => {
    const inProcess = inProcessVendor(own, withoutCaGuard(context), [honestState]);
    // One plugin adapter for all objects, because it caches data sources.
    let plugin: Vendor | undefined;
    return (type) => {
      if (type === honestState.name || own.some(({ name }) => name === type)) return inProcess;
      if (spec === null) throw unsupportedState(type);
      const { provider } = mappingOf(spec);
      if (!provider || !type.startsWith(`${provider.type}_`)) throw new TypeError(`no provider for ${type}`);
      plugin ??= pluginOf({ provider, cloud: cloudOf(spec.iaas), spec, context, account, start, timing });
      return plugin;
    };
  };

const unsupportedState = (type: string): VendorProblem =>
  new VendorProblem(
    "Unsupported cluster configuration in the state",
    `Cannot manage the cluster's ${type}, because this version of honest-paas cannot parse the configuration that created it. Use the version that created the cluster.`,
    "state-unsupported",
  );

/**
 * With constructs, each Terraform command is a new process that reads the cluster once. Here each round reads it once,
 * and asks the plugin anew.
 */
export function roundContext(context: Context): Context {
  const seen = new Map<string, unknown>();
  return {
    ...context,
    once<T>(key: string, make: () => T): T {
      if (!key.startsWith("cluster/facts/") && !key.startsWith(answersKey)) return context.once(key, make);
      if (!seen.has(key)) seen.set(key, make());
      return seen.get(key) as T;
    },
  };
}
