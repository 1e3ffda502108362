// honest_cluster: a whole cluster as one Terraform resource.

import { normalize } from "../../../constructs/spec/normalize.js";
import { clusterInputs } from "../../composite/attributes.js";
import { parseSpec, plainInputs, problemDiagnostics, riskWarnings } from "../../composite/input.js";
import { evaluatePhases } from "../../composite/move.js";
import { clusterType } from "../../composite/resource-types.js";
import { placeOf } from "../../composite/state/paths.js";
import { parseStoredSpec } from "../../composite/stored-spec.js";
import { namesOf } from "../../terraform/framework/decode.js";
import { defineResource } from "../../terraform/framework/define.js";
import type { Resource } from "../../terraform/framework/resource.js";
import { hasUnknown, isObject, known, unknown } from "../../terraform/framework/value.js";
import { appliedValues, clusterValues, gatewayOf } from "../composite/cluster-values.js";
import { clusterSeen } from "../composite/clusters-seen.js";
import { costOf } from "../composite/cost.js";
import { candidateOf, neighborProblems } from "../composite/neighbors.js";
import { managedResource } from "../composite/resource.js";
import type { VendorFactory } from "../composite/session.js";
import { inventoryOf } from "../composite/work.js";
import { type CaHolder, guardCas } from "../pki/replacement.js";
import { adoptionRefusal } from "./adopting.js";
import { isProtected, planCluster, protectedError, wasReady } from "./plan.js";
import type { Cluster } from "./schema.js";
import { clusterResourceSchema } from "./schema.js";

const unguarded = (vendorFactory: VendorFactory): Resource<Cluster> =>
  managedResource<Cluster>(
    {
      name: clusterType,
      schema: clusterResourceSchema,
      inputs: namesOf(clusterInputs),
      problems(config, context) {
        const input = plainInputs(clusterInputs, config);
        const { spec, problems = [] } = parseSpec(input);
        clusterSeen(context, spec ? input : null);
        return spec ? riskWarnings(spec) : problemDiagnostics(problems);
      },
      advice: (config, context) =>
        context.oncePerWalk ? neighborProblems(context, candidateOf(plainInputs(clusterInputs, config)), null) : [],
      unclear: (context) => clusterSeen(context, null),
      cost: (value) => costOf(plainInputs(clusterInputs, value), null),
      normalize: (value) => normalize(value),
      version: ({ version }) => version ?? unknown,
      plan: planCluster,
      evaluate(planned) {
        const input = plainInputs(clusterInputs, planned);
        const { spec, problems } = parseSpec(input);
        if (!spec) return problemDiagnostics(problems);
        const evaluated = evaluatePhases(spec);
        return {
          wanted: { ...evaluated, outside: () => undefined, known: true, key: spec.name },
          computed: (writer) => clusterValues(evaluated, input, appliedValues(writer)),
        };
      },
      key: ({ name }) => known(name) ?? "",
      owner: ({ name, iaas }) => ({ cluster: known(name) ?? "", iaas: isObject(iaas) ? iaas : {}, group: null }),
      spec: (state) => parseStoredSpec(plainInputs(clusterInputs, state)).spec ?? null,
      protection: (prior) => [...adoptionRefusal(prior), ...(isProtected(prior) ? [protectedError(prior)] : [])],
    },
    vendorFactory,
  );

const holderOf = (value: Cluster): CaHolder => ({
  cluster: known(value.name),
  place: isObject(value.iaas) && !hasUnknown(value.iaas) ? placeOf({ iaas: value.iaas }) : null,
  running: typeof value.inventory === "string" && wasReady(value),
});

/** A state from before the attribute gets it at its next refresh, so that the cluster can host a shard without a change of its own. */
const withGateway = (resource: Resource<Cluster>): Resource<Cluster> => ({
  ...resource,
  async read(request, context) {
    const response = await resource.read(request, context);
    const { state } = response;
    if (state === null || isObject(state.gateway) || typeof state.inventory !== "string") return response;
    const { spec } = parseStoredSpec(plainInputs(clusterInputs, state));
    const inventory = inventoryOf(state);
    const gateway = spec ? gatewayOf(spec, (name) => inventory[name]?.current?.attributes) : null;
    return { ...response, state: { ...state, gateway: hasUnknown(gateway) ? null : gateway } };
  },
});

export const honestCluster = (vendorFactory: VendorFactory): Resource =>
  defineResource({
    ...guardCas(withGateway(unguarded(vendorFactory)), { holderOf, namedByAddress: false }),
    schema: clusterResourceSchema,
  });
