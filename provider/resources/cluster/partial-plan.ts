// Plan of honest_cluster while an input is known only after apply. It never replaces the cluster, and promises only what no value of
// that input could change.
import { canonicalJson } from "../../../constructs/blueprint/machine-spec.js";
import { certainProblems } from "../../../constructs/spec/deferred.js";
import type { ClusterSpec } from "../../../constructs/spec/gen/spec.js";
import type { Json } from "../../base/json.js";
import { clusterInputs } from "../../composite/attributes.js";
import { evaluateCluster } from "../../composite/evaluate.js";
import { plainInputs, problemDiagnostics, riskWarnings } from "../../composite/input.js";
import { parseStoredSpec } from "../../composite/stored-spec.js";
import {
  incompletePlanWarning,
  isInUnknownObject,
  mustBeKnown,
  type PartlyKnown,
  parsePartly,
  partlyKnown,
  refusedUnknowns,
} from "../../composite/unknown-inputs.js";
import type { Diagnostic } from "../../terraform/framework/diagnostic.js";
import type { PlanResponse } from "../../terraform/framework/resource.js";
import { known, type ObjectValue, unknown } from "../../terraform/framework/value.js";
import { clusterValues } from "../composite/cluster-values.js";
import { fixedChanges } from "../composite/immutable.js";
import { logPath } from "../composite/log-file.js";
import { inventoryOf } from "../composite/work.js";
import type { Cluster } from "./schema.js";

export function planPartlyKnownCluster(prior: Cluster | null, proposed: Cluster): PlanResponse<Cluster> {
  const refuse = (diagnostics: readonly Diagnostic[]): PlanResponse<Cluster> => ({ planned: prior ?? proposed, diagnostics });
  const partly = partlyKnown(plainInputs(clusterInputs, proposed));
  const refused = refusedUnknowns(partly);
  if (refused.length > 0) return refuse(refused);
  const { spec, problems = [] } = parsePartly(partly);
  if (problems.length > 0) return refuse(problemDiagnostics(problems));
  const name = known(proposed.name) ?? "";
  const risks = spec ? riskWarnings(spec) : [];
  if (prior === null) return { planned: { ...proposed, id: name, log: logPath(name) }, diagnostics: risks };

  const fields = partly.unknowns.map((path) => path.join("."));
  const priorInput = plainInputs(clusterInputs, prior);
  if (identityOf(priorInput) !== identityOf(partly.input))
    return refuse([mustBeKnown(`${fields[0]}`, "a new name or cloud replaces the cluster", `${partly.unknowns[0]?.[0]}`)]);
  const before = parseStoredSpec(priorInput).spec;
  const fixed = before && spec ? certainProblems(fixedChanges(before, spec), spec) : [];
  const certain = fixed.filter((problem) => !isInUnknownObject(problem, partly));
  if (certain.length > 0) return refuse(problemDiagnostics(certain));
  const planned: Cluster = {
    ...proposed,
    id: name,
    log: prior.log === logPath(name) ? prior.log : unknown,
    ...(before && spec && keepsAccess(before, spec, partly) ? accessOf(prior, before, priorInput) : {}),
  };
  return { planned, diagnostics: [...risks, incompletePlanWarning(`Cluster ${name}`, fields)] };
}

const identityOf = ({ name, iaas }: Json): string => JSON.stringify([name, Object.keys(iaas ?? {})]);

/** Whether the endpoint and the CAs stay. A reference never equals the value that was applied. */
function keepsAccess(before: ClusterSpec, now: ClusterSpec, { unknowns }: PartlyKnown): boolean {
  const deciding = ({ access, certificates, vpc_config: network }: ClusterSpec): string =>
    canonicalJson([
      [access.endpoint, access.server_name, certificates.rotation],
      [network.endpoint_public_access, network.endpoint_public_addresses, network.firewall],
      Object.entries(network.subnets).map(([zone, subnet]) => [zone, subnet.public_cidr === null]),
    ]);
  const hidden = unknowns.some((path) => /^(access|certificates|vpc_config\.public_access_cidrs)$/.test(path.join(".")));
  return !hidden && deciding(before) === deciding(now) && (now.certificates.rotation?.state ?? "retire") === "retire";
}

/** Providers that are configured with these attributes would otherwise lose the cluster for this plan. */
function accessOf(prior: Cluster, before: ClusterSpec, input: Json): Partial<Cluster> {
  const inventory = inventoryOf(prior);
  const kept = (name: string): ObjectValue | undefined => {
    const object = inventory[name]?.current;
    return object?.tainted ? undefined : object?.attributes;
  };
  const {
    endpoint = unknown,
    certificate_authority = unknown,
    admin_access = unknown,
  } = clusterValues(evaluateCluster(before), input, kept);
  return { endpoint, certificate_authority, admin_access };
}
