// Reads a cluster from a synthesized stack: the address and arguments of each blueprint resource, and the spec, which synth stores in a
// comment on the barrier.

import type { Json } from "../../base/json.js";
import { barrierType } from "../resource-types.js";
import { HandoverFailed } from "./problem.js";

export interface ResourceJson {
  readonly "//"?: {
    readonly metadata?: { readonly path?: string };
    readonly honest_paas?: { readonly spec?: Json };
  };
  readonly provider?: string;
  readonly [argument: string]: unknown;
}
type Named = Readonly<Record<string, Readonly<Record<string, ResourceJson>>>>;
export interface StackJson {
  readonly resource?: Named;
  readonly data?: Named;
  readonly output?: Readonly<Record<string, { readonly value: unknown; readonly sensitive?: boolean }>>;
  readonly provider?: Readonly<Record<string, unknown>>;
  readonly terraform?: { readonly required_providers?: Readonly<Record<string, { readonly source: string }>> };
}

export interface Placed {
  /** "honest_pki.demo_pki_1A2B3C4D" */
  readonly address: string;
  readonly json: ResourceJson;
}
export interface StackCluster {
  readonly name: string;
  /** The spec as written, without node groups. */
  readonly input: Json;
  readonly groups: Readonly<Record<string, Json>>;
  /** By blueprint name. */
  readonly resources: ReadonlyMap<string, Placed>;
}

export function parseStack(text: string, where: string): StackJson {
  const fix = "Pass the directory that cdktf synth wrote: cdktf.out/stacks/NAME.";
  try {
    const parsed: unknown = JSON.parse(text);
    if (typeof parsed === "object" && parsed !== null && !Array.isArray(parsed)) return parsed as StackJson;
  } catch {
    // Reported below.
  }
  throw new HandoverFailed({ where, what: "is not a synthesized stack", fix });
}

/** Returns the named cluster, or the only one if no name is given. @throws HandoverFailed */
export function clusterIn(stack: StackJson, wanted: string | undefined, where: string): StackCluster {
  const all = clustersIn(stack, where);
  const found = chosen(all, ({ name }) => name, wanted, where);
  if (![...found.resources.values()].some(({ address }) => address.startsWith("data.honest_spec."))) return found;
  throw new HandoverFailed({
    where: `${where}, cluster ${found.name}`,
    what: "has tokens in its spec, whose values the migration cannot compare with the state",
    fix: "Replace them with their values, which replaces no machine. After the migration you can use references again.",
  });
}

export function chosen<T>(all: readonly T[], nameOf: (one: T) => string, wanted: string | undefined, where: string): T {
  const names = all.map(nameOf);
  const found = wanted === undefined ? all : all.filter((one) => nameOf(one) === wanted);
  const [only] = found;
  if (only !== undefined && found.length === 1) return only;
  if (all.length === 0)
    throw new HandoverFailed({ where, what: "has no cluster", fix: "Pass the directory of a configuration that contains a cluster." });
  throw new HandoverFailed({
    where,
    what: wanted === undefined ? "has several clusters" : "has no cluster with that name",
    ...(wanted === undefined ? {} : { got: wanted }),
    allowed: names.join(", "),
    fix: `Select one, for example --cluster ${names[0] ?? "NAME"}.`,
  });
}

function clustersIn({ resource = {}, data = {} }: StackJson, where: string): readonly StackCluster[] {
  const all = [...placesOf(resource, ""), ...placesOf(data, "data.")];
  const barriers = all.filter(({ address }) => address.startsWith(`${barrierType}.`));
  return barriers.map(({ address, json }): StackCluster => {
    const path = json["//"]?.metadata?.path;
    const spec = json["//"]?.honest_paas?.spec;
    if (path === undefined || spec === undefined)
      throw new HandoverFailed({
        where: `${where}, ${address}`,
        what: "has no cluster spec, because an older version of honest-paas synthesized the stack",
        fix: "Run cdktf synth with this version, apply, then migrate the cluster.",
      });
    const prefix = path.slice(0, path.lastIndexOf("/") + 1);
    const resources = all.flatMap((one): readonly (readonly [string, Placed])[] => {
      const at = one.json["//"]?.metadata?.path;
      return at?.startsWith(prefix) ? [[at.slice(prefix.length), one]] : [];
    });
    const { node_groups = {}, ...input } = spec as Json & { readonly node_groups?: Readonly<Record<string, Json>> };
    return { name: String(spec.name), input, groups: node_groups, resources: new Map(resources) };
  });
}

const placesOf = (named: Named, before: string): readonly Placed[] =>
  Object.entries(named).flatMap(([type, of]) => Object.entries(of).map(([id, json]) => ({ address: `${before}${type}.${id}`, json })));

/** A resource's provider address in the state: `provider["registry.terraform.io/honest-paas/honest"].alias`. */
export function providerOf({ terraform }: StackJson, { address, json }: Placed, registry: string): string {
  const [type = ""] = address.split("_");
  const [local = type, alias] = (json.provider ?? type).split(".");
  const source = terraform?.required_providers?.[local]?.source ?? `hashicorp/${local}`;
  const whole = source.split("/").length < 3 ? `${registry}/${source}` : source;
  return `provider[${JSON.stringify(whole)}]${alias === undefined ? "" : `.${alias}`}`;
}
