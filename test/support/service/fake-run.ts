// A fake of Terraform for the service. It keeps a state and a checkpoint as the real one does, and obeys files in a control folder:
//   hold/WORD  blocks the change of every resource whose cluster or address contains WORD, after its "cloud call"
//   fail/WORD  fails that change;  pending/WORD  leaves it PENDING
//   lost/WORD  makes a plan create its machine, until an apply has done so;  drift/WORD  makes a plan update a firewall
// WORD may also match the resource's Kubernetes version, or "@RELEASE" of the runner. outputs.json overrides attributes of each resource.
// It appends its cloud calls to cloud.log, and writes each cluster's last configuration to CLUSTER.tf.
import { appendFileSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { systemClock } from "../../../provider/base/clock.js";
import type { Json } from "../../../provider/base/json.js";
import type { PlannedChange } from "../../../provider/service/core/model.js";
import type { JobError } from "../../../provider/service/core/reconcile.js";
import { stateEntries } from "../../../provider/service/core/state.js";
import type { Run } from "../../../provider/service/run/port.js";
import { fakeNetworkRun } from "./fake-network.js";
import { fakeAccess, versionIn } from "./fake-probe.js";

export const controls = ["hold", "fail", "pending", "lost", "drift", "down", "silent", "not-ready"] as const;
/** In every state and checkpoint, as a private key would be. */
export const stateCanary = "canary-in-the-state";

export const fakeRun =
  (folder: string, release = ""): Run =>
  async (job, { storage, signal, credentials, progress }) => {
    if (job.file) return fakeNetworkRun(folder)(job, { storage, signal, credentials, progress: () => undefined });
    const blocks = [...job.configuration.matchAll(/^resource "(\w+)" "([\w-]+)" \{\n[\s\S]*?^\}/gm)];
    const wanted = new Map(job.destroy ? [] : blocks.map(([text, type, name]) => [`${type}.${name}`, text]));
    const cluster = /^ {2}name = "(.*)"$/m.exec(job.configuration)?.[1] ?? "";
    const state = new Map<string, Json>([...stateEntries(await storage.readState())].map(([address, one]) => [address, one.attributes]));
    const words = (control: string, address: string): string[] =>
      readdirSync(join(folder, control)).filter((word) =>
        `${cluster} ${address} ${versionIn(wanted.get(address))} @${release}`.includes(word),
      );
    const has = (control: string, address: string): boolean => words(control, address).length > 0;
    if (job.planOnly) {
      const changes = [...new Set([...wanted.keys(), ...state.keys()])].flatMap((address): PlannedChange[] => {
        const text = wanted.get(address);
        const before = state.get(address);
        const blocks = [
          ...(has("lost", address) ? [{ name: "a/machine", type: "fake_machine", action: "create" }] : []),
          ...(has("drift", address) ? [{ name: "firewall", type: "fake_firewall", action: "update" }] : []),
        ];
        if ((text === before?.text && blocks.length === 0) || job.targets?.includes(address) === false) return [];
        return [{ address, action: text === undefined ? "delete" : before ? "update" : "create", blocks, steps: [] }];
      });
      return { applied: false, errors: [], completed: [], changes };
    }
    writeFileSync(join(folder, `${cluster}.tf`), `${job.configuration}# ${JSON.stringify(credentials)}\n`);
    const checkpoints = await storage.readCheckpoints();
    const errors: JobError[] = [];
    const completed: string[] = [];

    for (const address of new Set([...wanted.keys(), ...state.keys()])) {
      const text = wanted.get(address);
      const before = state.get(address);
      const unchanged = text === before?.text && before?.status === "ACTIVE" && !has("lost", address);
      if (unchanged || job.targets?.includes(address) === false) continue;
      const verb = text === undefined ? "delete" : before ? "update" : "create";
      if (verb === "delete" && !job.deletions.includes(address)) throw new Error(`the job would delete ${address}`);
      const path = `default/local/${address === "honest_cluster.this" ? cluster : `${cluster}/groups/${address.split(".")[1]}`}/unsaved.json`;
      if (verb !== "create" || !checkpoints.has(path)) {
        await storage.writeCheckpoints({ complete: false, files: [{ path, offset: 0, text: stateCanary }] });
        appendFileSync(join(folder, "cloud.log"), `${verb} ${cluster} ${address}\n`);
      }
      progress(`${address}: ${verb} started`);
      while (has("hold", address) && !signal.aborted && !text?.includes('create = "1s"')) await systemClock.sleep(20, signal);
      if (signal.aborted)
        return { applied: true, completed, errors: [{ address, code: "apply-interrupted", message: "Apply interrupted" }] };
      if (has("fail", address)) {
        errors.push({ address, code: "fake-failure", message: `Cannot ${verb} it` });
        continue;
      }
      const outputs = { endpoint: `https://${cluster}.invalid`, certificate_authority: { data: btoa("a CA") }, inventory: stateCanary };
      const status = has("pending", address) ? "PENDING" : text?.includes("wait = false") ? "DEGRADED" : "ACTIVE";
      if (text === undefined) state.delete(address);
      else state.set(address, { text, status, preserve: text.includes("preserve = true"), ...outputs });
      for (const word of words("lost", address)) rmSync(join(folder, "lost", word));
      completed.push(address);
    }
    const overrides = join(folder, "outputs.json");
    const more = {
      admin_access: fakeAccess(cluster, state),
      ...(existsSync(overrides) ? JSON.parse(readFileSync(overrides, "utf8")) : {}),
    };
    const resources = [...state].map(([address, attributes]) => {
      const [type, name] = address.split(".");
      return { mode: "managed", type, name, instances: [{ attributes: { ...attributes, ...more } }] };
    });
    await storage.writeState(JSON.stringify({ version: 4, resources }));
    await storage.writeCheckpoints({ complete: true, files: [] });
    return { applied: true, errors, completed };
  };
