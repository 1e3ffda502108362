// Lets a resource work with canonical spellings only, while Terraform keeps seeing the user's. Terraform accepts a planned value that
// equals either the configured or the prior one, so a change of spelling alone can plan nothing.
import { mapMembers } from "../../../constructs/spec/normalize.js";
import { equalValues } from "../../terraform/framework/equal.js";
import { proposePlan } from "../../terraform/framework/plan.js";
import type { ApplyRequest, Context, Resource, StateResponse } from "../../terraform/framework/resource.js";
import type { Attribute } from "../../terraform/framework/schema.js";
import type { ObjectValue, Value } from "../../terraform/framework/value.js";

/** Must return the very same object for every part that it does not change. */
export type Respelling = <V extends ObjectValue>(value: V) => V;

export interface Spellings<V = ObjectValue> {
  readonly canonical: (value: V) => V;
  /** Applied after `canonical`, only to compare: for spellings that mean the same but must reach the resource unchanged. */
  readonly comparable?: Respelling;
  /** The resource's validation accepts every spelling, and quotes the user's in its errors. */
  readonly validatesAsWritten?: boolean;
}

const member = (value: Value, key: string | number): Value =>
  typeof value === "object" && value !== null && Object.hasOwn(value, key) ? (Reflect.get(value, key) as Value) : null;

/** Puts the written spelling back wherever the resource returned the canonical one that it was given. */
export function asWritten(result: Value, canonical: Value, written: Value): Value {
  if (canonical === written) return result;
  if (result === canonical) return written;
  return mapMembers(result, (item, key) => asWritten(item as Value, member(canonical, key), member(written, key))) as Value;
}

/** One place in the configuration and in the prior state, each as written and in its comparable form. */
type Sides = readonly [config: Value, prior: Value, configMeans: Value, priorMeans: Value];
const below = ([a, b, c, d]: Sides, key: string | number): Sides => [member(a, key), member(b, key), member(c, key), member(d, key)];

/** The configuration, with the prior spelling of every attribute whose meaning has not changed. */
function withPriorSpellings(attributes: Readonly<Record<string, Attribute>>, sides: Sides): Value {
  return mapMembers(sides[0], (_, name) => {
    const here = below(sides, name);
    const [config, prior, configMeans, priorMeans] = here;
    if (config === null || prior === null || (config === configMeans && prior === priorMeans)) return config;
    const nested = attributes[name]?.nested;
    if (!nested) return equalValues(configMeans, priorMeans) ? prior : config;
    if (nested.mode === "single") return withPriorSpellings(nested.attributes, here);
    return mapMembers(config, (_, key) => withPriorSpellings(nested.attributes, below(here, key)));
  }) as Value;
}

export function respelled<V extends ObjectValue>(
  resource: Resource<V>,
  { canonical, comparable = (value) => value, validatesAsWritten }: Spellings<V>,
): Resource<V> {
  const { schema, validate, plan, update } = resource;
  const orNull = (value: V | null): V | null => value && canonical(value);

  /** Calls the resource with the canonical form of `written`, and returns its state in the spelling of `written`. */
  async function around(written: V, call: (given: V) => Promise<StateResponse<V>>): Promise<StateResponse<V>> {
    const given = canonical(written);
    const response = await call(given);
    return { ...response, state: asWritten(response.state, given, written) as V | null };
  }
  const applying = (apply: Resource<V>["create"]) => (request: ApplyRequest<V>, context: Context) =>
    around(request.planned, (planned) =>
      apply({ ...request, planned, prior: orNull(request.prior), config: canonical(request.config) }, context),
    );

  return {
    ...resource,
    ...(validate && !validatesAsWritten ? { validate: ({ config }, context) => validate({ config: canonical(config) }, context) } : {}),
    async plan(request, context) {
      const prior = orNull(request.prior);
      const config = orNull(request.config);
      const means = (value: V | null): Value => value && comparable(value);
      const kept = withPriorSpellings(schema.attributes, [request.config, request.prior, means(config), means(prior)]) as typeof config;
      const given = kept === request.config ? config : orNull(kept);
      const untouched = given === request.config && prior === request.prior;
      const proposed = untouched ? request.proposed : given && (proposePlan(schema, given, prior) as V);
      const response = plan ? await plan({ ...request, prior, config: given, proposed }, context) : { planned: proposed };
      return { ...response, planned: asWritten(response.planned, given, kept) as V | null };
    },
    create: applying(resource.create),
    ...(update ? { update: applying(update) } : {}),
    read: (request, context) => around(request.state, (state) => resource.read({ ...request, state }, context)),
    delete: (request, context) => around(request.prior, (prior) => resource.delete({ ...request, prior }, context)),
  };
}
