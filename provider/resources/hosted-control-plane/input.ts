// Decodes honest_hosted_control_plane. Only `placementOf` accepts unknown values.
import type { ApiServerSpec } from "../../../constructs/blueprint/api-server.js";
import { type MemberLetter, memberLetters } from "../../../constructs/spec/hosted-names.js";
import type { Issuer } from "../../../constructs/spec/rules/oidc.js";
import type { KubeObject } from "../../clients/kube/object.js";
import { backupSecret } from "../../cluster/components/backup.js";
import { oidcObjects } from "../../cluster/components/oidc.js";
import { policyObject } from "../../cluster/components/policy.js";
import type { ControlPlaneInput, Placement, PodInput } from "../../cluster/hosted/members/input.js";
import { type Revision, revisionOf } from "../../cluster/hosted/members/objects.js";
import { parsePki, shutdownDelaySeconds } from "../../cluster/lifecycle/boot/document.js";
import { record } from "../../cluster/lifecycle/facts/node-status.js";
import { isObject } from "../../terraform/framework/value.js";
import { backupKeys, backupPolicy } from "../barrier/backup.js";
import { certificatePolicy } from "../barrier/certificates.js";
import { itemsOf } from "../barrier/parts/access.js";
import { bucketOf } from "../barrier/parts/audit.js";
import type { Hosted } from "./schema.js";
import { decodeHosted } from "./schema.js";

export function placementOf(value: Hosted): Placement {
  const { cluster, shard, namespace, port_set: portSet } = decodeHosted(value);
  return { cluster, shard, namespace, portSet };
}

export const lettersOf = (value: Hosted): readonly MemberLetter[] => memberLetters.slice(0, decodeHosted(value).replicas);
export const restoreNumberOf = (value: Hosted | null): number => (value && decodeHosted(value).restore)?.number ?? 0;

function podInput(value: Hosted): PodInput {
  const given = decodeHosted(value);
  const pki = parsePki(given.pki);
  if (!pki) throw new Error("pki is not a bundle of honest_pki");
  return {
    ...placementOf(value),
    pki,
    keyring: given.keyring,
    rotation: given.rotation || null,
    version: given.version,
    size: given.size,
    nodeSelector: given.node_selector,
    priorityClass: given.priority_class,
    endpointName: given.endpoint_name,
    endpointAddresses: [...new Set(given.endpoint_addresses)],
    certNames: given.cert_names.toSorted(),
    podCidr: given.pod_ipv4_cidr,
    serviceCidr: given.service_ipv4_cidr,
    componentFlags: given.component_flags,
    // Not decoded: it is part of the revision, in which an unset map differs from an empty one.
    apiServer: value.api_server as ApiServerSpec | null,
    shutdownDelaySeconds: shutdownDelaySeconds(given.balancer_detection_seconds),
    lifetimeSeconds: certificatePolicy(value).lifetimeSeconds,
    restore: given.restore,
  };
}

/** The digest stays that of the issuers as the barrier has them, because the barrier waits for it in the members' reports. */
function throughKonnectivity({ data }: KubeObject): Readonly<Record<string, string>> {
  const { issuers, digest } = record(data);
  const routed = Object.entries(record(JSON.parse(String(issuers)))).map(([name, one]) => [
    name,
    { ...record(one), issuer: { ...record(record(one).issuer), egressSelectorType: "controlplane" } },
  ]);
  return { digest: String(digest), issuers: JSON.stringify(Object.fromEntries(routed)) };
}

function agentObjects(value: Hosted): ControlPlaneInput["agentObjects"] {
  const policy = policyObject(certificatePolicy(value), decodeHosted(value).self_heal, backupPolicy(value));
  const issuers = oidcObjects(itemsOf<Issuer>(value.oidc)).filter(({ kind }) => kind === "ConfigMap");
  const keys = backupKeys(value);
  return {
    [policy.metadata.name]: policy.data as Readonly<Record<string, string>>,
    ...(value.oidc ? Object.fromEntries(issuers.map((one) => [one.metadata.name, throughKonnectivity(one)])) : {}),
    ...(keys ? { [backupSecret]: { ...keys } } : {}),
    ...(isObject(value.audit_target) ? { "honest-paas-audit": { target: JSON.stringify(bucketOf(value)) } } : {}),
  };
}

/** `prior`: null in a create. */
export function controlPlaneInput(value: Hosted, prior: Hosted | null): ControlPlaneInput {
  const { move, zones, storage_class, volume_gib, endpoint_port, restore_source } = decodeHosted(value);
  const isRestoring = move === null && restoreNumberOf(value) > restoreNumberOf(prior);
  return {
    ...podInput(value),
    letters: lettersOf(value),
    zones,
    move,
    storageClass: storage_class,
    volumeGib: volume_gib,
    endpointPort: endpoint_port,
    mayBootstrap: prior === null && move === null && value.born !== true && restoreNumberOf(value) === 0,
    restoreSource: isRestoring ? restore_source : null,
    agentObjects: agentObjects(value),
  };
}

export async function desiredRevision(value: Hosted): Promise<Revision> {
  const { agentSources, memberSources } = await import("../../cluster/lifecycle/boot/gen/cloud-init-sources.js");
  return revisionOf(podInput(value), { ...agentSources, ...memberSources });
}
