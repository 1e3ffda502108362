// Attributes of honest_move, and their decoding.
import { memberLetters, memberName } from "../../../constructs/spec/hosted-names.js";
import { type ControlPlanePlace, type Migration, migrationSteps } from "../../cluster/hosted/move/places.js";
import type { Context } from "../../terraform/framework/resource.js";
import type { Attribute, Schema } from "../../terraform/framework/schema.js";
import { isUnknown, type ObjectValue, unknown, type Value } from "../../terraform/framework/value.js";
import { accessAttribute, accessAttributes, accessFrom } from "../shared/access.js";
import { bootStageAttribute } from "../shared/boot-stages.js";
import { isObject, text, textMap, timeoutsAttribute } from "../shared/decode.js";
import { clusterClient } from "../shared/session.js";

export const moveTimeouts = { create: "60m", update: "60m", delete: "2m" } as const;

const place = (description: string, kinds: string): Attribute => ({
  required: true,
  description,
  nested: {
    mode: "single",
    attributes: {
      kind: { type: "string", required: true, description: `${kinds}.` },
      addresses: { type: { map: "string" }, optional: true, description: "For machines: their IP addresses, by node name." },
      shard: { type: "string", optional: true, description: 'For "hosted": the name of the shard.' },
      replicas: { type: "number", optional: true, description: 'For "hosted": the number of members.' },
      port_set: { type: "number", optional: true, description: 'For "hosted": the `port_set` attribute of `honest_hosted_slot`.' },
      access: {
        optional: true,
        sensitive: true,
        nested: { mode: "single", attributes: accessAttributes },
        description: 'For "hosted": how to reach the management cluster.',
      },
    },
  },
});

export const moveSchema: Schema = {
  version: 0,
  description:
    "Migrates a running control plane between machines and shards, within one etcd cluster and without downtime. The agents do the work and continue if Terraform stops. Exchange `from` and `to` to reverse it. Destroy is refused until it has finished.",
  attributes: {
    cluster: { type: "string", required: true, description: "Name of the cluster." },
    version: { type: "string", required: true, description: 'Kubernetes version of both places, such as "1.36.3".' },
    endpoint_name: { type: "string", required: true, description: "Host name under which every node reaches the API endpoint." },
    endpoint_address: { type: "string", required: true, description: "IPv4 address at which nodes reach the API endpoint." },
    endpoint_port: { type: "number", default: 6443, description: "Port of the API endpoint. Default: 6443." },
    access: accessAttribute,
    from: place("The place that the control plane leaves.", '"dedicated", "hosted" or "adopted"'),
    to: place("The place that it migrates to. A change starts another migration.", '"dedicated" or "hosted"'),
    boot_stages: bootStageAttribute({ list: "string" }, 'With `to.kind` "dedicated": the `boot_stage` of each machine\'s `honest_boot`'),
    hold: {
      type: "bool",
      default: false,
      description: "If true, the migration stops when all new members serve, and the old ones stay. Default: false. Updated in place.",
    },
    timeouts: timeoutsAttribute(moveTimeouts),
    id: { type: "string", computed: true, description: "The cluster's name." },
    steps: { type: { list: "string" }, computed: true, description: "The steps of the migration. Known at plan time." },
    state: { type: "string", computed: true, description: '"done"; "held" with `hold`; "moving" after an apply that did not see the end.' },
  },
};

export const sideOf = (value: ObjectValue, side: "from" | "to"): ObjectValue => (isObject(value[side]) ? value[side] : {});

function placeOf(side: ObjectValue, context: Context): ControlPlanePlace {
  if (side.kind !== "hosted") return { kind: side.kind === "adopted" ? "adopted" : "dedicated", addresses: textMap(side.addresses) };
  const management = clusterClient(context, accessFrom(side));
  return { kind: "hosted", shard: String(side.shard), replicas: Number(side.replicas), portSet: side.port_set === 1 ? 1 : 0, management };
}

export const migrationFrom = (value: ObjectValue, context: Context): Migration => ({
  cluster: String(value.cluster),
  version: String(value.version),
  endpoint: { name: String(value.endpoint_name), address: String(value.endpoint_address), port: Number(value.endpoint_port) },
  from: placeOf(sideOf(value, "from"), context),
  to: placeOf(sideOf(value, "to"), context),
  hold: value.hold === true,
  client: clusterClient(context, accessFrom(value)),
});

/** null while they are unknown. They need neither ports nor addresses, so a plan usually has them. */
function namesOf(cluster: string | null, { kind, addresses, shard, replicas }: ObjectValue): readonly string[] | null {
  if (kind === "adopted") return ["each adopted control plane node"];
  if (kind !== "hosted") return isObject(addresses) ? Object.keys(addresses).sort() : null;
  if (cluster === null || typeof shard !== "string" || typeof replicas !== "number") return null;
  return memberLetters.slice(0, replicas).map((letter) => memberName(cluster, shard, letter));
}

export function stepsIn(value: ObjectValue): Value {
  const [from, to] = (["from", "to"] as const).map((side) => namesOf(text(value.cluster), sideOf(value, side)));
  return from && to && !isUnknown(value.hold) ? migrationSteps(from, to, value.hold === true) : unknown;
}
