// What the reconcilers of the three kinds share: writes to their objects, ownership, and requests that are safe to repeat.
import { createHash } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import type { KubeClient } from "../../clients/kube/client.js";
import { dataOf } from "../../clients/kube/kinds.js";
import { keyOf, secret } from "../../clients/kube/object.js";
import { describeFailure, type Outcome } from "../../clients/kube/outcome.js";
import { type Account, type Eks, EksError, eksClient } from "./eks.js";
import { adoptAnnotation, type Condition, type ControlPlane, type Custom, ownerTag } from "./objects.js";

export interface Pass extends Pick<Account, "endpoint" | "region"> {
  /** The management cluster. */
  readonly client: KubeClient;
  readonly signal: AbortSignal;
  readonly now: number;
  /** Requests that the service has answered, by token; the error if it refused. They outlive the pass. */
  readonly sent: Map<string, { readonly at: number; readonly refusal?: EksError }>;
  readonly log: (message: string) => void;
}

/** Why an object is not as its spec asks. It becomes the condition Synced. */
export class NotSynced extends Error {
  constructor(
    readonly reason: string,
    message: string,
  ) {
    super(message);
  }
}

/** A reconciler fills it in as it goes, so that what it has seen is written even if a later step fails. */
export interface Report {
  status: Record<string, unknown>;
  conditions: Condition[];
}

export function must<T>(outcome: Outcome<T>, what: string): T {
  if (outcome.ok) return outcome.value;
  throw new NotSynced("KubernetesError", `Cannot ${what}: ${describeFailure(outcome.failure)}`);
}

export const condition = (type: string, holds: boolean, reason: string, message = ""): Condition => ({
  type,
  status: holds ? "True" : "False",
  reason,
  message: message.slice(0, 10_000),
});

export async function serviceOf({ client, signal, endpoint, region }: Pass, { metadata, spec }: ControlPlane): Promise<Eks> {
  const name = spec.credentialsSecretName;
  const found = must(await client.get(secret(name, metadata.namespace), { signal }), `read the Secret ${name}`);
  const value = (key: string): string => atob(dataOf(found)[key] ?? "").trim();
  const accessKeyId = value("AWS_ACCESS_KEY_ID");
  const secretAccessKey = value("AWS_SECRET_ACCESS_KEY");
  const sessionToken = value("AWS_SESSION_TOKEN");
  if (!/^\w+$/.test(accessKeyId) || !secretAccessKey)
    throw new NotSynced(
      "CredentialsMissing",
      `The Secret ${name} must exist in this namespace, with AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY.`,
    );
  return eksClient({ endpoint, region, accessKeyId, secretAccessKey, ...(sessionToken ? { sessionToken } : {}) }, signal);
}

const finalizer = "honest-paas.dev/cluster-api";

export const hasFinalizer = ({ metadata }: Custom<unknown>): boolean => metadata.finalizers?.includes(finalizer) === true;

export async function setFinalizer({ client, signal }: Pass, object: Custom<unknown>, wanted: boolean): Promise<void> {
  if (hasFinalizer(object) === wanted) return;
  const { finalizers = [], resourceVersion } = object.metadata;
  const metadata = { resourceVersion, finalizers: wanted ? [...finalizers, finalizer] : finalizers.filter((one) => one !== finalizer) };
  must(await client.patch(keyOf(object), { metadata }, { signal }), "change its finalizers");
}

/** Sets fields of the spec that the contract has the provider fill in. */
export async function fillSpec({ client, signal }: Pass, object: Custom<unknown>, spec: Readonly<Record<string, unknown>>): Promise<void> {
  if (isDeepStrictEqual({ ...(object.spec as object), ...spec }, object.spec)) return;
  must(await client.patch(keyOf(object), { spec }, { signal }), "write its spec");
}

export async function writeStatus({ client, signal, now }: Pass, object: Custom<unknown>, { status, conditions }: Report): Promise<void> {
  const before = object.status?.conditions ?? [];
  const observedGeneration = object.metadata.generation;
  const dated = conditions.map((one) => {
    const since = before.find(({ type, status }) => type === one.type && status === one.status)?.lastTransitionTime;
    return { ...one, observedGeneration, lastTransitionTime: since ?? `${new Date(now).toISOString().slice(0, 19)}Z` };
  });
  const all = [...before.filter(({ type }) => !dated.some((one) => one.type === type)), ...dated].sort((a, b) =>
    a.type < b.type ? -1 : 1,
  );
  const next = { ...object.status, ...status, conditions: all };
  if (isDeepStrictEqual(next, object.status)) return;
  must(await client.patch(keyOf(object), { status: next }, { signal, subresource: "status" }), "write its status");
}

/** After this time, a change that failed or that someone reverted is requested again. */
const repeatMs = 600_000;
/** A refused request is not sent with every pass, because each is audited and counts against the project's rate. */
const refusedMs = 60_000;

/** `source`: the objects whose specs ask for it. Their uids and generations make the token, so a restart sends nothing twice. */
export async function request(pass: Pass, eks: Eks, source: readonly Custom<unknown>[], path: string, input?: object): Promise<void> {
  const { sent, now, log } = pass;
  const generations = source.map(({ metadata: { uid, generation } }) => [uid, generation]);
  const token = createHash("sha256")
    .update(JSON.stringify([generations, path, input, Math.floor(now / repeatMs)]))
    .digest("hex");
  for (const [key, { at }] of sent) if (now - at > refusedMs) sent.delete(key);
  const earlier = sent.get(token);
  if (earlier?.refusal) throw earlier.refusal;
  if (earlier) return;
  try {
    await (input ? eks.send("POST", path, { ...input, clientRequestToken: token }) : eks.send("DELETE", path));
  } catch (cause) {
    const lasting = /^(Invalid(Parameter|Request)|ResourceLimitExceeded)Exception$/;
    if (cause instanceof EksError && lasting.test(cause.type)) sent.set(token, { at: now, refusal: cause });
    throw cause;
  }
  sent.set(token, { at: now });
  log(`requested ${input ? "POST" : "DELETE"} ${path}`);
}

export const ownerTags = ({ metadata }: Custom<unknown>) => ({ [ownerTag]: `${metadata.namespace}/${metadata.name}` });

type Tagged = { readonly tags?: Readonly<Record<string, string>> };

export const owns = (object: Custom<unknown>, { tags }: Tagged): boolean => tags?.[ownerTag] === ownerTags(object)[ownerTag];

/** Deleting the object deletes what it owns, so a name that happens to exist is never adopted unasked. */
export async function requireOwner(eks: Eks, object: Custom<unknown>, found: Tagged, arn: string): Promise<void> {
  if (owns(object, found)) return;
  const other = found.tags?.[ownerTag];
  if (other !== undefined)
    throw new NotSynced("NameTaken", `${arn} belongs to ${other}. Choose another name, or remove its tag ${ownerTag}.`);
  if (object.metadata.annotations?.[adoptAnnotation] !== "true")
    throw new NotSynced(
      "NameTaken",
      `${arn} already exists. Choose another name, or adopt it with the annotation ${adoptAnnotation}: "true".`,
    );
  await eks.send("POST", `/tags/${encodeURIComponent(arn)}`, { tags: ownerTags(object) });
}
