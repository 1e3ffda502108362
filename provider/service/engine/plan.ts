// Makes the plan that a person asked for. It writes nothing but its result, so it needs no lease: an apply checks the state's version.

import { messageOf } from "../../base/error-message.js";
import { handleEnvironment } from "../clusters/management-clusters.js";
import type { RunStorage } from "../run/port.js";
import { whileUnavailable } from "../store/database.js";
import { finishPlan, type Plan, type PlanResult, readPlan, stateVersion } from "../store/plans.js";
import { readCheckpoints, readState } from "../store/states.js";
import type { Cipher } from "../store/vault.js";
import { cloudCredentials } from "../tenancy/credentials.js";
import type { Planner } from "./cluster-run.js";

async function resultOf({ db, vault, run, shutdown }: Planner, cipher: Cipher, plan: Plan): Promise<PlanResult> {
  const { job, snapshot } = plan.request;
  const owner = { clusterId: plan.cluster_id, cipher };
  // Read before the state, so that a write in between makes the plan stale.
  const version = await stateVersion(db, plan.cluster_id);
  let state = await readState(db, owner);
  const storage: RunStorage = {
    readState: async () => state,
    // Untainting changes only this copy.
    writeState: async (text) => {
      state = text;
    },
    readCheckpoints: () => readCheckpoints(db, owner),
    writeCheckpoints: async () => undefined,
  };
  const credentials = {
    ...(await cloudCredentials(db, cipher, plan.project_id)),
    ...(await handleEnvironment(db, vault, snapshot.cluster.config.spec)),
  };
  const { changes = [], errors } = await run(
    { ...job, planOnly: true },
    { storage, credentials, signal: shutdown, progress: () => undefined },
  );
  return {
    stateVersion: version,
    changes,
    errors: errors.slice(0, 5).map(({ code, message }) => ({ code, message: message.slice(0, 2_000) })),
  };
}

export async function makePlan(planner: Planner, id: string): Promise<void> {
  const { db, vault, log, shutdown } = planner;
  await whileUnavailable(shutdown, async () => {
    const row = await db.selectFrom("plans").select("project_id").where("id", "=", id).executeTakeFirst();
    if (!row) return;
    const cipher = await vault.cipher(db, row.project_id);
    const plan = await readPlan(db, cipher, row.project_id, id);
    if (!plan || plan.result || plan.expired) return;
    const result = await resultOf(planner, cipher, plan).catch((cause: unknown) => {
      log("warn", "plan failed", { plan: id, error: messageOf(cause) });
      return null;
    });
    const interrupted = { code: "plan-interrupted", message: "The runner could not finish the plan. Plan again." };
    await finishPlan(db, cipher, id, result && !shutdown.aborted ? result : { stateVersion: 0, changes: [], errors: [interrupted] });
  });
}
