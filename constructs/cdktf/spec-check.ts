// Adds the honest_spec data sources, which validate what synth could not: the values of references.
import { type Args, present, type VendorResource } from "../iaas/resource.js";
import { withoutShards } from "../spec/hosted.js";
import type { Json } from "../spec/json.js";
import { poolName } from "../spec/original-name.js";
import { computed, holdsReference, isReference } from "../spec/reference.js";
import { withheldFields } from "../spec/secrets.js";

const pointerOf = (path: readonly (string | number)[]): string =>
  path.map((part) => `/${String(part).replaceAll("~", "~0").replaceAll("/", "~1")}`).join("");

/** honest_barrier and honest_boot validate these. */
const withheld: ReadonlySet<string> = new Set(withheldFields.map(pointerOf));

/** null if there is nothing to validate. Each value is an argument of its own, so that one unknown value does not hide the others. */
function argsOf(input: Json): Args | null {
  const values: Record<string, string> = {};
  const secrets: string[] = [];
  const withHoles = (value: unknown, path: readonly string[]): unknown => {
    const pointer = pointerOf(path);
    if (value === undefined || value === null) return undefined;
    if (withheld.has(pointer)) secrets.push(pointer);
    else if (isReference(value)) values[pointer] = computed`jsonencode(${value})`;
    else if (Array.isArray(value)) return value.map((item, n) => withHoles(item, [...path, String(n)]));
    else if (typeof value !== "object") return value;
    else return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, withHoles(item, [...path, key])]));
    return null;
  };
  const spec = JSON.stringify(withHoles(input, []));
  return Object.keys(values).length === 0 ? null : present({ spec, values, secrets: secrets.length > 0 ? secrets : null });
}

/**
 * The resources with one check for the cluster and one for each node group, where they have references. A machine waits for its check.
 * A group's check leaves out what workers do not depend on, because Terraform would pass their create_before_destroy on to its source.
 */
export function withSpecChecks(resources: readonly VendorResource[], input: Json): readonly VendorResource[] {
  if (!holdsReference(input)) return resources;
  // honest_addon validates its own arguments, which may depend on the cluster.
  const { addons: _addons, node_groups: groups = {}, ...cluster } = input;
  const { backup: _, restore: __, access_config: ___, ...rest } = cluster;
  const shared = withoutShards(rest);
  const parts: readonly (readonly [pool: string, name: string, input: Json])[] = [
    ["cp", "spec/cluster", cluster],
    ...Object.entries(groups ?? {}).map(
      ([name, group]) => [`group/${poolName(name, group)}`, `spec/group/${name}`, { ...shared, node_groups: { [name]: group } }] as const,
    ),
  ];
  const checks = new Map(
    parts.flatMap(([pool, name, part]) => {
      const args = argsOf(part);
      return args === null ? [] : [[pool, { type: "honest_spec", name, data: true, args }] as const];
    }),
  );
  const waiting = resources.map((resource) => {
    if (resource.type === "honest_hosted_slot" && checks.has("cp")) return { ...resource, dependsOn: ["spec/cluster"] };
    const check = ["honest_boot", "honest_machine_pool"].includes(resource.type)
      ? checks.get(/^(cp|group\/[^/]+)\//.exec(resource.name)?.[1] ?? "")
      : undefined;
    return check ? { ...resource, dependsOn: [...(resource.dependsOn ?? []), check.name] } : resource;
  });
  return [...checks.values(), ...waiting];
}
