// The AWS APIs on one port. POST / is STS, IAM or EC2, by the signature's scope; every other path is EKS.

import { randomUUID } from "node:crypto";
import type { HttpBindings } from "@hono/node-server";
import { type Context, Hono } from "hono";
import type { Json } from "../../base/json.js";
import type { IssuerClients } from "../auth/issuer-client.js";
import { assumeWithToken, webIdentityOperation } from "../auth/web-identity.js";
import type { Limits } from "../clusters/limits.js";
import { answerFor } from "../clusters/redact.js";
import { Scope } from "../clusters/scope.js";
import type { Service } from "../clusters/service.js";
import { transact } from "../clusters/transact.js";
import { invalid, Refusal } from "../core/errors.js";
import { authorize } from "../core/permissions.js";
import type { KnownKey } from "../tenancy/keys.js";
import { readBody } from "./body.js";
import { operations } from "./eks/operations.js";
import { awsErrorOf } from "./errors.js";
import { refuseFields } from "./fields.js";
import { type Inputs, routes } from "./gen/eks.js";
import { inputOf } from "./input.js";
import type { Operation } from "./operation.js";
import { Pager } from "./paging.js";
import { queryAnswer, queryError, queryServices, roleRequest } from "./query.js";
import { claimInHeaders, type RawRequest, unauthenticated, type Verifier, verify } from "./signature.js";

type Http = Context<{ Bindings: HttpBindings }>;

const bodyLimit = 256 * 1_024;

/** Filled in as the request is understood. */
interface Exchange {
  readonly requestId: string;
  operation: string;
  /** "eks", or the query service whose format the answer has. */
  api: string;
  key?: KnownKey;
}

/** Names the resource for the audit log and for idempotency. */
function targetOf(input: Json): string {
  const { name, clusterName, nodegroupName, addonName, principalArn, resourceArn } = input;
  return [name, clusterName, nodegroupName, addonName, principalArn, resourceArn].filter((part) => part !== undefined).join("/");
}

export function awsRoutes(service: Service, verifier: Verifier, limits: Limits, issuers: IssuerClients): Hono<{ Bindings: HttpBindings }> {
  const { db, log, metrics, region, webhook } = service;

  async function eks(name: keyof Inputs, http: Http, request: RawRequest, key: KnownKey, requestId: string): Promise<Json> {
    const operation = operations[name] as Operation<Json>;
    await ("change" in operation ? limits.admit(key, operation.action, "writes") : limits.admit(key, "read", "reads"));
    if ("unsupported" in operation) throw new Refusal("invalid-request", `${name} is not supported. ${operation.unsupported}`);
    const input = inputOf(name, request, http.req.param());
    const { maxResults: _size, nextToken: _token, ...filters } = input;
    const context = { region, webhook, pager: new Pager(service.pagingKey, JSON.stringify([key.project.id, name, filters]), input) };
    if ("read" in operation) {
      authorize(key.principal, "read");
      return operation.read(input, new Scope(db, key), context);
    }
    const { clientRequestToken: token } = input;
    if (typeof token === "string" && token.length > 128) throw invalid("clientRequestToken", "must not have more than 128 characters.");
    const idempotency = typeof token === "string" && token !== "" ? { idempotency: { field: "clientRequestToken", token, input } } : {};
    return transact(
      db,
      key,
      { action: operation.action, operation: name, target: targetOf(input), requestId, ...idempotency },
      (change) => {
        if (operation.fields) refuseFields(operation.fields, input);
        return operation.change(input, change, context);
      },
    );
  }

  async function query(request: RawRequest, key: KnownKey, exchange: Exchange): Promise<string> {
    const form = new URLSearchParams(Buffer.from(request.body).toString());
    const offered = queryServices[exchange.api] ?? {};
    const name = form.get("Action") ?? "";
    const operation = Object.hasOwn(offered, name) ? offered[name] : undefined;
    const action = operation?.action ?? "read";
    await limits.admit(key, action, action === "read" ? "reads" : "writes");
    if (!operation)
      throw new Refusal("invalid-request", `Of ${exchange.api}, the service has only ${Object.keys(offered).join(", ")}.`, "InvalidAction");
    exchange.operation = name;
    // A change is authorized in its transaction, which audits a refusal.
    if (operation.action === "read") authorize(key.principal, "read");
    const { requestId } = exchange;
    return queryAnswer(exchange.api, name, await operation.run({ form, key, service, requestId }), requestId);
  }

  async function answer(name: keyof Inputs | undefined, http: Http, exchange: Exchange): Promise<string> {
    const { incoming } = http.env;
    const [path = "", ...search] = (incoming.url ?? "").split("?");
    const body = await readBody(incoming, bodyLimit);
    const request = { method: incoming.method ?? "", path, query: new URLSearchParams(search.join("?")), headers: incoming.headers, body };
    const form = path === "/" ? new URLSearchParams(body.toString()) : undefined;
    // The one operation whose caller has no key yet.
    if (form?.get("Action") === webIdentityOperation) {
      Object.assign(exchange, { api: "sts", operation: webIdentityOperation });
      const { requestId } = exchange;
      const assumption = { ...roleRequest(form), token: form.get("WebIdentityToken")?.trim() ?? "", requestId };
      return queryAnswer("sts", webIdentityOperation, await assumeWithToken(service, issuers, limits, assumption), requestId);
    }
    const claim = claimInHeaders(request);
    if (path === "/" && Object.hasOwn(queryServices, claim.service)) exchange.api = claim.service;
    if (claim.service !== exchange.api)
      throw unauthenticated(
        "InvalidSignatureException",
        `The request is signed for ${claim.service}. The service has only eks, sts, iam and ec2.`,
      );
    const key = await verify(request, claim, verifier);
    exchange.key = key;
    if (exchange.api !== "eks") return query(request, key, exchange);
    if (name) return answerFor(key, await eks(name, http, request, key, exchange.requestId));
    throw new Refusal("not-found", `EKS has no operation at ${request.method} ${path.slice(0, 200)}.`, "UnknownOperationException");
  }

  const handler = (name?: keyof Inputs) => async (http: Http) => {
    const exchange: Exchange = { requestId: randomUUID(), operation: name ?? "unknown", api: "eks" };
    const { requestId } = exchange;
    const begun = performance.now();
    const address = http.env.incoming.socket.remoteAddress ?? "";
    const respond = (status: number, body: string, more: Json = {}, headers: Readonly<Record<string, string>> = {}): Response => {
      const { operation, key, api } = exchange;
      const ms = performance.now() - begun;
      metrics.requests.observe({ operation, status }, ms / 1_000);
      // Reads that succeed and floods would drown the log; the metrics count them.
      if (status !== 429 && (status !== 200 || http.req.method !== "GET")) {
        const who = { address, project: key?.project.id, principal: key?.principal.name };
        log(status >= 500 ? "error" : "info", "request", { request_id: requestId, operation, status, ms: Math.round(ms), ...who, ...more });
      }
      const type = api === "eks" ? "application/json" : "text/xml";
      return new Response(body, { status, headers: { "content-type": type, "x-amzn-requestid": requestId, ...headers } });
    };
    try {
      return respond(200, await answer(name, http, exchange));
    } catch (thrown) {
      const cause = thrown instanceof Refusal && thrown.kind === "unauthenticated" ? await limits.counted(address, thrown) : thrown;
      const error = awsErrorOf(cause, exchange.operation, requestId);
      const body = exchange.api === "eks" ? JSON.stringify({ message: error.message }) : queryError(exchange.api, error, requestId);
      const detail = error.status >= 500 && cause instanceof Error ? { detail: error.status === 500 ? cause.stack : cause.message } : {};
      return respond(error.status, body, { error: error.type, ...detail }, { "x-amzn-errortype": error.type });
    }
  };

  const app = new Hono<{ Bindings: HttpBindings }>();
  for (const [name, { method, path }] of Object.entries(routes)) app.on(method, path, handler(name as keyof Inputs));
  return app.all("*", handler());
}
