// Starts the cloud's Terraform provider for a managed cluster. It is located among the project's installed providers, started once per
// process, configured like the constructs' provider block, and its credentials are checked immediately.
import { join } from "node:path";
import type { VendorProvider } from "../../../constructs/iaas/mapping.js";
import type { ClusterSpec } from "../../../constructs/spec/gen/spec.js";
import { vendorFacts } from "../../clouds/index.js";
import type { Account } from "../../composite/account.js";
import { type FirstAlone, firstAlone } from "../../composite/first-alone.js";
import { type Answers, pluginVendor } from "../../composite/plugin.js";
import { resolveArgs } from "../../composite/resolve.js";
import { atExit } from "../../composite/state/at-exit.js";
import { checkpointFolderOf } from "../../composite/state/paths.js";
import { replicateCheckpoints } from "../../composite/state/replica.js";
import type { Vendor as Port, VendorResult } from "../../composite/vendor.js";
import type { Context, Log } from "../../terraform/framework/resource.js";
import type { ObjectValue } from "../../terraform/framework/value.js";
import { hasErrors } from "../../terraform/shim/diagnostics.js";
import { createExecutor } from "../../terraform/shim/executor.js";
import { type Journal, openJournal, readOpenOperations } from "../../terraform/shim/journal.js";
import type { VendorSource } from "../../terraform/shim/locate.js";
import { preflight } from "../../terraform/shim/preflight.js";
import type { ExecutorTiming } from "../../terraform/shim/run.js";
import type { Vendor } from "../../terraform/shim/vendor.js";
import { createVendorPool, type VendorPool } from "../../terraform/shim/vendor-pool.js";
import { rangeOf } from "../../terraform/shim/vendor-version.js";

/** Rejects with `VendorProblem` if the provider is missing, has an unsupported version or does not match the lock file. */
export type StartPlugin = (wanted: VendorSource, log: Log) => Promise<Vendor>;

// Loaded lazily, because most provider runs start no plugin.
export const startInstalled: StartPlugin = async (wanted, log) => {
  const { locateVendor } = await import("../../terraform/shim/locate.js");
  const { launchVendor } = await import("../../terraform/shim/launch.js");
  return launchVendor({ ...(await locateVendor(wanted)), log });
};

export interface PluginInput {
  readonly provider: VendorProvider;
  readonly cloud: string;
  readonly spec: ClusterSpec;
  readonly context: Context;
  /** The account that owns the cluster. */
  readonly account: Account;
  readonly start: StartPlugin;
  readonly timing: Partial<ExecutorTiming>;
}

/** Prefix of the `once` keys of a plugin's cached answers. */
export const answersKey = "vendor-answers/";

const nothing = (): undefined => undefined;

/** A plugin shared by all clusters with the same provider configuration, and the account of its credentials. */
interface Shared {
  readonly pool: VendorPool;
  /** As in Terraform, a data source is read once per command, however many node groups use it. */
  readonly dataRead: Map<string, Promise<VendorResult>>;
  readonly firstAlone: FirstAlone;
  account: string | null;
}

export function pluginOf({ provider, cloud, spec, context, account, start, timing }: PluginInput): Port {
  const { log, signal } = context;
  const facts = vendorFacts(cloud);
  const config: ObjectValue = resolveArgs(provider.args(spec), nothing);
  const wanted: VendorSource = { source: provider.source, versions: rangeOf(provider.version) };
  const launch = (): Shared => {
    const shared: Shared = {
      account: null,
      dataRead: new Map(),
      firstAlone: firstAlone(),
      pool: createVendorPool(
        () => start(wanted, log),
        (vendor) => configure(vendor, shared),
      ),
    };
    return shared;
  };
  const configure = async (vendor: Vendor, shared: Shared) => {
    const diagnostics = await vendor.configure(config);
    if (hasErrors(diagnostics) || facts.preflight === null) return diagnostics;
    const tried = await preflight(vendor, facts.preflight, null);
    shared.account = tried.account;
    return [...diagnostics, ...tried.diagnostics];
  };
  const key = JSON.stringify([provider.source, config]);
  const shared = context.once(`vendor/${key}`, launch);
  const vendors: VendorPool = {
    async get() {
      const vendor = await shared.pool.get();
      account.verify(shared.account);
      return vendor;
    },
    close: () => shared.pool.close(),
  };
  // The cluster and its node groups share a journal; their object names are distinct.
  const path = join(checkpointFolderOf(spec), "journal");
  const journal = (): Promise<Journal> => context.once(`journal/${path}`, () => recovered(path, vendors, log, timing));
  // A leftover entry is harmless: the next run finds its object in the state.
  const settled = (name: string): Promise<void> =>
    journal()
      .then((open) => open.forget(new Set([name])))
      .catch((cause: unknown) => log("warn", `cannot remove ${name} from the journal of ${spec.name}: ${String(cause)}`));
  return pluginVendor({
    vendors,
    journal,
    settled,
    facts,
    dataRead: shared.dataRead,
    firstAlone: shared.firstAlone,
    answers: context.once<Answers>(`${answersKey}${key}/${spec.name}`, () => ({ planned: new Map(), upgraded: new Map() })),
    noted: () => readOpenOperations(path),
    log,
    signal,
    timing,
  });
}

async function recovered(path: string, vendors: VendorPool, log: Log, timing: Partial<ExecutorTiming>): Promise<Journal> {
  const journal = { ...openJournal(path), replicate: replicateCheckpoints };
  atExit(() => journal.close());
  await createExecutor({ vendors, journal, lookups: {}, log, timing }).ready();
  return journal;
}
