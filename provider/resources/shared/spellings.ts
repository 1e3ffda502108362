// Which attributes of the low-level resources have more than one spelling. They are those of the spec's fields.

import { auditLevels } from "../../../constructs/blueprint/api-server.js";
import { mapMembers } from "../../../constructs/spec/normalize.js";
import { cniNames } from "../../../constructs/spec/pod-networks.js";
import {
  baseUrl,
  choice,
  componentVersion,
  duration,
  durationOrOff,
  hostName,
  kubernetesVersion,
  lowerCase,
  type Spelling,
  sha256,
  sourceRange,
  timeZone,
  trimmed,
  utcTime,
} from "../../../constructs/spec/spellings.js";
import { encodings } from "../../cluster/lifecycle/boot/encode.js";
import { days } from "../../cluster/lifecycle/rollout/window.js";
import type { Resource } from "../../terraform/framework/resource.js";
import type { ObjectValue } from "../../terraform/framework/value.js";
import { type Respelling, respelled } from "./respell.js";

/** Attributes by name, with "*" for every item of a list or map. */
interface Tree {
  readonly [name: string]: Tree | Spelling;
}

function walk(value: unknown, tree: Tree | Spelling): unknown {
  if (typeof tree === "function") return typeof value === "string" ? tree(value) : value;
  return mapMembers(value, (item, key) => {
    const inner = Object.hasOwn(tree, key) ? tree[key] : tree["*"];
    return inner ? walk(item, inner) : item;
  });
}

export const respelling =
  (tree: Tree): Respelling =>
  (value) =>
    walk(value, tree) as ObjectValue;

const effect = choice(["NoSchedule", "PreferNoSchedule", "NoExecute"]);
const taint: Spelling = (text) => text.trim().replace(/[^:]*$/, effect);
const role = choice(["control-plane", "worker"]);

export const timeouts: Tree = { "*": duration };
const access: Tree = { endpoint: baseUrl, server_name: hostName };

/** For a resource that has no plan. */
export const withCanonicalAccess: Respelling = respelling({ access });

const rotation: Tree = { state: choice(["create", "promote", "retire"]), retire_after: duration };

const trees: Readonly<Record<string, Tree>> = {
  honest_pki: { ...access, leaf_lifetime: duration, rotation, encryption: rotation, service_account_rotation: rotation },
  honest_boot: {
    // Only spellings that never produced a working machine: the hash of `spec` is the revision of machines that exist.
    spec: {
      role,
      version: kubernetesVersion,
      component_versions: { "*": componentVersion },
      restore: { sha256 },
      api_server: { audit: { level: choice(auditLevels) }, encryption: rotation, service_account: rotation },
    },
    taints: { "*": taint },
    roll: choice(["one_per_apply", "in_one_apply"]),
    window: { days: { "*": choice(days) }, timezone: timeZone },
    access,
    restore_source: { url: trimmed, not_after: utcTime },
    network_cidr: trimmed,
    encoding: choice(encodings),
  },
  honest_node: { role, version: kubernetesVersion, taints: { "*": taint }, access, timeouts },
  honest_machine_pool: {
    spec: { role, version: kubernetesVersion, component_versions: { "*": componentVersion } },
    taints: { "*": taint },
    window: { days: { "*": choice(days) }, timezone: timeZone },
    network_cidr: trimmed,
    encoding: choice(encodings),
    access,
    timeouts,
  },
  honest_barrier: {
    autoscaler: { expander: lowerCase, scale_down_unneeded_time: duration, version: componentVersion },
    version: kubernetesVersion,
    pod_ipv4_cidr: trimmed,
    service_ipv4_cidr: trimmed,
    cni: choice(cniNames),
    cni_version: componentVersion,
    kube_router_version: componentVersion,
    pod_traffic: choice(["routed", "tunnelled"]),
    workers: { "*": { version: kubernetesVersion } },
    certificate_lifetime: duration,
    certificate_renew_before: duration,
    backup: { schedule: durationOrOff, drill_every: durationOrOff, target: { s3: { endpoint: baseUrl } } },
    release_channel: choice(["rapid", "regular", "stable"]),
    audit_target: { s3: { endpoint: baseUrl } },
    on_destroy_volumes: choice(["keep", "delete"]),
    access,
    timeouts,
  },
  honest_shard: {
    state: choice(["open", "closed", "draining"]),
    // Not kubernetesVersion, which would narrow "1.36" to one patch.
    versions: { "*": (text) => text.trim().replace(/^v/i, "") },
    egress_cidrs: { "*": sourceRange },
    timeouts,
  },
  honest_hosted_control_plane: {
    version: kubernetesVersion,
    size: choice(["small", "medium", "large"]),
    move: choice(["joins", "leaves"]),
    pod_ipv4_cidr: trimmed,
    service_ipv4_cidr: trimmed,
    endpoint_addresses: { "*": trimmed },
    certificate_lifetime: duration,
    certificate_renew_before: duration,
    management: access,
    timeouts,
    api_server: { audit: { level: choice(auditLevels) }, encryption: rotation, service_account: rotation },
    restore: { sha256 },
    restore_source: { url: trimmed, not_after: utcTime },
    backup: { schedule: durationOrOff, drill_every: durationOrOff, target: { s3: { endpoint: baseUrl } } },
    audit_target: { s3: { endpoint: baseUrl } },
    window: { days: { "*": choice(days) }, timezone: timeZone },
  },
  honest_move: { version: kubernetesVersion, access, timeouts },
  honest_hosted_slot: { version: kubernetesVersion, size: choice(["small", "medium", "large"]), access, timeouts },
  honest_adoption: { version: kubernetesVersion, access, old_access: access, timeouts },
  honest_local_network: { cidr: trimmed, timeouts },
  honest_local_api: { published_address: trimmed, docker_socket: trimmed, timeouts },
  honest_local_disk: { timeouts },
  honest_local_machine: { instance_type: lowerCase, address: trimmed, timeouts },
  honest_local_balancer: { address: trimmed, published_address: trimmed, timeouts },
};

/** Makes a low-level resource accept the ordinary spellings. */
export const withSpellings = (resource: Resource): Resource => respelled(resource, { canonical: respelling(trees[resource.name] ?? {}) });
