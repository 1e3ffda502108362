// The decisions of one reconcile pass: what to run, and what its result means for each resource.
import { addressOf, clusterAddress, hasWorkers, renderConfiguration, renderDestroy } from "./configuration.js";
import { type Issue, isPending, type Outputs, type PlannedChange, type Resource } from "./model.js";
import { outputsOf, type StateEntry } from "./state.js";

/** One plan and apply. */
export interface Job {
  /** The text of main.tf. */
  readonly configuration: string;
  /** @default "main.tf" */
  readonly file?: "main.tf.json";
  readonly destroy: boolean;
  /** The addresses to plan; null for all. */
  readonly targets: readonly string[] | null;
  /** The only addresses that the plan may delete. */
  readonly deletions: readonly string[];
  /** The nodes that are deleted without a drain, as in HONEST_PAAS_LOST. @default none */
  readonly lost?: string;
  /** Stops after the plan. @default false */
  readonly planOnly?: boolean;
  /** The plan that a person reviewed. The job is refused if it would create, replace or delete anything else. */
  readonly approved?: readonly PlannedChange[] | undefined;
}

export interface JobError extends Issue {
  readonly address: string | null;
}

export interface JobResult {
  /** false: the job failed before anything was changed. */
  readonly applied: boolean;
  /** Empty if the job succeeded. */
  readonly errors: readonly JobError[];
  /** The addresses whose change finished. */
  readonly completed: readonly string[];
  /** Of a `planOnly` job whose plan succeeded. If the guard would refuse it, `errors` says why. */
  readonly changes?: readonly PlannedChange[];
}

export type Verdict =
  | { readonly kind: "done"; readonly outputs: Outputs }
  /** `partly`: the cloud may have been changed. */
  | { readonly kind: "failed"; readonly issues: readonly Issue[]; readonly partly: boolean }
  /** Not finished yet. `poll`: time alone may finish it; otherwise another request must. */
  | { readonly kind: "waiting"; readonly poll: boolean };

export interface Snapshot {
  readonly cluster: Resource;
  readonly parts: readonly Resource[];
}

const isDeleting = ({ status }: Resource): boolean => status === "DELETING";
const wanted = (parts: readonly Resource[]): readonly Resource[] => parts.filter((part) => !part.excluded && !isDeleting(part));
const addresses = (resources: readonly Resource[]): string[] => [...new Set(resources.flatMap((one) => addressOf(one) ?? []))];

/** Applies everything that is wanted by now, so requests that arrive during a run share the next one. */
export function jobOf({ cluster, parts }: Snapshot): Job {
  if (isDeleting(cluster))
    return {
      configuration: renderDestroy(cluster),
      destroy: true,
      targets: null,
      deletions: addresses([cluster, ...parts]),
      ...(cluster.config.recorded.forced === true ? { lost: `${cluster.slug}*` } : {}),
    };
  const included = parts.filter((part) => !part.excluded);
  return {
    configuration: renderConfiguration(cluster, wanted(parts)),
    destroy: false,
    targets: included.length === parts.length ? null : addresses([cluster, ...included]),
    deletions: addresses(parts.filter(isDeleting)).filter((address) => address !== clusterAddress),
  };
}

/**
 * A job that must run before a deletion, or null. Terraform deletes only what its state has, as its state has it. So the objects of a
 * create that was killed must first move from their checkpoint into the state, which a create that times out at once does, and an addon
 * must first be marked as preserved.
 */
export function preparationOf(
  { cluster, parts }: Snapshot,
  state: ReadonlyMap<string, StateEntry>,
  checkpoints: readonly string[],
): Job | null {
  const entryOf = (resource: Resource): StateEntry | undefined => state.get(addressOf(resource) ?? "");
  const unsaved = (one: Resource): boolean => !entryOf(one) && checkpoints.some((path) => path.split("/").at(-2) === one.slug);
  const atOnce = (one: Resource): Resource => ({
    ...one,
    config: { ...one.config, spec: { ...one.config.spec, timeouts: { create: "1s" } } },
  });
  // The cluster's destroy takes the checkpoints of its node groups into account.
  if (isDeleting(cluster))
    return unsaved(cluster)
      ? { configuration: renderConfiguration(atOnce(cluster), []), destroy: false, targets: null, deletions: [] }
      : null;
  const prepared = parts.filter(isDeleting).flatMap((part) => {
    if (part.kind === "node-group") return unsaved(part) ? [atOnce(part)] : [];
    const entry = entryOf(part);
    return part.kind === "addon" && entry && Boolean(part.config.spec.preserve) !== Boolean(entry.attributes.preserve) ? [part] : [];
  });
  if (prepared.length === 0) return null;
  const configuration = renderConfiguration(cluster, [...wanted(parts), ...prepared]);
  return { configuration, destroy: false, targets: addresses(prepared), deletions: [] };
}

/**
 * The verdicts by resource id. A pending resource without one was held up by another's failure and needs another pass. A failed job
 * always fails at least one resource, so the passes end.
 */
export function judge(
  { cluster, parts }: Snapshot,
  result: JobResult,
  state: ReadonlyMap<string, StateEntry>,
): ReadonlyMap<string, Verdict> {
  const failed = (errors: readonly JobError[]): Verdict => ({
    kind: "failed",
    issues: errors.slice(0, 5).map(({ code, message }) => ({ code, message: message.slice(0, 2_000) })),
    partly: result.applied,
  });
  const succeeded = result.errors.length === 0;
  if (isDeleting(cluster)) return new Map([[cluster.id, succeeded ? { kind: "done", outputs: {} } : failed(result.errors)]]);

  const verdicts = new Map<string, Verdict>();
  const all = [cluster, ...parts].filter((one) => addressOf(one) !== null && (one === cluster || !one.excluded));
  for (const resource of all) {
    const address = String(addressOf(resource));
    const own = result.errors.filter((error) => error.address === address);
    // A part that fails without a request, for example while a lost machine is replaced, must not block the others either.
    if (own.length > 0 && (isPending(resource) || address !== clusterAddress)) verdicts.set(resource.id, failed(own));
    else if (own.length === 0 && isPending(resource) && (succeeded || result.completed.includes(address)))
      verdicts.set(resource.id, progressOf(resource, state.get(address), hasWorkers(wanted(parts))));
  }
  if (!succeeded && ![...verdicts.values()].some(({ kind }) => kind === "failed"))
    for (const resource of all) if (isPending(resource) && !verdicts.has(resource.id)) verdicts.set(resource.id, failed(result.errors));
  return verdicts;
}

function progressOf(resource: Resource, entry: StateEntry | undefined, workers: boolean): Verdict {
  const status = entry?.attributes.status;
  // PENDING: preflight checks hold back a rolling update.
  if (status === "PENDING" && resource.kind !== "identity-provider") return { kind: "waiting", poll: true };
  if (resource.kind === "addon" && entry && status !== "ACTIVE") return { kind: "waiting", poll: workers };
  return { kind: "done", outputs: entry && resource.kind === "cluster" ? outputsOf(entry) : {} };
}
