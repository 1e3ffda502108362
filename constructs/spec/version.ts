// Kubernetes versions: parsing, the table of supported versions, and the static upgrade and skew checks that honest-paas/spec exports.
import type { Problem } from "./problem.js";
import table from "./versions.json" with { type: "json" };

export interface Version {
  readonly major: number;
  readonly minor: number;
  readonly patch: number;
}

/** The pinned patch of each supported minor. Every other patch of these minors is supported too. */
export const supportedVersions: readonly string[] = Object.keys(table.kubernetes).sort(byVersion);
/** The recommended Kubernetes version for a new cluster. */
export const defaultVersion: string = table.default;

/** Parses "1.36.3". Returns null for any other format. */
export function parseVersion(text: string): Version | null {
  const [, major, minor, patch] = /^(0|[1-9]\d{0,3})\.(0|[1-9]\d{0,3})\.(0|[1-9]\d{0,3})$/.exec(text) ?? [];
  return patch === undefined ? null : { major: Number(major), minor: Number(minor), patch: Number(patch) };
}

export type Pins = (typeof table.kubernetes)[keyof typeof table.kubernetes];

/** Versions of the other components for any patch of a supported minor; undefined for anything else. */
export function pinsOf(version: string): Pins | undefined {
  const parsed = parseVersion(version);
  const pinned = parsed && latestOf(`${parsed.major}.${parsed.minor}`);
  return pinned ? (table.kubernetes as Readonly<Record<string, Pins>>)[pinned] : undefined;
}

/** Whether this release supports a Kubernetes version such as "1.36.3". */
export const isSupported = (version: string): boolean => pinsOf(version) !== undefined;

/** For messages: "1.35.8, 1.36.3, 1.37.2, or another patch of these minors". */
export const supportedVersionsText = `${supportedVersions.join(", ")}, or another patch of these minors`;

/** Negative if `a` is older than `b`, zero if they are equal, positive if it is newer. */
export function compareVersions(a: Version, b: Version): number {
  return a.major - b.major || a.minor - b.minor || a.patch - b.patch;
}

function byVersion(a: string, b: string): number {
  const x = parseVersion(a);
  const y = parseVersion(b);
  return x && y ? compareVersions(x, y) : 0;
}

/** Newest supported patch of a minor: latestOf("1.36") is "1.36.3". */
export const latestOf = (minor: string): string | undefined => supportedVersions.filter((v) => v.startsWith(`${minor}.`)).at(-1);

export function unsupported(text: string, path: Problem["path"]): Problem | null {
  if (isSupported(text)) return null;
  const [minor] = /\d+\.\d+/.exec(text) ?? [];
  const meant = minor === undefined ? undefined : latestOf(minor);
  // Terraform and YAML read an unquoted 1.40 as the number 1.4.
  const truncated = /^1\.\d$/.test(text)
    ? { fix: `write the version in quotes: without them, ${text}0 is read as the number ${text}` }
    : {};
  return {
    code: "version.unsupported",
    path,
    message: parseVersion(text) || minor === text ? "is not a supported Kubernetes version" : "is not a Kubernetes version",
    got: text,
    allowed: supportedVersionsText,
    ...(meant === undefined ? truncated : { fix: `write ${meant}` }),
  };
}

/** The versions that a cluster can reach from `from` in one upgrade, oldest first. Includes `from` itself if it is supported. */
export const nextVersions = (from: string): readonly string[] =>
  [...new Set([...(isSupported(from) ? [from] : []), ...supportedVersions])].filter((version) => {
    const old = parseVersion(from);
    const wanted = parseVersion(version);
    return old !== null && wanted !== null && compareVersions(wanted, old) >= 0 && !skipsMinor(old, wanted);
  });

const allowedAfter = (from: string): string => nextVersions(from).join(", ") || "none that this version of honest-paas supports";

const skipsMinor = (old: Version, wanted: Version): boolean => wanted.major !== old.major || wanted.minor > old.minor + 1;

/** Checks an upgrade: no downgrade and no skipped minor version. Returns null if it is allowed. */
export function upgradeProblem(from: string, to: string, path: Problem["path"] = ["version"]): Problem | null {
  const old = parseVersion(from);
  const wanted = parseVersion(to);
  if (!old || !wanted) return null;
  if (compareVersions(wanted, old) < 0)
    return {
      code: "version.downgrade",
      path,
      message: `is older than the cluster's current version ${from}; Kubernetes does not support downgrades`,
      got: to,
      allowed: allowedAfter(from),
      fix: `write ${from} or a later version`,
    };
  if (skipsMinor(old, wanted)) {
    const next = latestOf(`${old.major}.${old.minor + 1}`);
    return {
      code: "version.skip",
      path,
      message: `skips a minor version: the cluster runs ${from}, and Kubernetes upgrades one minor version at a time`,
      got: to,
      allowed: allowedAfter(from),
      ...(next === undefined ? {} : { fix: `upgrade to ${next} first` }),
    };
  }
  return null;
}

/**
 * Checks the version skew policy: a node is not newer than the control plane and at most three minor versions older. Returns null if it
 * holds.
 */
export function skewProblem(control: string, node: string, path: Problem["path"]): Problem | null {
  const high = parseVersion(control);
  const low = parseVersion(node);
  if (!high || !low) return null;
  if (compareVersions(low, high) > 0)
    return {
      code: "version.skew",
      path,
      message: `is newer than the control plane's ${control}`,
      got: node,
      allowed: `${control} or older`,
    };
  if (high.major !== low.major || high.minor - low.minor > 3)
    return {
      code: "version.skew",
      path,
      message: `is more than three minor versions older than the control plane's ${control}`,
      got: node,
    };
  return null;
}
