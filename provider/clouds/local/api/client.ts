// The client of the local cloud API.

import { json } from "node:stream/consumers";
import { messageOf } from "../../../base/error-message.js";
import { sendDirectly } from "../../../base/net/request.js";
import type { ApiProblem, BalancerInfo, BalancerRequest, DiskInfo } from "./protocol.js";

export interface ApiFailure extends ApiProblem {
  /** The HTTP status; 0 if there was no response, after which the request may or may not have taken effect. */
  readonly status: number;
}
export type ApiResult<T> = { readonly ok: true; readonly value: T } | { readonly ok: false; readonly failure: ApiFailure };

export interface LocalApi {
  /** Any route. Never throws. */
  call<T>(method: "GET" | "PUT" | "POST" | "DELETE", path: string, body?: unknown, signal?: AbortSignal): Promise<ApiResult<T>>;
  listBalancers(signal?: AbortSignal): Promise<ApiResult<readonly BalancerInfo[]>>;
  /** Creates or updates it, and returns once it serves that configuration. */
  putBalancer(name: string, wanted: BalancerRequest, signal?: AbortSignal): Promise<ApiResult<BalancerInfo>>;
  deleteBalancer(name: string, signal?: AbortSignal): Promise<ApiResult<unknown>>;
  listDisks(signal?: AbortSignal): Promise<ApiResult<readonly DiskInfo[]>>;
  /** Returns the existing disk of that name and size, if there is one. */
  putDisk(name: string, sizeGib: number, signal?: AbortSignal): Promise<ApiResult<DiskInfo>>;
  deleteDisk(id: string, signal?: AbortSignal): Promise<ApiResult<unknown>>;
  attach(disk: string, machine: string, signal?: AbortSignal): Promise<ApiResult<unknown>>;
  detach(disk: string, machine: string, signal?: AbortSignal): Promise<ApiResult<unknown>>;
  /** Names the disks that a destroy may delete if the cluster can no longer say so itself. */
  setDisposable(ids: readonly string[], signal?: AbortSignal): Promise<ApiResult<unknown>>;
}

const timeoutMs = 120_000;
const part = encodeURIComponent;

export function localApi(url: string, token: () => string): LocalApi {
  const call: LocalApi["call"] = async <T>(method: string, path: string, body?: unknown, signal?: AbortSignal): Promise<ApiResult<T>> => {
    try {
      const answer = await sendDirectly(new URL(path, url), {
        method,
        headers: { authorization: `Bearer ${token()}`, "content-type": "application/json" },
        body: body === undefined ? undefined : JSON.stringify(body),
        idleMs: timeoutMs,
        signal,
      });
      const status = answer.statusCode ?? 0;
      const value = await json(answer);
      if (status < 300) return { ok: true, value: value as T };
      const { code, message } = value as ApiProblem;
      return { ok: false, failure: { status, code, message } };
    } catch (cause) {
      const message = `the local cloud API at ${url} does not answer (${messageOf(cause)}); terraform apply starts it again`;
      return { ok: false, failure: { status: 0, code: "unreachable", message } };
    }
  };
  return {
    call,
    listBalancers: (signal) => call("GET", "/v1/balancers", undefined, signal),
    putBalancer: (name, wanted, signal) => call("PUT", `/v1/balancers/${part(name)}`, wanted, signal),
    deleteBalancer: (name, signal) => call("DELETE", `/v1/balancers/${part(name)}`, undefined, signal),
    listDisks: (signal) => call("GET", "/v1/disks", undefined, signal),
    putDisk: (name, sizeGib, signal) => call("PUT", `/v1/disks/${part(name)}`, { sizeGib }, signal),
    deleteDisk: (id, signal) => call("DELETE", `/v1/disks/${part(id)}`, undefined, signal),
    attach: (disk, machine, signal) => call("PUT", `/v1/attachments/${part(disk)}/${part(machine)}`, undefined, signal),
    detach: (disk, machine, signal) => call("DELETE", `/v1/attachments/${part(disk)}/${part(machine)}`, undefined, signal),
    setDisposable: (ids, signal) => call("PUT", "/v1/disposable-disks", { ids }, signal),
  };
}
