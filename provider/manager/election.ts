// Leader election on a Lease, by client-go's rules: a candidate takes over when it has seen no renewal for the whole duration by its own
// clock, and the leader stops well before that if it cannot renew. resourceVersion decides between candidates.
import type { Clock } from "../base/clock.js";
import type { KubeClient } from "../clients/kube/client.js";
import { specAs } from "../clients/kube/kinds.js";
import { healthAnnotation, type ManagerHealth, managerLabel, managerLeaseKey } from "../clients/kube/manager.js";
import type { KubeObject } from "../clients/kube/object.js";
import { describeFailure, isConflict } from "../clients/kube/outcome.js";

export interface Election {
  readonly client: KubeClient;
  readonly clock: Clock;
  readonly log: (message: string) => void;
  /** The Lease's name. */
  readonly name: string;
  /** "POD_RANDOM": a restarted container is another candidate. */
  readonly identity: string;
  /** Written with every renewal. */
  readonly health: () => ManagerHealth;
  /** Runs for one term, until its signal is aborted. */
  readonly lead: (signal: AbortSignal) => Promise<void>;
}

const durationMs = 30_000;
const everyMs = 3_000;
/** With the two calls of a last attempt, a term ends at most 26 seconds after its last renewal. */
const giveUpMs = 15_000;
const call = { timeoutMs: 4_000 };

const microTime = (ms: number): string => new Date(ms).toISOString().replace("Z", "000Z");
const holderOf = (lease: KubeObject | undefined): string => specAs("Lease", lease).holderIdentity ?? "";

function leaseFor({ name, client, health }: Election, holder: string, found: KubeObject | undefined): KubeObject {
  const { apiVersion, kind, namespace = "" } = managerLeaseKey(name);
  const resourceVersion = found?.metadata.resourceVersion;
  return {
    apiVersion,
    kind,
    metadata: {
      name,
      namespace,
      labels: { [managerLabel]: name },
      annotations: { [healthAnnotation]: JSON.stringify(health()) },
      ...(resourceVersion === undefined ? {} : { resourceVersion }),
    },
    spec: holder === "" ? {} : { holderIdentity: holder, leaseDurationSeconds: durationMs / 1000, renewTime: microTime(client.now()) },
  };
}

/** Runs until `signal` is aborted. Then it ends its term and releases the Lease, so that another replica need not wait. */
export async function runElection(election: Election, signal: AbortSignal): Promise<void> {
  const { client, clock, log, identity } = election;
  const key = managerLeaseKey(election.name);
  let seen = { version: "", at: 0 };
  let renewedAt = 0;
  let term: { readonly stop: AbortController; readonly ended: Promise<void> } | undefined;

  const attempt = async (): Promise<"held" | "taken" | { readonly why: string }> => {
    const found = await client.get(key, call);
    if (!found.ok) return { why: describeFailure(found.failure) };
    const holder = holderOf(found.value);
    const version = found.value?.metadata.resourceVersion ?? "";
    if (version !== seen.version) seen = { version, at: clock.now() };
    if (holder !== "" && holder !== identity && clock.now() - seen.at < durationMs) return "taken";
    const wanted = leaseFor(election, identity, found.value);
    const written = await (found.value ? client.replace(wanted, call) : client.create(wanted, call));
    if (written.ok) return "held";
    return { why: isConflict(written.failure) ? "another replica wrote it first" : describeFailure(written.failure) };
  };
  const endTerm = async (why: string): Promise<void> => {
    if (!term) return;
    log(`stopped leading: ${why}`);
    term.stop.abort();
    await term.ended;
    term = undefined;
  };

  while (!signal.aborted) {
    const startedAt = clock.now();
    const result = await attempt();
    if (result === "held") {
      renewedAt = startedAt;
      if (!term) {
        log(`leading as ${identity}`);
        const stop = new AbortController();
        term = { stop, ended: election.lead(stop.signal) };
      }
    } else if (result === "taken") await endTerm("another replica holds the Lease");
    else {
      log(`cannot write the Lease ${election.name}: ${result.why}`);
      if (clock.now() - renewedAt >= giveUpMs) await endTerm("the Lease was not renewed in time");
    }
    await clock.sleep(everyMs, signal);
  }
  if (!term) return;
  await endTerm("shutting down");
  const found = await client.get(key, call);
  if (found.ok && holderOf(found.value) === identity) await client.replace(leaseFor(election, "", found.value), call);
}
