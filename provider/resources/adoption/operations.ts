// Create and delete of honest_adoption.

import { describeFailure, type Failure, ok } from "../../clients/kube/outcome.js";
import { done, poll } from "../../clients/kube/poll.js";
import { checkAdoption, mismatches } from "../../cluster/hosted/adoption/check.js";
import { type Finding, firstFew } from "../../cluster/hosted/adoption/findings.js";
import { adoptedLabel, adoptionObjects } from "../../cluster/hosted/adoption/objects.js";
import { prepareOldNodes, readStanding, removeAdoption, retireOldNodes } from "../../cluster/hosted/adoption/old-nodes.js";
import { etcdAddresses } from "../../cluster/hosted/adoption/survey.js";
import { agentSources } from "../../cluster/lifecycle/boot/gen/cloud-init-sources.js";
import { waitOptions } from "../../cluster/lifecycle/membership/operation.js";
import { pick } from "../../terraform/framework/decode.js";
import { error, warning } from "../../terraform/framework/diagnostic.js";
import type { Context, StateResponse } from "../../terraform/framework/resource.js";
import { accessFrom } from "../shared/access.js";
import { capital } from "../shared/messages.js";
import { clusterClient, clusterRunState, operationOptions } from "../shared/session.js";
import { timeoutMs } from "../shared/timeouts.js";
import type { Adoption } from "./schema.js";
import { decodeAdoption } from "./schema.js";

const clientOf = (value: Adoption, attribute: "access" | "old_access", context: Context) =>
  clusterClient(context, accessFrom({ access: value[attribute] }));
const optionsOf = (value: Adoption, verb: "create" | "delete", context: Context) =>
  operationOptions(context, timeoutMs(decodeAdoption(value), verb), { cluster: decodeAdoption(value).cluster });
const listed = (findings: readonly Finding[]): string => findings.map(({ message, fix }) => `- ${message} ${fix}`).join("\n");

export async function createAdoption(planned: Adoption, context: Context): Promise<StateResponse<Adoption>> {
  const given = decodeAdoption(planned);
  const client = clientOf(planned, "old_access", context);
  const refused = (code: string, detail: string) => ({
    state: null,
    diagnostics: [error(code, `Cannot adopt cluster ${given.cluster}`, detail)],
  });
  const checked = await checkAdoption(client, given.sa_pub, { signal: context.signal });
  if (!checked.ok)
    return refused(
      "adoption-unreachable",
      `${capital(describeFailure(checked.failure))}. Check control_plane.adopt.endpoint, which is ${client.endpoint}.`,
    );
  const { found, obstacles, warnings } = checked.value;
  const claimed = pick(given, ["version", "pod_ipv4_cidr", "service_ipv4_cidr", "cert_names"]);
  const against = [...obstacles, ...mismatches(found, claimed)];
  if (against.length > 0) return refused("adoption-refused", `The cluster was not changed.\n${listed(against)}`);

  const endpoint = { name: given.endpoint_name, address: given.endpoint_address, port: given.endpoint_port };
  const input = { uid: given.uid, endpoint, namespace: given.namespace, konnectivityPort: given.konnectivity_port };
  const nodes = await prepareOldNodes(client, adoptionObjects(input, agentSources), optionsOf(planned, "create", context));
  if (!nodes.ok)
    return refused(
      "adoption-failed",
      `${capital(describeFailure(nodes.failure))}. The control plane was not changed, and the next apply continues from here.`,
    );
  const diagnostics =
    warnings.length > 0 ? [warning("adoption-changes", `Adoption changes cluster ${given.cluster}`, listed(warnings))] : [];
  return { state: { ...planned, nodes: nodes.value, control_plane_addresses: etcdAddresses(found) }, diagnostics };
}

const reachMs = 60_000;
const byHand = `kubectl delete node -l ${adoptedLabel}`;

export async function deleteAdoption(prior: Adoption, context: Context): Promise<StateResponse<Adoption>> {
  // The control plane is gone by now.
  if (clusterRunState(context, accessFrom(prior)).isTornDown) return { state: null };
  const options = optionsOf(prior, "delete", context);
  const summary = `Cannot remove the old nodes of cluster ${prior.cluster}`;
  const kept = (code: string, detail: string): StateResponse<Adoption> => ({ state: prior, diagnostics: [error(code, summary, detail)] });
  const failed = (failure: Failure) => kept("adoption-failed", `${capital(describeFailure(failure))}. The next apply continues from here.`);
  // The old endpoint is the only one before the move, and ends with the DaemonSet after it.
  const reach = async (attribute: "access" | "old_access") => {
    const client = clientOf(prior, attribute, context);
    const standing = await readStanding(client, options.signal);
    return standing.ok ? ok(done({ client, ...standing.value })) : standing;
  };
  const look = () => reach("access").then((answer) => (answer.ok ? answer : reach("old_access")));
  const reached = await poll(look, waitOptions(options, "reading the cluster", reachMs));
  if (!reached.ok && reached.failure.kind === "timeout") {
    // A dead cluster must not block its own destroy.
    const detail = `${capital(describeFailure(reached.failure))}. If the cluster still exists, drain those nodes and run: ${byHand}`;
    return { state: null, diagnostics: [warning("adoption-left", summary, detail)] };
  }
  if (!reached.ok) return failed(reached.failure);

  const { client, old, adopted, hasRoom } = reached.value;
  if (adopted && old.length > 0) {
    if (!hasRoom)
      return kept(
        "adoption-no-workers",
        `No node of a node group is Ready, so their pods would have nowhere to run. Put control_plane.move back and add a node group first. To give the pods up, run: ${byHand}`,
      );
    const left = await retireOldNodes(client, old, options);
    if (!left.ok) return failed(left.failure);
    if (left.value.length > 0)
      return kept(
        "adoption-drain-blocked",
        `These pods remain: ${firstFew(left.value)}. The nodes stay cordoned. Make room or delete the pods, then apply again.`,
      );
  }
  const removed = await removeAdoption(client, adopted ? [] : old, options);
  return removed.ok ? { state: null } : failed(removed.failure);
}
