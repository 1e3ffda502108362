// The fake Terraform for a project's network, whose configuration is JSON. fail/WORD fails each resource whose address contains WORD.
import { randomInt, randomUUID } from "node:crypto";
import { readdirSync } from "node:fs";
import { join } from "node:path";
import type { Json } from "../../../provider/base/json.js";
import type { JobError } from "../../../provider/service/core/reconcile.js";
import { stateEntries } from "../../../provider/service/core/state.js";
import type { Run } from "../../../provider/service/run/port.js";

export const fakeNetworkRun =
  (folder: string): Run =>
  async (job, { storage }) => {
    const { resource = {} } = JSON.parse(job.configuration) as { readonly resource?: Readonly<Record<string, Json>> };
    const wanted = job.destroy ? [] : Object.entries(resource).flatMap(([type, all]) => Object.keys(all).map((name) => `${type}.${name}`));
    const state = new Map<string, Json>([...stateEntries(await storage.readState())].map(([address, one]) => [address, one.attributes]));
    const errors: JobError[] = [];
    for (const address of new Set([...wanted, ...state.keys()])) {
      if (wanted.includes(address) && state.has(address)) continue;
      if (state.has(address) && !job.deletions.includes(address)) throw new Error(`the job would delete ${address}`);
      if (readdirSync(join(folder, "fail")).some((word) => address.includes(word)))
        errors.push({ address, code: "fake-failure", message: "Cannot change it" });
      else if (!state.delete(address))
        state.set(address, { id: randomUUID(), ...(address.includes("floatingip") ? { address: `203.0.113.${randomInt(1, 255)}` } : {}) });
    }
    const resources = [...state].map(([address, attributes]) => {
      const [type, name] = address.split(".");
      return { mode: "managed", type, name, instances: [{ attributes }] };
    });
    await storage.writeState(JSON.stringify({ version: 4, resources }));
    return { applied: true, errors, completed: [] };
  };
