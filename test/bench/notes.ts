// Measures how long a process is blocked by disk writes. The journal and the checkpoint are written and synced before and after
// every change with synchronous calls, so their wall-clock time is their overhead.
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";

export interface Noted {
  readonly seconds: number;
  /** Number of fsync calls. */
  readonly syncs: number;
}

type Call = (...args: never[]) => unknown;
const calls = ["openSync", "writeSync", "fsyncSync", "closeSync", "renameSync", "rmSync", "writeFileSync"] as const;

/** Permanently wraps the writing calls of node:fs with a timer; nested calls count once. The result returns the totals since its last call. */
export function timeNotes(): () => Noted {
  const all = fs as unknown as Record<string, Call>;
  let depth = 0;
  let ms = 0;
  let syncs = 0;
  for (const name of calls) {
    const real = all[name] as Call;
    all[name] = (...args) => {
      const begun = performance.now();
      depth += 1;
      try {
        return real(...args);
      } finally {
        depth -= 1;
        if (depth === 0) ms += performance.now() - begun;
        if (name === "fsyncSync") syncs += 1;
      }
    };
  }
  syncBuiltinESMExports();
  return () => {
    const noted = { seconds: ms / 1000, syncs };
    ms = 0;
    syncs = 0;
    return noted;
  };
}
