// A fake of a cluster's Kubernetes API for the health checks. It has the nodes that the fake Terraform created, and obeys the control folder:
//   down/WORD  makes the API of each cluster unreachable whose name or version contains WORD
//   silent/WORD  makes it answer only when the control is removed
//   not-ready/WORD, lost/WORD  make the first node of a matching resource NotReady

import { readdirSync } from "node:fs";
import { join } from "node:path";
import { systemClock } from "../../../provider/base/clock.js";
import type { Json } from "../../../provider/base/json.js";
import type { Probe } from "../../../provider/service/fleet/probe.js";

interface FakeAccess {
  readonly cluster: string;
  /** The text of each resource by its address. */
  readonly resources: Readonly<Record<string, string>>;
}

export const versionIn = (text = ""): string => /^ {2}version = "(.*)"$/m.exec(text)?.[1] ?? "";

/** Takes the place of `admin_access` in the state. */
export const fakeAccess = (cluster: string, state: ReadonlyMap<string, Json>): FakeAccess => ({
  cluster,
  resources: Object.fromEntries([...state].map(([address, { text }]) => [address, String(text)])),
});

export const fakeProbe =
  (folder: string): Probe =>
  async (access, _hosted, signal) => {
    const { cluster, resources } = access as unknown as FakeAccess;
    const has = (control: string, text: string): boolean => readdirSync(join(folder, control)).some((word) => text.includes(word));
    while (has("silent", cluster) && !signal.aborted) await systemClock.sleep(20, signal);
    if (has("down", `${cluster} ${versionIn(resources["honest_cluster.this"])}`)) return { reachable: false, reason: "connection refused" };
    const nodes = Object.entries(resources).flatMap(([address, text]) => {
      const [type, name = ""] = address.split(".");
      const size = type === "honest_addon" ? 0 : Number(/(?:desired_size|replicas) = (\d+)/.exec(text)?.[1] ?? 1);
      const broken = ["not-ready", "lost"].some((control) => has(control, `${cluster} ${address}`));
      const group = type === "honest_cluster" ? null : name;
      return Array.from({ length: size }, (_, n) => ({ name: `${name}-${n}`, group, version: versionIn(text), ready: n > 0 || !broken }));
    });
    return { reachable: true, nodes, snapshots: [] };
  };
