// Imports managed resources from a handover bundle: `terraform import honest_cluster.prod bundle:prod.bundle`. For a node group, the ID
// is `bundle:prod.bundle#workers`.
import { randomUUID } from "node:crypto";
import { poolName } from "../../../constructs/spec/original-name.js";
import { conformToSchema } from "../../composite/conform.js";
import type { Evaluated } from "../../composite/evaluate.js";
import { type Bundle, type Parts, partsOf } from "../../composite/handover/bundle.js";
import { readBundle } from "../../composite/handover/file.js";
import { inventoryFor } from "../../composite/handover/managed-inventory.js";
import { passphraseFrom } from "../../composite/handover/passphrase.js";
import { HandoverFailed, wordProblem } from "../../composite/handover/problem.js";
import { nodeGroupType } from "../../composite/resource-types.js";
import { inventoryText } from "../../composite/state/checkpoint.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import { fillDefaults } from "../../terraform/framework/plan.js";
import type { Context, StateResponse } from "../../terraform/framework/resource.js";
import type { Schema } from "../../terraform/framework/schema.js";
import { hasUnknown, type ObjectValue, type Value } from "../../terraform/framework/value.js";
import { clusterValues } from "./cluster-values.js";
import { logPath } from "./log-file.js";

interface Named {
  readonly path: string;
  readonly group: string | null;
}

const example = (type: string): string => `bundle:prod.bundle${type === nodeGroupType ? "#workers" : ""}`;

function parseId(type: string, id: string): Named | Diagnostic {
  const [, path, group = null] = /^bundle:([^#]+)(?:#(.*))?$/s.exec(id) ?? [];
  if (path !== undefined && (group !== null) === (type === nodeGroupType) && group !== "") return { path, group };
  return error(
    "invalid-import-id",
    `Invalid import ID for ${type}`,
    `Got ${JSON.stringify(id)}. The ID must be the path of a bundle${type === nodeGroupType ? " and the name of a node group in it" : ""}, such as ${JSON.stringify(example(type))}. A name is not enough, because the import needs the cluster's keys and boot data. To create a bundle, run \`honest-paas handover\` on the state that contains the cluster.`,
  );
}

/** Decrypts a bundle once per process, because key derivation is deliberately slow. */
const opened = (path: string, context: Context, env: NodeJS.ProcessEnv = process.env): Promise<Bundle> =>
  context.once(`bundle/${path}`, () => readBundle(path, passphraseFrom(env)));

export async function importManaged(type: string, schema: Schema, id: string, context: Context): Promise<StateResponse> {
  const named = parseId(type, id);
  if ("severity" in named) return { state: null, diagnostics: [named] };
  try {
    const bundle = await opened(named.path, context);
    const parts = partsOf(bundle);
    const state = named.group === null ? clusterState(bundle, parts) : groupState(bundle, parts, named.group, named.path);
    const whole = conformToSchema(schema.attributes, fillDefaults(schema.attributes, state));
    if (hasUnknown(whole))
      throw new HandoverFailed({
        where: named.path,
        what: "lacks values that the cluster's attributes need",
        fix: "Create the bundle again with honest-paas handover.",
      });
    return { state: whole };
  } catch (cause) {
    if (!(cause instanceof HandoverFailed)) throw cause;
    return {
      state: null,
      diagnostics: cause.problems.map((problem) => error("bundle-import-failed", "Cannot import the bundle", wordProblem(problem))),
    };
  }
}

function clusterState(bundle: Bundle, { cluster }: Parts): ObjectValue {
  return {
    ...(bundle.input as ObjectValue),
    ...clusterValues(cluster, bundle.input, (name) => bundle.objects[name]?.current?.attributes),
    ...outcome(bundle, cluster, bundle.cluster),
  };
}

function groupState(bundle: Bundle, parts: Parts, group: string, path: string): ObjectValue {
  const evaluated = parts.groups[group];
  const input = bundle.groups[group];
  if (evaluated === undefined || input === undefined)
    throw new HandoverFailed({
      where: path,
      what: "has no node group with that name",
      got: group,
      allowed: Object.keys(bundle.groups).join(", ") || "none (the cluster has no node groups)",
      fix: `Use bundle:${path}#NAME with one of these names.`,
    });
  const pool = poolName(group, evaluated.spec.node_groups[group]);
  return {
    ...(input as ObjectValue),
    name: group,
    id: `${bundle.cluster}:${pool}`,
    cluster_name: bundle.cluster,
    cluster: clusterState(bundle, parts).handle as Value,
    ...outcome(bundle, evaluated, `${bundle.cluster}-${pool}`),
  };
}

/** The computed attributes that an apply without changes would have produced. */
function outcome(bundle: Bundle, { resources }: Evaluated, key: string): ObjectValue {
  const objects = inventoryFor(resources, bundle.objects);
  const blocks = Object.entries(objects).map(([name, { current }]) => ({ name, type: current?.type ?? null, action: "no-op" }));
  return {
    blocks: blocks.sort((a, b) => (a.name < b.name ? -1 : 1)),
    steps: [],
    pending: [],
    status: "IMPORTED",
    versions: {},
    log: logPath(key),
    timeouts: null,
    // A new lineage, so that older checkpoints of this cluster in the directory do not match.
    inventory: inventoryText({ serial: 1, lineage: randomUUID(), account: null, objects }),
  };
}

/** Right after an import, a different name is a mistake, not a request to replace the resource. */
export const importedOther = (prior: ObjectValue, what: string, got: string): readonly Diagnostic[] =>
  prior.status !== "IMPORTED"
    ? []
    : [
        error(
          "import-mismatch",
          `Imported ${what} does not match the configuration`,
          `The bundle contained ${JSON.stringify(String(prior.id))}, but the configuration specifies ${JSON.stringify(got)}. Applying would destroy the imported ${what} and create a new one. Use the configuration that came with the bundle, or run terraform state rm and import the correct bundle.`,
          ["name"],
        ),
      ];
