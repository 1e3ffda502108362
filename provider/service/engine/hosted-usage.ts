// Fetches the meters of hosted control planes from each management cluster. One runner of the service does it, once an hour.
import { sql } from "kysely";
import { messageOf } from "../../base/error-message.js";
import { connect } from "../../clients/kube/client.js";
import { issueClient } from "../../clients/pki/issue.js";
import { readUsage } from "../../cluster/hosted/usage/read.js";
import { monthOf } from "../../fleet/billing/period.js";
import { recordHostedUsage } from "../billing/hosted.js";
import { findHandle } from "../clusters/management-clusters.js";
import { secondsFromNow } from "../store/lease.js";
import type { Schedules } from "./health-checks.js";

const weekMs = 7 * 86_400_000;

async function collect({ db, vault, shutdown: signal }: Schedules, name: string): Promise<void> {
  const handle = await findHandle(db, vault, name);
  if (!handle) return;
  const client = connect(handle.access, { issue: issueClient });
  try {
    // Last month's final hours arrive late, or after an outage.
    for (const start of new Set([Date.now() - weekMs, Date.now()].map((at) => monthOf(at).start)))
      await recordHostedUsage(db, await readUsage({ shard: handle.name, client, signal }, monthOf(start)));
  } finally {
    await client.close();
  }
}

export async function collectHostedUsage(schedules: Schedules): Promise<void> {
  const { db, log, healthSeconds } = schedules;
  const due = await db
    .updateTable("management_clusters")
    .set({ usage_at: sql<Date>`now()` })
    .where((row) => row.or([row("usage_at", "is", null), row("usage_at", "<", secondsFromNow(-60 * healthSeconds))]))
    .returning("name")
    .execute();
  for (const { name } of due)
    await collect(schedules, name).catch((cause) =>
      log("warn", "cannot read hosted usage", { management_cluster: name, error: messageOf(cause) }),
    );
}
