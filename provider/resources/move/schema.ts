// Attributes of honest_move, and their decoding.
import { memberLetters, memberName } from "../../../constructs/spec/hosted-names.js";
import { kubernetesVersion } from "../../../constructs/spec/spellings.js";
import { type ControlPlanePlace, type Move, moveSteps } from "../../cluster/hosted/move/places.js";
import { decoder } from "../../terraform/framework/decode.js";
import type { Context } from "../../terraform/framework/resource.js";
import type { Attributes, Schema } from "../../terraform/framework/schema.js";
import type { Values } from "../../terraform/framework/typed.js";
import { isObject, isUnknown, known, unknown } from "../../terraform/framework/value.js";
import { accessAttribute, accessAttributes, accessFrom } from "../shared/access.js";
import { bootStageAttribute } from "../shared/boot-stages.js";
import { clusterClient } from "../shared/session.js";
import { timeoutsAttribute } from "../shared/timeouts.js";

const place = <const Kinds extends readonly string[]>(description: string, kinds: Kinds, described: string) =>
  ({
    required: true,
    description,
    nested: {
      mode: "single",
      attributes: {
        kind: { type: "string", required: true, choices: kinds, description: `${described}.` },
        addresses: { type: { map: "string" }, optional: true, description: "For machines: their IP addresses, by node name." },
        shard: { type: "string", optional: true, description: 'For "hosted": the name of the shard.' },
        replicas: { type: "number", optional: true, choices: [1, 3, 5], description: 'For "hosted": the number of members.' },
        port_set: { type: "number", optional: true, description: 'For "hosted": the `port_set` attribute of `honest_hosted_slot`.' },
        access: {
          optional: true,
          sensitive: true,
          nested: { mode: "single", attributes: accessAttributes },
          description: 'For "hosted": how to reach the management cluster.',
        },
      },
    },
  }) as const;

const attributes = {
  cluster: { type: "string", required: true, description: "Name of the cluster." },
  version: {
    type: "string",
    required: true,
    spelling: kubernetesVersion,
    description: 'Kubernetes version of both places, such as "1.36.3".',
  },
  endpoint_name: { type: "string", required: true, description: "Host name under which every node reaches the API endpoint." },
  endpoint_address: { type: "string", required: true, description: "IPv4 address at which nodes reach the API endpoint." },
  endpoint_port: { type: "number", default: 6443, description: "Port of the API endpoint. Default: 6443." },
  access: accessAttribute,
  from: place("The place that the control plane leaves.", ["dedicated", "hosted", "adopted"], '"dedicated", "hosted" or "adopted"'),
  to: place("The place that it migrates to. A change starts another migration.", ["dedicated", "hosted"], '"dedicated" or "hosted"'),
  boot_stages: bootStageAttribute({ list: "string" }, 'With `to.kind` "dedicated": the `boot_stage` of each machine\'s `honest_boot`'),
  hold: {
    type: "bool",
    default: false,
    description: "If true, the migration stops when all new members serve, and the old ones stay. Default: false. Updated in place.",
  },
  timeouts: timeoutsAttribute({ create: "60m", update: "60m", delete: "2m" }),
  id: { type: "string", computed: true, description: "The cluster's name." },
  steps: { type: { list: "string" }, computed: true, description: "The steps of the migration. Known at plan time." },
  state: { type: "string", computed: true, description: '"done"; "held" with `hold`; "moving" after an apply that did not see the end.' },
} as const satisfies Attributes;

export type MoveValues = Values<typeof attributes>;
export const decodeMove = decoder(attributes);

export const moveSchema: Schema<typeof attributes> = {
  version: 0,
  description:
    "Migrates a running control plane between machines and shards, within one etcd cluster and without downtime. The agents do the work and continue if Terraform stops. Exchange `from` and `to` to reverse it. Destroy is refused until it has finished.",
  attributes,
};

function placeOf(value: MoveValues, side: "from" | "to", context: Context): ControlPlanePlace {
  const { kind, addresses, shard, replicas, port_set, access } = decodeMove(value)[side];
  if (kind !== "hosted") return { kind, addresses };
  const management = clusterClient(context, accessFrom({ access }));
  return { kind, shard: shard ?? "", replicas: replicas ?? 0, portSet: port_set === 1 ? 1 : 0, management };
}

export function moveFrom(value: MoveValues, context: Context): Move {
  const { cluster, version, endpoint_name, endpoint_address, endpoint_port, hold } = decodeMove(value);
  return {
    cluster,
    version,
    endpoint: { name: endpoint_name, address: endpoint_address, port: endpoint_port },
    from: placeOf(value, "from", context),
    to: placeOf(value, "to", context),
    hold,
    client: clusterClient(context, accessFrom(value)),
  };
}

/** null while they are unknown. They need neither ports nor addresses, so a plan usually has them. */
function memberNames(cluster: string | null, side: MoveValues["from"]): readonly string[] | null {
  const { kind, addresses, shard, replicas } = known(side) ?? {};
  if (kind === "adopted") return ["each adopted control plane node"];
  if (kind !== "hosted") return isObject(addresses) ? Object.keys(addresses).sort() : null;
  if (cluster === null || typeof shard !== "string" || typeof replicas !== "number") return null;
  return memberLetters.slice(0, replicas).map((letter) => memberName(cluster, shard, letter));
}

export function stepsIn(value: MoveValues): MoveValues["steps"] {
  const [from, to] = [value.from, value.to].map((side) => memberNames(known(value.cluster), side));
  return from && to && !isUnknown(value.hold) ? moveSteps(from, to, value.hold === true) : unknown;
}
