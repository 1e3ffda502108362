// Who may call a route of /api/v1.

import type { Json } from "../../base/json.js";
import type { Change } from "../clusters/change.js";
import { answerFor } from "../clusters/redact.js";
import { type Caller, Scope } from "../clusters/scope.js";
import { transact } from "../clusters/transact.js";
import { type Action, authorize, principalArn, type WideAction } from "../core/permissions.js";
import { type AuditEvent, audit } from "../store/audit.js";
import { authorizeWide, callerIn, type Identity, identify } from "../tenancy/identity.js";
import { checkOrigin } from "./origin.js";
import type { Access, Exchange } from "./route.js";

async function identityOf({ service, findKey, header, cookie, method }: Exchange): Promise<Identity> {
  const identity = await identify(service.db, findKey, { authorization: header("authorization"), cookie });
  if (identity.via === "cookie" && method !== "GET") checkOrigin(header);
  return identity;
}

/** Runs `check`, and audits its refusal. */
async function audited(
  { service, operation, requestId }: Exchange,
  event: Omit<AuditEvent, "operation">,
  check: () => void,
): Promise<void> {
  try {
    check();
  } catch (cause) {
    await audit(service.db, { ...event, operation, requestId, outcome: "forbidden" });
    throw cause;
  }
}

export interface InProject extends Caller {
  readonly identity: Identity;
  readonly scope: Scope;
  /** Runs `work` in the request's one transaction. `target` names the resource in the audit log; an Idempotency-Key stands for `input`. */
  change<Result extends Json>(target: string, input: unknown, work: (change: Change) => Promise<Result>): Promise<Result>;
}

/** For paths below /projects/{project}, which is a name or an id. `cost`: how many requests it counts as. */
export const inProject = (action: Action, cost = 1): Access<InProject> => ({
  action,
  serialize: answerFor,
  async admit(exchange, { project: named = "", ...below }) {
    const { service, limits, operation, requestId, method } = exchange;
    const identity = await identityOf(exchange);
    const caller = callerIn(identity, named);
    const { principal, project } = caller;
    await limits.admit(caller, action, method === "GET" || action === "read" ? "reads" : "writes", cost);
    const event = { projectId: project.id, actor: principalArn(principal), target: Object.values(below).join("/") };
    await audited(exchange, event, () => authorize(principal, action));
    const token = exchange.header("idempotency-key");
    return {
      identity,
      principal,
      project,
      scope: new Scope(service.db, caller),
      change<Result extends Json>(target: string, input: unknown, work: (change: Change) => Promise<Result>) {
        const idempotency = token ? { idempotency: { field: "Idempotency-Key", token, input: { input } } } : {};
        return transact(service.db, caller, { action, operation, target, requestId, ...idempotency }, work) as Promise<Result>;
      },
    };
  },
});

/** For an action in the caller's own organization, or on the whole service. */
export const wide = (action: WideAction): Access<Identity> => ({
  action,
  async admit(exchange, params) {
    const identity = await identityOf(exchange);
    const { id, actor, organization, projects } = identity;
    await exchange.limits.request({ id, settings: projects[0]?.project.settings ?? {} }, exchange.method === "GET" ? "reads" : "writes");
    const event = { projectId: null, organizationId: organization.id, actor, target: Object.values(params).join("/") };
    await audited(exchange, event, () => authorizeWide(identity, action));
    return identity;
  },
});
