// Every wait of a smoke test is a share of one timeout, so that one flag adapts the test to slow machines.

export interface Limits {
  /** All checks together. Cleanup comes on top. */
  readonly totalMs: number;
  /** For the test pods to become ready, image pulls included. */
  readonly startMs: number;
  /** How long a failing probe is repeated: routes, Service rules and DNS records of new pods take a moment. */
  readonly retryMs: number;
  readonly pauseMs: number;
  /** For the answer to one packet. */
  readonly packetMs: number;
  /** For one API call or one command in a pod. */
  readonly callMs: number;
  readonly snapshotMs: number;
  readonly cleanupMs: number;
}

export const defaultTimeoutMs = 5 * 60_000;

export const limitsOf = (timeoutMs: number): Limits => ({
  totalMs: timeoutMs,
  startMs: timeoutMs / 2,
  retryMs: timeoutMs / 10,
  pauseMs: 1_000,
  packetMs: Math.max(1_000, Math.round(timeoutMs / 100)),
  // The resolver in a pod reports an unreachable server after 10 s, and that report must not be cut off.
  callMs: Math.max(15_000, timeoutMs / 10),
  snapshotMs: timeoutMs / 2,
  cleanupMs: Math.max(60_000, timeoutMs / 2),
});
