// The objects of a hosted control plane in its namespace. Pure.

import { createHash } from "node:crypto";
import { canonicalJson } from "../../../../constructs/blueprint/machine-spec.js";
import { zoneOf } from "../../../../constructs/blueprint/spread.js";
import {
  hostedLabels,
  type MemberLetter,
  memberHost,
  memberLetters,
  memberName,
  memberObject,
  memberSelector,
  peerPort,
} from "../../../../constructs/spec/hosted-names.js";
import type { ClaimTemplate, Manifest, PolicyRule } from "../../../clients/kube/manifest-types.js";
import type { KubeObject } from "../../../clients/kube/object.js";
import { rbac, rbacGroup } from "../../components/parts.js";
import { memberDocument } from "./document.js";
import type { ControlPlaneInput, Placement, PodInput } from "./input.js";
import { memberObjects, memberPorts, podName, revisionLabel } from "./layout.js";
import { podTemplate, type Sources } from "./pod.js";

/** The agent's Python files by name. */
export type Code = Readonly<Record<string, string>>;

/** What all members of one revision share. */
export interface Revision extends Sources {
  /** The Secret and the ConfigMap that `Sources` names. */
  readonly objects: readonly KubeObject[];
}

const digest = (value: unknown): string => createHash("sha256").update(canonicalJson(value)).digest("hex").slice(0, 12);
const meta = ({ namespace }: Placement, name: string, labels = {}) => ({ name, namespace, labels: { ...memberSelector, ...labels } });
const secretOf = (metadata: KubeObject["metadata"], key: string, content: object): Manifest => ({
  apiVersion: "v1",
  kind: "Secret",
  metadata,
  type: "Opaque",
  data: { [key]: Buffer.from(JSON.stringify(content)).toString("base64") },
});

/** Immutable and named by their content, so a member that restarts before its turn in an update starts as it was. */
export function revisionOf(input: PodInput, code: Code): Revision {
  const agent = digest(code);
  const document = memberDocument(input, agent);
  const revision = `r${digest([document, podTemplate(input, "a", { revision: "", document: "", code: "" })])}`;
  const sources = { revision, document: `member-${revision}`, code: `agent-${agent}` };
  const versioned = (name: string) => meta(input, name, { [revisionLabel]: "source" });
  return {
    ...sources,
    objects: [
      { ...secretOf(versioned(sources.document), "member.json", document), immutable: true },
      { apiVersion: "v1", kind: "ConfigMap", metadata: versioned(sources.code), immutable: true, data: code },
    ],
  };
}

/** `letters`: the members that are wanted in etcd at this step. */
export const settingsObject = (input: ControlPlaneInput, letters: readonly MemberLetter[]): Manifest =>
  secretOf(meta(input, memberObjects.settings), "settings.json", {
    members: Object.fromEntries(
      letters.map((letter) => [memberName(input.cluster, input.shard, letter), memberHost(input.namespace, letter)]),
    ),
    endpoint: { addresses: input.endpointAddresses, port: input.endpointPort },
    may_bootstrap: input.mayBootstrap,
    restore: input.restoreSource,
    move: input.move,
    objects: input.agentObjects,
  });

/** The agent can change neither its code nor its settings, and nothing outside its namespace. */
function roleRules(): readonly PolicyRule[] {
  const { settings, requests, reports, bootstrap } = memberObjects;
  const named = (resource: string, resourceNames: readonly string[], verbs: readonly string[]) => ({
    apiGroups: [""],
    resources: [resource],
    resourceNames,
    verbs,
  });
  return [
    named("secrets", [settings], ["get"]),
    named("configmaps", [requests], ["get"]),
    named("configmaps", [reports, bootstrap, "move"], ["get", "patch", "update"]),
    named("pods", memberLetters.map(podName), ["delete"]),
    named("pods/eviction", memberLetters.map(podName), ["create"]),
    { apiGroups: ["coordination.k8s.io"], resources: ["leases"], verbs: ["get", "create", "update"] },
  ];
}

/** The ConfigMaps are applied without data, so that an apply keeps what the agents wrote. */
export function commonObjects(place: Placement): readonly Manifest[] {
  const { common: name, requests, reports, bootstrap } = memberObjects;
  const metadata = meta(place, name);
  const component = (one: string) => meta(place, one, { "app.kubernetes.io/component": one, [hostedLabels.shard]: place.shard });
  return [
    { apiVersion: "v1", kind: "ServiceAccount", metadata, automountServiceAccountToken: false },
    { apiVersion: rbac, kind: "Role", metadata, rules: roleRules() },
    {
      apiVersion: rbac,
      kind: "RoleBinding",
      metadata,
      roleRef: { apiGroup: rbacGroup, kind: "Role", name },
      subjects: [{ kind: "ServiceAccount", name, namespace: place.namespace }],
    },
    {
      apiVersion: "policy/v1",
      kind: "PodDisruptionBudget",
      metadata,
      // A cluster's admin can make its members unready, and must not be able to block the drain of a management node that way.
      spec: { maxUnavailable: 1, selector: { matchLabels: memberSelector }, unhealthyPodEvictionPolicy: "AlwaysAllow" },
    },
    ...[requests, reports, bootstrap].map((one): Manifest => ({ apiVersion: "v1", kind: "ConfigMap", metadata: component(one) })),
  ];
}

const selectorOf = (letter: MemberLetter) => ({ ...memberSelector, [hostedLabels.member]: letter });

/** With a cluster IP, its name resolves before the pod exists, and its address outlives the pod and an outage of the management API. */
export const serviceObject = (place: Placement, letter: MemberLetter): Manifest => ({
  apiVersion: "v1",
  kind: "Service",
  metadata: meta(place, memberObject(letter)),
  spec: {
    selector: selectorOf(letter),
    // A learner needs its peers before it is Ready.
    publishNotReadyAddresses: true,
    ports: [
      { name: "etcd-peer", port: peerPort(place.portSet, letter), targetPort: memberPorts.etcdPeer },
      { name: "etcd-client", port: memberPorts.etcdClient },
      { name: "agent", port: memberPorts.agent },
    ],
  },
});

/** `claimTemplates`: those of the existing StatefulSet, in which they cannot be changed. */
export function statefulSetObject(
  input: ControlPlaneInput,
  letter: MemberLetter,
  sources: Sources,
  claimTemplates?: readonly ClaimTemplate[],
): Manifest {
  const claim: ClaimTemplate = {
    metadata: { name: "etcd" },
    spec: {
      accessModes: ["ReadWriteOnce"],
      resources: { requests: { storage: `${input.volumeGib}Gi` } },
      ...(input.storageClass === null ? {} : { storageClassName: input.storageClass }),
    },
  };
  const zone = input.zones.length > 0 ? zoneOf(input.zones, memberLetters.indexOf(letter)) : undefined;
  return {
    apiVersion: "apps/v1",
    kind: "StatefulSet",
    metadata: meta(input, memberObject(letter), selectorOf(letter)),
    spec: {
      replicas: 1,
      selector: { matchLabels: selectorOf(letter) },
      revisionHistoryLimit: 1,
      // The controller would restart a member whatever the state of the others.
      updateStrategy: { type: "OnDelete" },
      template: podTemplate(input, letter, sources, zone),
      volumeClaimTemplates: claimTemplates ?? [claim],
    },
  };
}
