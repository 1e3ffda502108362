// Where a cluster's control plane runs. During a move it runs in two places.
import type { ClusterSpec, ShardHandleSpec } from "./gen/spec.js";
import type { Json } from "./json.js";

type ControlPlane = Pick<ClusterSpec["control_plane"], "mode" | "hosted" | "move">;

/** Whether the cluster has control plane machines of its own. */
export const hasMachines = ({ mode, move }: { mode?: string | undefined; move?: { from: string } | null | undefined }): boolean =>
  mode !== "hosted" || move?.from === "dedicated";

/** The shard that the control plane runs in, or is moving to. */
export const targetShard = ({ mode, hosted }: ControlPlane): ShardHandleSpec | null => (mode === "hosted" ? (hosted?.shard ?? null) : null);

/** The shard that the control plane is moving from. */
export function sourceShard({ mode, hosted, move }: ControlPlane): ShardHandleSpec | null {
  if (move?.from !== "hosted") return null;
  return mode === "hosted" ? move.shard : (hosted?.shard ?? null);
}

const noAccess = { endpoint: "https://unused.invalid", ca_bundle: "unused", client_ca_cert: "unused", client_ca_key: "unused" };
const noGateway = { addresses: ["192.0.2.1"], cidr: "192.0.2.0/24", subnet_id: "unused", cluster: "unused-" };

/**
 * The input of a spec with only the names of its shards, which is all that workers depend on. A node group must not hold the management
 * cluster's key, or change with its addresses.
 */
export function withoutShards(input: Json): Json {
  const wanted = input.control_plane as Json | null | undefined;
  if (!wanted?.hosted) return input;
  const gateway = { ...noGateway, network_id: (input.vpc_config as Json | null | undefined)?.network_id ?? "unused" };
  const bare = (holder: unknown): unknown => {
    const shard = (holder as Json | null | undefined)?.shard as Json | null | undefined;
    return shard ? { ...(holder as Json), shard: { name: shard.name, access: noAccess, gateway } } : holder;
  };
  return { ...input, control_plane: { ...wanted, hosted: bare(wanted.hosted), ...(wanted.move ? { move: bare(wanted.move) } : {}) } };
}
