// The audit log. It records who did what to which resource, and never a request's body.
import type { Database } from "./database.js";

export interface AuditEvent {
  readonly projectId: string | null;
  /** For an event of an organization that belongs to none of its projects. */
  readonly organizationId?: string;
  /** A principal's ARN, or "operator" for a command that has the database's credentials. */
  readonly actor: string;
  readonly operation: string;
  readonly target: string;
  /** The kind of the refusal. @default "accepted" */
  readonly outcome?: string;
  readonly requestId?: string;
}

/** Pass the transaction of the change, so that there is no change without its record. */
export async function audit(
  db: Database,
  { projectId, organizationId, actor, operation, target, outcome = "accepted", requestId }: AuditEvent,
): Promise<void> {
  await db
    .insertInto("audit")
    .values({
      organization_id: organizationId ?? null,
      project_id: projectId,
      actor,
      operation,
      target: target.slice(0, 500),
      outcome,
      request_id: requestId ?? null,
    })
    .execute();
}
