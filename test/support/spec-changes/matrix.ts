// Compares the plan for a change of each spec field with the field's `x-change`.
import { expect } from "vitest";
import type { CloudName } from "../../../constructs/spec/defaults.js";
import type { ClusterSpec } from "../../../constructs/spec/gen/spec.js";
import { clusterSchema, follow, isMap, memberOf, type SchemaNode } from "../../../constructs/spec/schema.js";
import type { Json } from "../../../provider/base/json.js";
import type { Change } from "../../../provider/composite/change.js";
import { parseSpec } from "../../../provider/composite/input.js";
import type { Inventory } from "../../../provider/composite/instance.js";
import { fixedChanges, isOtherCluster } from "../../../provider/resources/composite/immutable.js";
import { clouds, inputOf } from "../fixtures/cloud-specs.js";
import { errorsIn, planChange, runningCluster } from "./planner.js";
import { common, type Patch, type Sample, samplesOn, valuesOf } from "./samples.js";

/** Every field that documents the effect of a change, and every value that should. */
function fieldsBelow(given: SchemaNode, path: readonly string[], marked: boolean): readonly (readonly [string, SchemaNode])[] {
  const node = follow(given);
  const own = node["x-change"] !== undefined || (node.type !== "object" && !marked);
  const members = isMap(node) ? { "*": memberOf(node, "") ?? {} } : (node.properties ?? {});
  const below = Object.entries(members).flatMap(([name, member]) => fieldsBelow(member, [...path, name], own && isMap(node)));
  return [...(own ? [[path.join("."), node] as const] : []), ...below];
}

export const fields: ReadonlyMap<string, SchemaNode> = new Map(fieldsBelow(clusterSchema, [], false));

function patched(input: Json, patch: Patch, cloud: CloudName): Json {
  const result = structuredClone(input) as Record<string, unknown>;
  const keys: Readonly<Record<string, string | undefined>> = { node_groups: "web", subnets: valuesOf(cloud).zones[0] };
  for (const [field, value] of Object.entries(patch)) {
    const path = field.split(".").map((part, n, all) => (part === "*" ? (keys[all[n - 1] ?? ""] ?? "one") : part));
    let at = result;
    for (const part of path.slice(0, -1)) {
      at[part] ??= {};
      at = at[part] as Record<string, unknown>;
    }
    at[path.at(-1) ?? ""] = structuredClone(value);
  }
  return JSON.parse(JSON.stringify(result)) as Json;
}

export interface Trial {
  readonly field: string;
  readonly sample: Sample;
  readonly inputs: { readonly before: Json; readonly after: Json };
  readonly before: ClusterSpec;
  readonly after: ClusterSpec;
}

const samples = new Map(clouds.map((cloud) => [cloud, samplesOn(cloud)]));
export const samplesOf = (field: string, cloud: CloudName): readonly Sample[] => [samples.get(cloud)?.[field] ?? []].flat();

/** The change on a cluster with two workers, or the reason why the cloud has no such change. */
export function trialOf(field: string, sample: Sample, cloud: CloudName, replicas: 1 | 3): Trial | string {
  const size = { "node_groups.batch": undefined, "node_groups.web.scaling_config.desired_size": 2 };
  const first = patched(inputOf(cloud, { replicas, public: cloud !== "local" }), { ...size, ...common, ...sample.given }, cloud);
  const inputs = { before: first, after: patched(first, { [field]: sample.to, ...sample.with }, cloud) };
  const after = parseSpec(inputs.after);
  if (!after.spec) return JSON.stringify(after.problems);
  const before = parseSpec(inputs.before);
  if (!before.spec) return JSON.stringify(before.problems);
  if (JSON.stringify(before.spec) === JSON.stringify(after.spec)) return "changes nothing";
  return { field, sample, inputs, before: before.spec, after: after.spec };
}

/** Objects that hold no data and no address that a client knows. Any other type counts as a loss. */
const disposable =
  /security_group|secgroup|hcloud_firewall|aws_iam_|aws_route|aws_nat_gateway|aws_internet_gateway|_router_|_placement_group$|aws_network_acl|target_group_attachment|lb_member|load_balancer_target/;
/** The addresses that a NAT gateway or a control plane node uses only for egress. */
const egressAddress = /^(network-nat.*-address|cp\/.\/address-public)$/;
const ofMachine = /^(cp\/.|group\/[^/]+\/[^/]+\/\d+)\/(node$|machine(?!-ipv4))/;

/** What a plan destroys: the resources of machines, and anything else that matters. */
export function lossesIn(changes: readonly Pick<Change, "name" | "type" | "action">[], { destroys }: Sample) {
  const lost = changes.filter(
    ({ name, type, action }) =>
      ["replace", "delete"].includes(action) && !disposable.test(type) && !egressAddress.test(name) && !destroys?.objects.test(name),
  );
  const isRolled = ({ name, action }: (typeof lost)[number]): boolean => action === "replace" && ofMachine.test(name);
  const named = (list: typeof lost): readonly string[] => list.map(({ action, name }) => `${action} ${name}`);
  return { machines: named(lost.filter(isRolled)), others: named(lost.filter((one) => !isRolled(one))) };
}

export const effectOf = ({ field, sample }: Trial): string | undefined => (sample.adds ? "in place" : fields.get(field)?.["x-change"]);

const clusters = new Map<string, Promise<Inventory>>();

/** "quick" makes one plan, and none where the documentation allows any loss. */
export async function expectDocumentedEffect(trial: Trial, depth: "quick" | "thorough"): Promise<void> {
  const { field, sample, before, after } = trial;
  const effect = effectOf(trial);
  expect(fields.get(field)?.description).toContain(sample.destroys?.documented ?? "");

  const refusedByManaged = isOtherCluster(before, after) || fixedChanges(before, after).length > 0;
  expect(refusedByManaged, "honest_cluster refuses it").toBe(effect === "replace" && !field.startsWith("node_groups."));
  // Another cloud has other types, which Terraform deletes without asking a provider to compare them.
  if (field === "iaas" || (depth === "quick" && effect === "replace")) return;

  const key = JSON.stringify(before);
  const running = clusters.get(key) ?? runningCluster(before);
  clusters.set(key, running);
  const { changes, diagnostics } = await planChange(await running, after);
  expect(changes.find(({ name }) => name === "pki")?.action, "the CAs").toMatch(/^(no-op|update)$/);
  if (effect === "replace") return;
  expect(errorsIn(diagnostics)).toEqual([]);
  const { machines, others } = lossesIn(changes, sample);
  expect(others).toEqual([]);
  if (effect === "in place") return expect(machines).toEqual([]);

  expect([effect, machines.length > 0]).toEqual(["roll", true]);
  // A restore replaces all control plane nodes at once, as its description says.
  if (depth === "quick" || field.startsWith("restore.")) return;
  const blocked = await planChange(await running, after, "blocked");
  expect(lossesIn(blocked.changes, sample), "outside a rolling update").toEqual({ machines: [], others: [] });
}
