// The attributes that both managed resources share.
import type { Attribute, Attributes } from "../../terraform/framework/schema.js";
import type { ValueOf, Values } from "../../terraform/framework/typed.js";
import type { Unknown } from "../../terraform/framework/value.js";
import { timeoutsAttribute } from "../shared/timeouts.js";
import type { Cost } from "./cost.js";

const blocksAttribute = {
  computed: true,
  description:
    "Every object with its planned action, or after an apply the action taken. A plan without changes leaves the list unchanged.",
  nested: {
    mode: "list",
    attributes: {
      name: { type: "string", computed: true, description: 'Name within the cluster, such as "cp/a/machine".' },
      type: { type: "string", computed: true, description: 'Terraform resource type, such as "honest_local_machine".' },
      action: { type: "string", computed: true, description: "create, update, replace, delete or no-op." },
    },
  },
} as const satisfies Attribute;

export const outcomeAttributes = {
  blocks: blocksAttribute,
  steps: {
    type: { list: "string" },
    computed: true,
    description: 'A description of the change to each machine, such as "prod-cp-a: replaced, etcd disk kept".',
  },
  pending: {
    type: { list: "string" },
    computed: true,
    description:
      "Machines whose rolling update is blocked, for example by preflight checks. The next apply continues it. Empty when all machines are up to date.",
  },
  status: {
    type: "string",
    computed: true,
    description:
      '"ACTIVE"; "PENDING" while a rolling update is blocked; "FAILED" after a failed apply; "IMPORTED" between an import and the first apply.',
  },
  resolved_version: {
    type: "string",
    computed: true,
    description: 'The desired Kubernetes version with its patch, such as "1.36.3" for version = "1.36". Known at plan time.',
  },
  versions: { type: { map: "string" }, computed: true, description: "Kubernetes version of each node, by node name." },
  log: {
    type: "string",
    computed: true,
    description:
      "Path of the apply's progress log, relative to the working directory. It has one line per step and is known at plan time, so you can follow it with tail -F.",
  },
  inventory: {
    type: "string",
    computed: true,
    sensitive: true,
    description: "The state of every object, as returned by its provider, in JSON. Contains private keys.",
  },
} as const satisfies Attributes;

export type Outcomes = Values<typeof outcomeAttributes>;

export const managedTimeouts = timeoutsAttribute({ create: "60m", update: "360m", delete: "60m" });

/** What the lifecycle needs of either resource. */
export type Managed = Outcomes & {
  readonly name: string | null | Unknown;
  readonly estimated_monthly_cost: Cost;
  readonly timeouts: ValueOf<typeof managedTimeouts>;
};
