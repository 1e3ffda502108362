// A mapping without a cloud: every block and honest_* resource becomes a null_resource with its arguments as triggers. The plan has the
// same dependencies as a real one and needs no account.

import type { Block } from "../blueprint/block.js";
import { computedJson, hasReference, isReference, piecesOf } from "../spec/reference.js";
import { follow } from "../spec/schema.js";
import type { Context, Mapping } from "./mapping.js";
import { type Arg, isRef, isText, ref, refsIn, type VendorResource } from "./resource.js";
import { partAttributeNames, partSecretNames } from "./system-parts.js";

/** Omitted from the preview plan. restore_source may be a signed URL. */
const secrets: readonly string[] = [
  "access_key_id",
  "secret_access_key",
  "session_token",
  "passphrase",
  "restore_source",
  "sensitive_values",
  "password",
  "management",
  ...partSecretNames,
];

/** Triggers must be strings. */
function trigger(value: Arg): Arg {
  if (isText(value))
    return value.parts.map((part) => (typeof part === "string" ? part : isRef(part) ? `ref:${part.resource}` : part.raw)).join("");
  if (isRef(value) || typeof value === "string") return isRef(value) ? ref(value.resource, "id") : value;
  const json = JSON.stringify(value, (key, item: Arg) =>
    secrets.includes(key) ? undefined : isRef(item) ? `\u0000${item.resource}` : isReference(item) ? computedJson(item) : item,
  ).replaceAll("\\u0000", "ref:");
  // A reference's JSON has its own quotes, if it is a string.
  const pieces = piecesOf(json);
  return pieces.map((piece, n) => piece.slice(hasReference(pieces[n - 1]) ? 1 : 0, hasReference(pieces[n + 1]) ? -1 : undefined)).join("");
}

/** Arguments that a real cloud updates in place. A null_resource cannot, so only the first plan shows them. */
const inPlace: Readonly<Record<string, readonly string[]>> = {
  addon: [...Object.keys(follow({ $ref: "#/$defs/addon" }).properties ?? {}), "kubernetes_version", "mirror", "access"],
  balancer: ["backends", "gateways"],
  disk: ["iops"],
  pki: ["endpoint", "leaf_lifetime", "ticket_minutes", "rotation", "encryption", "service_account_rotation", "issuer_url"],
  node: [
    "version",
    "boot_stage",
    "etcd_number",
    "address",
    "members",
    "labels",
    "taints",
    "token_seed",
    "access",
    "drain_timeout_sec",
    "min_ready",
    "gpu_resource",
  ],
  barrier: [
    "version",
    "uid",
    "pod_ipv4_cidr",
    "service_ipv4_cidr",
    "cni",
    "kube_router_version",
    "boot_stages",
    "endpoint_name",
    "endpoint_port",
    "members",
    "workers",
    "token_seed",
    "rotation",
    "restore_number",
    "access",
    "deletion_protection",
    "on_destroy_volumes",
    "certificate_lifetime",
    "certificate_renew_before",
    "backup",
    "self_heal",
    "admin_groups",
    "control_plane",
    "konnectivity_port",
    ...partAttributeNames,
  ],
};

/** For the other kinds, the arguments that are not updated in place. */
const onlyReplacedBy: Readonly<Record<string, readonly string[]>> = {
  boot: ["spec", "joins", "restore_source", "balancer_detection_seconds"],
  machine_pool: [],
  hosted_slot: [],
  hosted_control_plane: [],
  move: [],
};

const isInPlace = (kind: string, key: string): boolean =>
  key === "tags" || (inPlace[kind]?.includes(key) ?? onlyReplacedBy[kind]?.includes(key) === false);

/** Arguments that only feed a check of the real provider. As triggers they would replace a resource when the first group is added. */
const onlyChecked: readonly string[] = ["worker_zones"];

const isEmpty = (value: Arg): boolean => Array.isArray(value) && value.length === 0;

function nullResource(kind: string, { name, args, dependsOn, lifecycle }: Omit<VendorResource, "type">): VendorResource {
  const triggers = Object.entries(args).filter(
    ([key, value]) => value !== null && !isEmpty(value) && ![...secrets, ...onlyChecked].includes(key),
  );
  const ignored = triggers.flatMap(([key]) => (isInPlace(kind, key) ? `triggers["${key}"]` : []));
  return {
    type: "null_resource",
    name,
    args: { triggers: { kind, ...Object.fromEntries(triggers.map(([key, value]) => [key, trigger(value)])) } },
    // References inside a JSON string create no dependencies, so declare them.
    dependsOn: [...new Set([...(dependsOn ?? []), ...refsIn(args)])],
    lifecycle: { ...lifecycle, ignoreChanges: ignored },
  };
}

function fromBlock(
  block: Block,
  { blueprint: { tags } }: Context,
  dependsOn: readonly string[],
  extra: VendorResource["args"] = {},
): readonly VendorResource[] {
  const { kind, id, ...given } = block;
  // These two are expressed by the dependencies and the lifecycle instead.
  const { addressBlock: _, successorFirst, ...rest } = { addressBlock: null, successorFirst: false, ...given };
  const lifecycle = kind === "machine" ? { lifecycle: { createBeforeDestroy: successorFirst } } : {};
  return [
    nullResource(kind, {
      name: id,
      args: { ...(rest as unknown as VendorResource["args"]), ...extra, tags: Object.keys(tags).length ? tags : null },
      dependsOn,
      ...lifecycle,
    }),
  ];
}

/** The mapping for `iaas.preview`: plans a cluster with null resources, without a cloud account. */
export const preview: Mapping = {
  name: "preview",
  limits: {
    userDataBytes: 16_384,
    userDataEncoding: "gzip_base64",
    nameLength: 63,
    capacityTypes: ["ON_DEMAND", "SPOT"],
    rootDisk: true,
    diskTypes: true,
    diskIops: true,
    instanceTypes: 20,
    instanceType: null,
    subnets: "either",
    egress: ["none", "nat", "nat_per_zone", "public"],
    podTraffic: "routed",
    publicAddresses: "per_zone",
    hosted: { gatewayNeeds: [], sameNetwork: false, moves: true },
    tags: { key: /^.+$/, value: /^.*$/, allowed: "anything", most: 50 },
  },
  unsupported: {},
  provider: { type: "null", source: "hashicorp/null", version: "~> 3.2", args: () => ({}) },
  map: {
    network: (block, context) => fromBlock(block, context, []),
    subnet: (block, context) => fromBlock(block, context, [block.network]),
    firewall: (block, context) => fromBlock(block, context, [block.network]),
    address: (block, context) => fromBlock(block, context, [block.subnet]),
    disk: (block, context) => fromBlock(block, context, []),
    machine: (block, context) => {
      const { spec, release, id } = context.member(block.id);
      const before = [block.subnet, ...(block.addressBlock === null ? [] : [block.addressBlock]), ...block.disks, `${id}/boot`];
      return fromBlock(block, context, before, { ...spec.shape, release });
    },
    balancer: (block, context) => {
      const addresses = context.blocks("address").filter(({ owner }) => owner === block.id);
      const slots = (block.gateways ?? []).map(({ slot }) => slot);
      return fromBlock(block, context, [...block.places.map(({ subnet }) => subnet), ...addresses.map(({ id }) => id), ...slots]);
    },
  },
  integration: () => ({ settings: {} }),
  pool: () => ({ resources: [], settings: {}, credentials: {}, templates: {} }),
  machines: {},
  outputs: {
    machineId: (machine) => ref(machine, "id"),
    machineAddress: (machine) => ref(machine, "id"),
    diskDevice: (disk) => ref(disk, "id"),
    publicHost: ({ blocks }) => ref(blocks.find((block) => block.kind === "address" && block.side === "public")?.id ?? "", "id"),
  },
  standIn({ type, args, ...resource }) {
    // These have the management cluster's key. Any other access refers to honest_pki.
    const hidden = { honest_hosted_slot: { access: null }, honest_move: { from: null, to: null } }[type];
    const shown = { ...args, ...hidden };
    return nullResource(type.replace("honest_", ""), { ...resource, args: shown });
  },
};
