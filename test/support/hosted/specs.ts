// Specs with a hosted control plane, on any cloud. Nothing is reachable at their shards.
import type { CloudName } from "../../../constructs/spec/defaults.js";
import { createAuthorities } from "../../../provider/clients/pki/create.js";
import { inputOf, theirs } from "../fixtures/cloud-specs.js";

type Json = Readonly<Record<string, unknown>>;

const authorities = [0, 1].map(() => createAuthorities("management", 48, 0));

/** `generation`: 1 for other CAs. */
export function managementAccess(generation: 0 | 1 = 0) {
  const { cert = "", key = "" } = authorities[generation]?.ca ?? {};
  return { endpoint: "https://127.0.0.1:1", ca_bundle: cert, client_ca_cert: cert, client_ca_key: key };
}

export const shardOn = (cloud: CloudName, name = "one") => ({
  name,
  access: managementAccess(),
  gateway: {
    addresses: ["10.97.0.11", "10.97.0.12"],
    cidr: "10.97.0.0/24",
    network_id: theirs(cloud, "network"),
    subnet_id: theirs(cloud, "subnet", 7),
    cluster: "management",
  },
});

/** These clouds balance only within one network. */
export const sharesNetwork = (cloud: CloudName): boolean => cloud === "k2" || cloud === "hcloud";

/** `controlPlane`: more fields. The machines' settings stay only if a move needs them. */
export function hostedInput(cloud: CloudName, controlPlane: Json = {}, more: Json = {}): Json {
  const input = inputOf(cloud, { own: sharesNetwork(cloud) });
  const dedicated = input.control_plane as Json;
  const keepsMachines = controlPlane.mode === "dedicated" || (controlPlane.move as Json | undefined)?.from === "dedicated";
  const base = keepsMachines ? dedicated : { replicas: dedicated.replicas, zones: dedicated.zones };
  return { ...input, control_plane: { ...base, mode: "hosted", hosted: { shard: shardOn(cloud) }, ...controlPlane }, ...more };
}
