// Decodes honest_hosted_control_plane. Only `placementOf` accepts unknown values.
import type { ApiServerSpec } from "../../../constructs/blueprint/api-server.js";
import { type HostedSize, type MemberLetter, memberLetters } from "../../../constructs/spec/hosted-names.js";
import type { Issuer } from "../../../constructs/spec/rules/oidc.js";
import type { KubeObject } from "../../clients/kube/object.js";
import { backupSecret } from "../../cluster/components/backup.js";
import { oidcObjects } from "../../cluster/components/oidc.js";
import { policyObject } from "../../cluster/components/policy.js";
import type { ControlPlaneInput, Placement, PodInput } from "../../cluster/hosted/members/input.js";
import { type Revision, revisionOf } from "../../cluster/hosted/members/objects.js";
import { parsePki, type RestoreSource, shutdownDelaySeconds } from "../../cluster/lifecycle/boot/document.js";
import { record } from "../../cluster/lifecycle/facts/node-status.js";
import type { ObjectValue } from "../../terraform/framework/value.js";
import { backupKeys, backupPolicy } from "../barrier/backup.js";
import { certificatePolicy } from "../barrier/certificates.js";
import { bucketOf } from "../barrier/parts/audit.js";
import { isObject, text, textMap, texts } from "../shared/decode.js";

export const placementOf = (value: ObjectValue): Placement => ({
  cluster: String(value.cluster),
  shard: String(value.shard),
  namespace: String(value.namespace),
  portSet: value.port_set === 1 ? 1 : 0,
});

export const lettersOf = (value: ObjectValue): readonly MemberLetter[] => memberLetters.slice(0, Number(value.replicas));
export const restoreNumberOf = (value: ObjectValue | null): number => (isObject(value?.restore) ? Number(value.restore.number) : 0);

function podInput(value: ObjectValue): PodInput {
  const pki = parsePki(String(value.pki));
  if (!pki) throw new Error("pki is not a bundle of honest_pki");
  return {
    ...placementOf(value),
    pki,
    keyring: text(value.keyring),
    rotation: text(value.rotation) || null,
    version: String(value.version),
    size: value.size as HostedSize,
    nodeSelector: textMap(value.node_selector),
    priorityClass: text(value.priority_class),
    endpointName: String(value.endpoint_name),
    endpointAddresses: [...new Set(texts(value.endpoint_addresses))],
    certNames: [...texts(value.cert_names)].sort(),
    podCidr: String(value.pod_ipv4_cidr),
    serviceCidr: String(value.service_ipv4_cidr),
    componentFlags: textMap(value.component_flags),
    apiServer: (value.api_server ?? null) as ApiServerSpec | null,
    shutdownDelaySeconds: shutdownDelaySeconds(Number(value.balancer_detection_seconds ?? 0)),
    lifetimeSeconds: certificatePolicy(value).lifetimeSeconds,
    restore: isObject(value.restore) ? { number: restoreNumberOf(value), sha256: String(value.restore.sha256) } : null,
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

function agentObjects(value: ObjectValue): ControlPlaneInput["agentObjects"] {
  const policy = policyObject(certificatePolicy(value), value.self_heal !== false, backupPolicy(value));
  const issuers = oidcObjects((value.oidc ?? []) as unknown as readonly Issuer[]).filter(({ kind }) => kind === "ConfigMap");
  const keys = backupKeys(value);
  return {
    [policy.metadata.name]: policy.data as Readonly<Record<string, string>>,
    ...(value.oidc ? Object.fromEntries(issuers.map((one) => [one.metadata.name, throughKonnectivity(one)])) : {}),
    ...(keys ? { [backupSecret]: { ...keys } } : {}),
    ...(isObject(value.audit_target) ? { "honest-paas-audit": { target: JSON.stringify(bucketOf(value)) } } : {}),
  };
}

/** `prior`: null in a create. */
export function controlPlaneInput(value: ObjectValue, prior: ObjectValue | null): ControlPlaneInput {
  const move = value.move === "joins" || value.move === "leaves" ? value.move : null;
  const isRestoring = move === null && restoreNumberOf(value) > restoreNumberOf(prior) && isObject(value.restore_source);
  return {
    ...podInput(value),
    letters: lettersOf(value),
    zones: texts(value.zones),
    move,
    storageClass: text(value.storage_class),
    volumeGib: Number(value.volume_gib),
    endpointPort: Number(value.endpoint_port),
    mayBootstrap: prior === null && move === null && value.born !== true && restoreNumberOf(value) === 0,
    restoreSource: isRestoring ? (value.restore_source as unknown as RestoreSource) : null,
    agentObjects: agentObjects(value),
  };
}

export async function desiredRevision(value: ObjectValue): Promise<Revision> {
  const { agentSources, memberSources } = await import("../../cluster/lifecycle/boot/gen/cloud-init-sources.js");
  return revisionOf(podInput(value), { ...agentSources, ...memberSources });
}
