// Why machines wait for a rolling update, derived from the codes of a plan's warnings. Pure.

export interface WaitReason {
  readonly kind: "rollout" | "maintenance-window" | "boot-documents" | "cluster-unreadable";
  /** For display only. */
  readonly text: string;
}

const kindByCode = new Map<string | undefined, WaitReason["kind"]>([
  ["rollout-waiting", "rollout"],
  ["rollout-outside-window", "maintenance-window"],
  ["boot-documents-pending", "boot-documents"],
  ["cluster-unreadable", "cluster-unreadable"],
]);

/** Ignores other warnings. Every machine of a pool reports the same reason, so duplicates are removed. */
export function waitReasons(warnings: readonly { readonly code: string | undefined; readonly text: string }[]): readonly WaitReason[] {
  const reasons = new Map<string, WaitReason>();
  for (const { code, text } of warnings) {
    const kind = kindByCode.get(code);
    if (kind) reasons.set(`${kind} ${text}`, { kind, text });
  }
  return [...reasons.values()];
}

export const describeReasons = (reasons: readonly WaitReason[]): string => reasons.map(({ text }) => text).join(" ");
