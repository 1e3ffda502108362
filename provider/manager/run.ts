// The manager: starts the configured features, and runs their controllers while this replica holds the Lease.
import { setMaxListeners } from "node:events";
import type { Clock } from "../base/clock.js";
import type { KubeClient } from "../clients/kube/client.js";
import type { ManagerConfig } from "../clients/kube/manager.js";
import { runElection } from "./election.js";
import type { FeatureFactory } from "./feature.js";
import { type LoopOptions, runController } from "./loop.js";

export interface ManagerOptions {
  readonly config: ManagerConfig;
  readonly features: Readonly<Record<string, FeatureFactory>>;
  /** By feature. */
  readonly credentials: () => Readonly<Record<string, Readonly<Record<string, string>>>>;
  readonly client: KubeClient;
  readonly watch: LoopOptions["watch"];
  readonly identity: string;
  readonly clock: Clock;
  readonly log: (message: string) => void;
}

/** The health report is an annotation, so its size is bounded. */
const reported = { problems: 10, characters: 400 };

export async function runManager(options: ManagerOptions, signal: AbortSignal): Promise<void> {
  const { config, client, clock, log, watch, identity } = options;
  const features = Object.entries(config.features).map(([name, settings]) => {
    const create = Object.hasOwn(options.features, name) ? options.features[name] : undefined;
    if (!create) throw new Error(`unknown feature "${name}"; this manager has ${Object.keys(options.features).join(", ")}`);
    const credentials = () => options.credentials()[name] ?? {};
    return create({ cluster: config.cluster, client, clock, settings, credentials, log: (message) => log(`${name}: ${message}`) });
  });
  await Promise.all(features.map((feature) => feature.serve?.(signal)));

  const problems = new Map<string, readonly string[]>();
  const reporter = (name: string) => (found: readonly string[]) => {
    const shown = found.slice(0, reported.problems).map((problem) => problem.slice(0, reported.characters));
    for (const problem of shown) if (!problems.get(name)?.includes(problem)) log(`${name}: ${problem}`);
    problems.set(name, shown);
  };
  const lead = async (term: AbortSignal): Promise<void> => {
    setMaxListeners(Number.POSITIVE_INFINITY, term);
    const controllers = features.flatMap((feature) => feature.controllers);
    await Promise.all(controllers.map((one) => runController(one, { clock, watch, report: reporter(one.name) }, term)));
    problems.clear();
  };
  const health = () => ({ rssBytes: process.memoryUsage.rss(), problems: Object.fromEntries(problems) });
  await runElection({ client, clock, log, name: config.name, identity, health, lead }, signal);
}
