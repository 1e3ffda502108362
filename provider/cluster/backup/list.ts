// Merges the snapshots on the control plane nodes' disks and at the backup target into one list. Pure.

import type { KubeObject } from "../../clients/kube/object.js";
import { type Stored, takenAt } from "../../clients/s3/target.js";
import { isControlPlane } from "../lifecycle/facts/node-status.js";
import { snapshotsAnnotation } from "../lifecycle/facts/snapshots-report.js";

export interface ListedSnapshot {
  readonly id: string;
  readonly node: string;
  readonly taken_at: string;
  readonly size: number | null;
  readonly revision: number | null;
  readonly keys: number | null;
  /** Kubernetes version. Null for a snapshot that is only on a disk, because nodes do not report it. */
  readonly version: string | null;
  /** The restore number of the cluster when the snapshot was taken. Each restore increments it. */
  readonly number: number | null;
  readonly on_disk: boolean;
  readonly at_target: boolean;
  /** Why the copy at the target cannot be used. Null if no problem is known. */
  readonly problem: string | null;
}
/** Why a location could not be read. Null if it was read. */
export type ReadError = string | null;

export interface SnapshotList {
  readonly format: 1;
  readonly cluster: string | null;
  readonly disks: ReadError;
  readonly target: ReadError;
  readonly snapshots: readonly ListedSnapshot[];
}

type Held = readonly [name: string, size: number, revision: number, keys: number];

/** The snapshots that control plane nodes report. A node can write anything, so invalid entries are ignored. */
export function onDisks(nodes: readonly KubeObject[]): readonly ListedSnapshot[] {
  return nodes.filter(isControlPlane).flatMap((node) => {
    const name = node.metadata.name;
    return heldBy(node).flatMap(([stamp, size, revision, keys]) => {
      const id = `${stamp}-${name}`;
      const taken = takenAt(id);
      if (taken === null) return [];
      return [
        {
          id,
          node: name,
          taken_at: taken,
          size,
          revision,
          keys,
          version: null,
          number: null,
          on_disk: true,
          at_target: false,
          problem: null,
        },
      ];
    });
  });
}

function heldBy(node: KubeObject): readonly Held[] {
  try {
    const { held } = JSON.parse(node.metadata.annotations?.[snapshotsAnnotation] ?? "{}") as { held?: unknown };
    const isValid = (entry: unknown): entry is Held =>
      Array.isArray(entry) && typeof entry[0] === "string" && entry.slice(1, 4).every((n) => typeof n === "number") && entry.length === 4;
    return Array.isArray(held) ? held.filter(isValid) : [];
  } catch {
    return [];
  }
}

export function atTarget(stored: readonly Stored[]): readonly ListedSnapshot[] {
  return stored.map(({ id, manifest }) => {
    const proof = typeof manifest === "string" ? null : manifest.proof;
    return {
      id,
      node: id.slice(id.indexOf("-") + 1),
      taken_at: takenAt(id) ?? "",
      size: proof?.size ?? null,
      revision: proof?.revision ?? null,
      keys: proof?.keys ?? null,
      version: proof?.version ?? null,
      number: proof?.number ?? null,
      on_disk: false,
      at_target: true,
      problem: typeof manifest === "string" ? manifest : null,
    };
  });
}

/** One row for each snapshot, newest first. The target's manifest takes precedence over a node's report. */
export function merged(disks: readonly ListedSnapshot[], target: readonly ListedSnapshot[]): readonly ListedSnapshot[] {
  const all = new Map(disks.map((one) => [one.id, one]));
  for (const one of target) all.set(one.id, { ...one, on_disk: all.has(one.id) });
  return [...all.values()].sort((a, b) => (a.id > b.id ? -1 : 1));
}
