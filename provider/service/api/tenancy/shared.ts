// What the routes of organizations and projects share.
import { type TSchema, Type } from "@sinclair/typebox";
import { Refusal } from "../../core/errors.js";
import { type Quota, quotaNames } from "../../core/project.js";
import type { Footprint } from "../../core/quota.js";
import { audit } from "../../store/audit.js";
import type { Database } from "../../store/database.js";
import { namePattern } from "../../tenancy/declaration-schema.js";
import type { Identity } from "../../tenancy/identity.js";
import { lockOrganization } from "../../tenancy/members.js";
import type { Exchange } from "../route.js";
import { nullable, object, oneOf } from "../schemas.js";

export const Name = Type.String({ pattern: namePattern });
export const Id = Type.String({ format: "uuid" });
export const listOf = <Item extends TSchema>(item: Item) => object({ items: Type.Array(item) });

export const QuotaUse = Type.Array(
  object({ name: oneOf(quotaNames), used: Type.Number(), limit: nullable(Type.Number()) }, { title: "QuotaUse" }),
  { description: "A node group counts at its maximum size plus its surge." },
);

export const quotaUse = (quota: Quota, used: Footprint) =>
  quotaNames.map((name) => ({ name, used: used[name], limit: quota[name] ?? null }));

type Request = Exchange & { readonly who: Identity };

export const auditWide = (db: Database, { who, operation, requestId }: Request, target: string, outcome = "accepted"): Promise<void> =>
  audit(db, { projectId: null, organizationId: who.organization.id, actor: who.actor, operation, target, requestId, outcome });

/** Runs `work` in one transaction under the organization's lock, with its audit record. A refusal is audited as well. */
export async function changeOrganization<Result>(
  request: Request,
  target: string,
  work: (tx: Database) => Promise<Result>,
): Promise<Result> {
  const { db } = request.service;
  try {
    return await db.transaction().execute(async (tx) => {
      await lockOrganization(tx, request.who.organization.id);
      const result = await work(tx);
      await auditWide(tx, request, target);
      return result;
    });
  } catch (cause) {
    if (cause instanceof Refusal) await auditWide(db, request, target, cause.kind);
    throw cause;
  }
}
