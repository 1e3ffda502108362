// A Kubernetes API client with typed results, one identity and no cache. Every call has a timeout.

import { exactJson } from "../../base/exact-json.js";
import { yamlSafeJson } from "../../base/json-text.js";
import { type Access, type IssueClient, providerIdentity } from "./access.js";
import { fieldManager, type KubeObject, type ObjectKey } from "./object.js";
import { type Cause, type Failure, failed, isNotFound, type Outcome, ok } from "./outcome.js";
import { collectionPath, groupPath, kindIn, knownKind, objectPath, type ResourceKind } from "./paths.js";
import { withTimeLimit } from "./time-limit.js";
import { createTransport, type HttpAnswer, type HttpRequest, type Transport } from "./transport.js";

export interface CallOptions {
  /** Aborts the call. */
  readonly signal?: AbortSignal | undefined;
  /** @default 15000 */
  readonly timeoutMs?: number | undefined;
}
export interface RawOptions extends CallOptions {
  /** The Accept header. @default "application/json" */
  readonly accept?: string;
}
export interface ApplyOptions extends CallOptions {
  /** @default "honest-paas" */
  readonly fieldManager?: string | undefined;
  /** Take fields over from other managers. Otherwise a conflict is refused with 409. @default true */
  readonly force?: boolean | undefined;
  /** Return the result without storing it. @default false */
  readonly dryRun?: boolean | undefined;
  /** Reject unknown fields even where the server would drop them. @default false */
  readonly strict?: boolean | undefined;
}
export interface ListOptions extends CallOptions {
  readonly namespace?: string;
  readonly labelSelector?: string;
  readonly fieldSelector?: string;
  /** Ask the server to leave out all but the metadata. @default false */
  readonly metadataOnly?: boolean;
}

export interface KubeClient {
  readonly endpoint: string;
  /**
   * Milliseconds since the epoch by the API server's clock, estimated from its last response; the local clock before the first one. Use
   * it for the age of anything written in the cluster: with a local clock one minute ahead, every report would look stale.
   */
  now(): number;
  /** undefined = the API says that there is no such object. */
  get(key: ObjectKey, options?: CallOptions): Promise<Outcome<KubeObject | undefined>>;
  list(apiVersion: string, kind: string, options?: ListOptions): Promise<Outcome<readonly KubeObject[]>>;
  /** Server-side apply. */
  apply(object: KubeObject, options?: ApplyOptions): Promise<Outcome<KubeObject>>;
  create(object: KubeObject, options?: CallOptions): Promise<Outcome<KubeObject>>;
  /** Replaces; refused with Conflict when metadata.resourceVersion is not the current one. */
  replace(object: KubeObject, options?: CallOptions): Promise<Outcome<KubeObject>>;
  /** JSON merge patch. */
  patch(key: ObjectKey, patch: unknown, options?: CallOptions & { readonly subresource?: "status" }): Promise<Outcome<KubeObject>>;
  /** False when it was not there. */
  delete(key: ObjectKey, options?: CallOptions): Promise<Outcome<boolean>>;
  /** POST to a subresource: "eviction". */
  post(key: ObjectKey, subresource: string, body: unknown, options?: CallOptions): Promise<Outcome<unknown>>;
  /** GET of a path that is no object: "/readyz". */
  raw(path: string, options?: RawOptions): Promise<Outcome<string>>;
  close(): Promise<void>;
}

export interface ConnectOptions {
  readonly issue: IssueClient;
  /** @default the provider's: group system:masters */
  readonly identity?: { readonly commonName: string; readonly organizations: readonly string[] };
  /** A larger answer fails. @default no limit */
  readonly maxBytes?: number;
}

/** The Date header has whole seconds and arrives with latency, so smaller differences are ignored. */
const sameClockMs = 5_000;
const metadataType = "application/json;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1,application/json";
const applyType = "application/apply-patch+yaml";

export const connect = (access: Access, options: ConnectOptions): KubeClient =>
  clientOver(createTransport({ access, ...options, identity: options.identity ?? providerIdentity }), access.endpoint);

export function clientOver(transport: Transport, endpoint: string): KubeClient {
  const discovered = new Map<string, Promise<Outcome<unknown>>>();
  /** How far the local clock is ahead of the server's. */
  let aheadMs = 0;

  const send = async (request: Omit<HttpRequest, "signal">, call: CallOptions = {}): Promise<Outcome<HttpAnswer>> => {
    const answer = await withTimeLimit(call.timeoutMs ?? 15_000, call.signal, (signal) => transport.send({ ...request, signal }));
    if (!answer.ok) return answer;
    const apart = answer.value.date === undefined ? 0 : Date.now() - answer.value.date;
    aheadMs = Math.abs(apart) < sameClockMs ? 0 : apart;
    return answer.value.status < 300 ? answer : failed(statusFailure(answer.value));
  };
  const json = async <T>(request: Omit<HttpRequest, "signal">, call?: CallOptions): Promise<Outcome<T>> => {
    const answer = await send(request, call);
    return answer.ok ? parse<T>(answer.value) : answer;
  };
  const resolve = async (apiVersion: string, kind: string, call?: CallOptions): Promise<Outcome<ResourceKind>> => {
    const inTable = knownKind(apiVersion, kind);
    if (inTable) return ok(inTable);
    const path = groupPath(apiVersion);
    const pending = discovered.get(path) ?? json<unknown>({ method: "GET", path }, call);
    discovered.set(path, pending);
    const answer = await pending;
    const found = answer.ok ? kindIn(answer.value, kind) : undefined;
    // Only a success is remembered: a kind may be installed a moment later.
    if (!found) discovered.delete(path);
    if (found) return ok(found);
    if (!answer.ok && !isNotFound(answer.failure)) return answer;
    return failed({ kind: "status", status: 404, reason: "NotFound", message: `the cluster does not serve kind ${kind} of ${apiVersion}` });
  };
  const at = async (key: ObjectKey, call?: CallOptions): Promise<Outcome<string>> => {
    const kind = await resolve(key.apiVersion, key.kind, call);
    return kind.ok ? ok(objectPath(kind.value, key)) : kind;
  };
  const write = async (method: "PUT" | "PATCH", key: ObjectKey, query: string, contentType: string, body: unknown, call?: CallOptions) => {
    const path = await at(key, call);
    if (!path.ok) return path;
    // The server reads an apply as YAML.
    return json<KubeObject>({ method, path: `${path.value}${query}`, contentType, body: yamlSafeJson(exactJson(body)) }, call);
  };
  const key = (object: KubeObject): ObjectKey => ({ ...object.metadata, apiVersion: object.apiVersion, kind: object.kind });

  return {
    endpoint,
    now: () => Date.now() - aheadMs,
    async get(wanted, call) {
      const path = await at(wanted, call);
      if (!path.ok) return path;
      const answer = await json<KubeObject>({ method: "GET", path: path.value }, call);
      return !answer.ok && isNotFound(answer.failure) ? ok(undefined) : answer;
    },
    async list(apiVersion, kind, call = {}) {
      const resource = await resolve(apiVersion, kind, call);
      if (!resource.ok) return resource;
      const query = new URLSearchParams();
      if (call.labelSelector) query.set("labelSelector", call.labelSelector);
      if (call.fieldSelector) query.set("fieldSelector", call.fieldSelector);
      const path = collectionPath(resource.value, apiVersion, call.namespace);
      const request = {
        method: "GET",
        path: query.size ? `${path}?${query}` : path,
        ...(call.metadataOnly ? { accept: metadataType } : {}),
      } as const;
      const answer = await json<{ items?: readonly KubeObject[] }>(request, call);
      // Items of a list come without apiVersion and kind.
      return answer.ok ? ok((answer.value.items ?? []).map((item) => ({ ...item, apiVersion, kind }))) : answer;
    },
    apply: (object, call) => write("PATCH", key(object), applyQuery(call), applyType, object, call),
    async create(object, call) {
      const resource = await resolve(object.apiVersion, object.kind, call);
      if (!resource.ok) return resource;
      const path = collectionPath(resource.value, object.apiVersion, object.metadata.namespace);
      return json({ method: "POST", path: `${path}?fieldManager=${fieldManager}`, body: exactJson(object) }, call);
    },
    replace: (object, call) => write("PUT", key(object), `?fieldManager=${fieldManager}`, "application/json", object, call),
    patch: (wanted, patch, call) =>
      write(
        "PATCH",
        wanted,
        `${call?.subresource ? `/${call.subresource}` : ""}?fieldManager=${fieldManager}`,
        "application/merge-patch+json",
        patch,
        call,
      ),
    async delete(wanted, call) {
      const path = await at(wanted, call);
      if (!path.ok) return path;
      const answer = await send({ method: "DELETE", path: `${path.value}?propagationPolicy=Background` }, call);
      if (answer.ok) return ok(true);
      return isNotFound(answer.failure) ? ok(false) : answer;
    },
    async post(wanted, subresource, body, call) {
      const path = await at(wanted, call);
      if (!path.ok) return path;
      return json({ method: "POST", path: `${path.value}/${subresource}`, body: exactJson(body) }, call);
    },
    async raw(path, call) {
      const answer = await send({ method: "GET", path, ...(call?.accept ? { accept: call.accept } : {}) }, call);
      return answer.ok ? ok(answer.value.text) : answer;
    },
    close: () => transport.close(),
  };
}

function applyQuery({ fieldManager: manager = fieldManager, force = true, dryRun, strict }: ApplyOptions = {}): string {
  return `?fieldManager=${encodeURIComponent(manager)}&force=${force}${dryRun ? "&dryRun=All" : ""}${strict ? "&fieldValidation=Strict" : ""}`;
}

function statusFailure(answer: HttpAnswer): Failure {
  const status = parse<{ reason?: string; message?: string; details?: { causes?: readonly Partial<Cause>[] } }>(answer);
  const body = status.ok ? status.value : {};
  return {
    kind: "status",
    status: answer.status,
    reason: body.reason ?? "",
    message: body.message ?? answer.text.slice(0, 300),
    ...(answer.retryAfterSec === undefined ? {} : { retryAfterSec: answer.retryAfterSec }),
    ...(body.details?.causes ? { causes: body.details.causes.map((cause) => ({ reason: "", field: "", message: "", ...cause })) } : {}),
  };
}

/** A successful response that is not JSON does not come from the API, but from a proxy's login page or a load balancer. */
function parse<T>(answer: HttpAnswer): Outcome<T> {
  try {
    return ok(JSON.parse(answer.text) as T);
  } catch {
    return failed({ kind: "unreachable", message: `the answer is not from a Kubernetes API: ${answer.text.slice(0, 120)}` });
  }
}
