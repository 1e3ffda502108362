// Sample changes of a hosted control plane and of a move.
import type { CloudName } from "../../../constructs/spec/defaults.js";
import { hostedInput, managementAccess, shardOn } from "../hosted/specs.js";
import type { Patch, Sample } from "./samples.js";

export function hostedSamples(cloud: CloudName): Readonly<Record<string, Sample>> {
  const patch = (controlPlane: Patch = {}): Patch => {
    const { control_plane, vpc_config } = hostedInput(cloud, controlPlane);
    return { control_plane, vpc_config };
  };
  const hosted = patch();
  const between = patch({ move: { from: "hosted", shard: shardOn(cloud, "old") } });
  const toHosted = patch({ move: { from: "dedicated" } });
  const ofShard = (holder: string, given: Patch): Readonly<Record<string, Sample>> => {
    const { gateway } = shardOn(cloud);
    const other = managementAccess(1);
    const values = {
      "access.endpoint": "https://127.0.0.1:2",
      "access.server_name": "api.example.com",
      "access.ca_bundle": other.ca_bundle,
      "access.client_ca_cert": other.client_ca_cert,
      "access.client_ca_key": other.client_ca_key,
      "gateway.addresses": [...gateway.addresses, "10.97.0.13"],
      "gateway.cidr": "10.97.0.0/23",
      "gateway.network_id": "other",
      "gateway.subnet_id": "other",
      "gateway.cluster": "other",
    };
    return Object.fromEntries(Object.entries(values).map(([field, to]) => [`control_plane.${holder}.shard.${field}`, { given, to }]));
  };
  const leaving = { from: "hosted", shard: shardOn(cloud) };
  return {
    ...ofShard("hosted", hosted),
    ...ofShard("move", between),
    "control_plane.hosted.size": { given: hosted, to: "medium" },
    "control_plane.hosted.account": { given: hosted, to: "payments" },
    "control_plane.hosted.shard.name": { given: hosted, to: "two", with: { "control_plane.move": leaving } },
    "control_plane.move.shard.name": {
      given: hosted,
      to: "one",
      with: { "control_plane.move": leaving, "control_plane.hosted.shard.name": "two" },
    },
    "control_plane.mode": {
      given: { ...patch({ mode: "dedicated" }), "control_plane.hosted": undefined },
      to: "hosted",
      with: toHosted,
    },
    "control_plane.adopt.endpoint": { to: "https://192.0.2.10:6443" },
    "control_plane.adopt.pki_folder": { to: "/pki" },
    "control_plane.adopt.endpoint_names": { to: ["old.example.com"] },
    // Reverses a move.
    "control_plane.move.from": { given: toHosted, to: "hosted", with: { "control_plane.mode": "dedicated" } },
  };
}
