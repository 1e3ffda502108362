// Counts upwards in a key every 100 ms through the endpoint, as a workload would, and remembers the longest time without a
// success, requests that failed also when tried again at once, and every confirmed write that was gone later. What is read
// before a write is the proof of the one before, so a cycle is one read and one write.
import type { KubeClient } from "../../../provider/clients/kube/client.js";
import { configMap, type KubeObject } from "../../../provider/clients/kube/object.js";
import type { Outcome } from "../../../provider/clients/kube/outcome.js";

export interface Lost {
  readonly confirmed: number;
  /** What was there instead: a lower number; null when the key was gone, a text when nobody could read it at the end. */
  readonly found: number | string | null;
}
export interface Written {
  readonly writes: number;
  readonly failures: number;
  /** Of the failures those that failed again when tried again at once, as a client does that retries once. */
  readonly failedTwice: number;
  readonly longestGapMs: number;
  /** When that gap began, RFC 3339: where to look in the logs of balancer, machines and this computer. */
  readonly longestGapFrom: string;
  readonly lost: readonly Lost[];
  /** What the failures said, each once. */
  readonly reasons: readonly string[];
}
export interface Writer {
  /** The last number whose write was confirmed. */
  confirmed(): number;
  stop(): Promise<Written>;
}

const call = { timeoutMs: 3_000 };
const numberIn = (object: KubeObject | undefined): number | null => {
  const data = object?.data as { n?: string } | undefined;
  return data?.n === undefined ? null : Number(data.n);
};
const nap = (ms: number): Promise<void> => new Promise((wake) => setTimeout(wake, ms));

export function startWriter(client: Pick<KubeClient, "get" | "create" | "replace">, name = "writer", everyMs = 100): Writer {
  const key = configMap(name, "default");
  const lost: Lost[] = [];
  const reasons = new Set<string>();
  let writes = 0;
  let failures = 0;
  let failedTwice = 0;
  let longestGapMs = 0;
  let going = true;
  let next = 0;
  let confirmed = -1;
  let good = Date.now();
  let gapFrom = good;
  const endGap = (): void => {
    const now = Date.now();
    if (now - good > longestGapMs) {
      longestGapMs = now - good;
      gapFrom = good;
    }
    good = now;
  };

  const look = async (): Promise<Outcome<KubeObject | undefined>> => {
    const read = await client.get(key, call);
    if (!read.ok) return read;
    const found = numberIn(read.value);
    // more than was confirmed is a write whose answer was lost on its way
    if ((found ?? -1) < confirmed) {
      lost.push({ confirmed, found });
      confirmed = found ?? -1;
    }
    // the writer before this one counted too: never lower than it did
    next = Math.max(next, (found ?? -1) + 1);
    return read;
  };
  const once = async (): Promise<Outcome<unknown>> => {
    const read = await look();
    if (!read.ok) return read;
    const n = next++;
    const data = { n: String(n) };
    // on top of what was read and of nothing else: a write that was given up and comes late would look like a loss
    const wrote = read.value
      ? await client.replace({ ...read.value, data }, call)
      : await client.create({ apiVersion: "v1", kind: "ConfigMap", metadata: { name, namespace: "default" }, data }, call);
    if (wrote.ok) confirmed = n;
    return wrote;
  };
  const loop = (async () => {
    while (going) {
      const begun = Date.now();
      let done = await once();
      if (!done.ok) {
        failures += 1;
        reasons.add(done.failure.message);
        done = await once();
        if (!done.ok) failedTwice += 1;
      }
      if (done.ok) {
        writes += 1;
        endGap();
      }
      await nap(Math.max(0, everyMs - (Date.now() - begun)));
    }
  })();
  return {
    confirmed: () => confirmed,
    async stop() {
      going = false;
      await loop;
      endGap();
      let last = await look();
      for (let tries = 0; !last.ok && tries < 10; tries += 1) {
        await nap(10 * everyMs);
        last = await look();
      }
      if (!last.ok && confirmed >= 0) lost.push({ confirmed, found: last.failure.message });
      return { writes, failures, failedTwice, longestGapMs, longestGapFrom: new Date(gapFrom).toISOString(), lost, reasons: [...reasons] };
    },
  };
}
