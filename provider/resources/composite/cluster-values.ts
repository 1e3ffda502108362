// Computes the attributes of honest_cluster from its objects.

import { build } from "../../../constructs/blueprint/build.js";
import { gatewayArgs } from "../../../constructs/iaas/gateway.js";
import { pkiName } from "../../../constructs/iaas/honest-resources.js";
import { clusterUrl } from "../../../constructs/iaas/map.js";
import { mappingOf } from "../../../constructs/iaas/registry.js";
import type { ClusterSpec } from "../../../constructs/spec/gen/spec.js";
import type { Json } from "../../base/json.js";
import type { Change } from "../../composite/change.js";
import { type Evaluated, forGroups, neededByGroups } from "../../composite/evaluate.js";
import type { InventoryWriter } from "../../composite/instance.js";
import type { Plan } from "../../composite/plan.js";
import { attributeAt, type LookUp, resolve } from "../../composite/resolve.js";
import { isUnknown, unknown } from "../../terraform/framework/value.js";
import { version } from "../../version.js";
import type { PkiValues } from "../pki/schema.js";
import type { ClusterOutputs } from "./cluster-outputs.js";
import { handleOf } from "./handle.js";
import { oidcIssuerOf } from "./oidc-issuer.js";
import type { WorkPlan } from "./work.js";

const changeOf = ({ changes }: Plan, name: string): Change | undefined => changes.find((change) => change.name === name && !change.deposed);

/** Values from the first round's plan. Values that a later round of the same apply may change are unknown. */
export const plannedValues =
  ({ now, last }: Pick<WorkPlan, "now" | "last">): LookUp =>
  (name) => {
    const planned = changeOf(now, name)?.planned ?? undefined;
    if (name !== pkiName || planned === undefined) return planned;
    const generationOf = (pki: Partial<PkiValues> | null | undefined) => pki?.generation ?? 0;
    const before = generationOf(changeOf(now, name)?.prior?.attributes);
    // During a CA rotation, boot documents switch to the new CAs once every node reports that it uses them.
    const follows = generationOf(changeOf(last, name)?.planned) !== before;
    return { ...planned, ...(follows ? { generation: unknown, bundle: unknown } : {}), born: planned.born === true || unknown };
  };

export const appliedValues =
  (writer: InventoryWriter): LookUp =>
  (name) =>
    writer.current(name)?.attributes;

/** A public address is unknown until the cloud assigns it. */
const endpointOf = ({ spec, blueprint }: Evaluated, lookUp: LookUp) =>
  resolve(clusterUrl(spec, blueprint, mappingOf(spec)), (name) => lookUp(name) ?? unknown) as ClusterOutputs["endpoint"];

export const gatewayOf = (spec: ClusterSpec, lookUp: LookUp, blueprint = build(spec)) =>
  resolve(gatewayArgs(spec, blueprint), (name) => lookUp(name) ?? unknown) as ClusterOutputs["gateway"];

export function clusterValues(evaluated: Evaluated, input: Json, lookUp: LookUp): ClusterOutputs {
  const { spec, blueprint } = evaluated;
  const endpoint = endpointOf(evaluated, lookUp);
  const pki = lookUp(pkiName) ?? unknown;
  const of = <Name extends keyof PkiValues>(attribute: Name) => attributeAt(pki, attribute) as PkiValues[Name];
  const bundle = of("ca_bundle");
  return {
    id: spec.name,
    endpoint,
    certificate_authority: { data: isUnknown(bundle) ? unknown : Buffer.from(bundle ?? "").toString("base64") },
    admin_access: {
      endpoint,
      ca_bundle: bundle,
      client_ca_cert: of("client_ca_cert"),
      client_ca_key: of("client_ca_key"),
      server_name: blueprint.endpoint.serverName,
    },
    gateway: gatewayOf(spec, lookUp, blueprint),
    oidc_issuer: oidcIssuerOf(spec, lookUp),
    platform_version: version,
    handle: handleOf(forGroups(input), neededByGroups(spec, input), lookUp),
  };
}
