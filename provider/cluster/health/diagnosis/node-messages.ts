// Parses the text that nodes print on their consoles and in their boot markers. Upgrading honest-paas does not replace machines,
// so running nodes keep their old wording: every pattern accepts it as well as the current tag. Pure.

const distressPrefix = "honest: distress: ";

/** The fields of the last distress line, such as {"etcd": "failed", "disk etcd": "100%"}. null if there is none or it was cleared. */
export function distressOf(lines: readonly string[]): Readonly<Record<string, string>> | null {
  let found: string | null = null;
  for (const line of lines) {
    const at = line.indexOf(distressPrefix);
    if (at >= 0) found = line.slice(at + distressPrefix.length);
    // Distress lines of an earlier boot no longer apply.
    else if (line.includes("honest: boot stage of ")) found = null;
  }
  if (found === null || found.startsWith("over")) return null;
  return Object.fromEntries(
    found.split("; ").flatMap((part) => {
      const split = part.indexOf("=");
      return split > 0 ? [[part.slice(0, split), part.slice(split + 1)] as const] : [];
    }),
  );
}

/** From the "etcd" field of a distress line. null if it has no count. */
export function memberCount(field: string): { readonly responding: number; readonly total: number } | null {
  const [, responding, total] = /(\d+) of (\d+) members answer/.exec(field) ?? [];
  return responding && total ? { responding: Number(responding), total: Number(total) } : null;
}

/** The names in the "certificates" field of a distress line, if any have expired. */
export const expiredCertificates = (field: string): string | undefined => /^ended: (.*)/.exec(field)?.[1];

/** Patterns for the reason in the marker of a boot stage that waits or failed. */
export const bootReasons = {
  deadlineExpired: /\[bootstrap-deadline-expired\]|ticket ended/i,
  clock: /\[clock-not-synchronized\]|not synchronised|clock/i,
  etcdDisk: /\[etcd-disk-missing\]|the etcd disk/i,
  diskFull: /no space left/i,
  checksum: /sha256 is|lists no sha256/,
  dns: /DNS server|no such host|server misbehaving/,
} as const;

/** The bootstrap deadline that a node reports as expired: the first time in the reason. The node's own time follows it. */
export const expiredDeadline = (reason: string): string | undefined =>
  bootReasons.deadlineExpired.test(reason) ? /\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)/.exec(reason)?.[0] : undefined;

/** Whether a problem in a health report is a full disk. The reason why it is not repaired is ignored: it may be an operator's text. */
export const reportsFullDisk = (problem: string): boolean =>
  /disk|\bspace\b|nospace|inode/i.test(problem.replace(/ is not (?:mended|repaired): .*/, ""));
