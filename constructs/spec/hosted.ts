// Where a cluster's control plane runs. During a migration it runs in two places.
import type { ClusterSpec, ShardHandleSpec } from "./gen/spec.js";

type ControlPlane = Pick<ClusterSpec["control_plane"], "mode" | "hosted" | "move">;

/** Whether the cluster has control plane machines of its own. */
export const hasMachines = ({ mode, move }: { mode?: string | undefined; move?: { from: string } | null | undefined }): boolean =>
  mode !== "hosted" || move?.from === "dedicated";

/** The shard that the control plane runs in, or is migrating to. */
export const targetShard = ({ mode, hosted }: ControlPlane): ShardHandleSpec | null => (mode === "hosted" ? (hosted?.shard ?? null) : null);

/** The shard that the control plane is migrating from. */
export function sourceShard({ mode, hosted, move }: ControlPlane): ShardHandleSpec | null {
  if (move?.from !== "hosted") return null;
  return mode === "hosted" ? move.shard : (hosted?.shard ?? null);
}
