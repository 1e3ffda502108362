// Which members the Service behind the cluster's load balancer sends API requests to.
import { hostedLabels, type MemberLetter, slotServices } from "../../../../constructs/spec/hosted-names.js";
import type { Outcome } from "../../../clients/kube/outcome.js";
import { type Operation, retrying } from "./operation.js";

/**
 * Of several `candidates`, the Ready ones. A pod becomes Ready seconds after its API server, and is unready while any container restarts,
 * as a controller manager does after it has lost its lease. An only candidate has none to stand in for it, so it stays in the Service and
 * the load balancer's health check alone decides.
 */
export function routeApi(operation: Operation, candidates: readonly MemberLetter[]): Promise<Outcome<unknown>> {
  const { client, signal, input } = operation;
  const service = { apiVersion: "v1", kind: "Service", namespace: input.namespace, name: slotServices.api };
  const only = candidates.length === 1 ? candidates[0] : null;
  const spec = { publishNotReadyAddresses: only !== null, selector: { [hostedLabels.member]: only } };
  return retrying(operation, "updating the API's Service", () => client.patch(service, { spec }, { signal }));
}
