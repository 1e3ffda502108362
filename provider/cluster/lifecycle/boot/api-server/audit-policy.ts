// The preset audit policies. The first rule that matches a request sets its level.
import type { AuditLevel } from "../../../../../constructs/blueprint/api-server.js";

const writes = ["create", "update", "patch", "delete", "deletecollection"];
const components = ["system:kube-controller-manager", "system:kube-scheduler", "system:apiserver"];
const leases = [{ group: "coordination.k8s.io", resources: ["leases"] }];

/** Health checks, heartbeats and leader elections: several requests a second that change nothing of interest. */
const noise = [
  { level: "None", nonResourceURLs: ["/healthz*", "/livez*", "/readyz*", "/version"] },
  { level: "None", users: components, verbs: ["get", "update"], resources: leases },
  { level: "None", userGroups: ["system:nodes", "honest-paas:agents"], verbs: ["get", "update"], resources: leases },
];

/** Their bodies hold credentials. ConfigMaps should not, but often do. */
const confidential = [
  { group: "", resources: ["secrets", "configmaps", "serviceaccounts/token"] },
  { group: "authentication.k8s.io", resources: ["tokenreviews"] },
];

/** A body sent to a proxy subresource is the application's own, and a session is opened with GET or POST. */
const sessions = [
  { group: "", resources: ["pods/exec", "pods/attach", "pods/portforward", "pods/proxy", "services/proxy", "nodes/proxy"] },
];

/** Reads are never logged with bodies: one list can be larger than a log file. */
const bodies = (level: string) => [
  { level: "Metadata", resources: [...confidential, ...sessions] },
  { level, verbs: writes },
  { level: "Metadata" },
];

const rules: Readonly<Record<AuditLevel, readonly object[]>> = {
  minimal: [
    { level: "Metadata", resources: [{ group: "", resources: ["secrets"] }, ...sessions] },
    { level: "Metadata", verbs: writes },
  ],
  metadata: [{ level: "Metadata" }],
  request: bodies("Request"),
  request_response: bodies("RequestResponse"),
};

export const auditPolicy = (level: AuditLevel): object => ({
  apiVersion: "audit.k8s.io/v1",
  kind: "Policy",
  omitStages: ["RequestReceived"],
  omitManagedFields: true,
  rules: [...noise, ...rules[level]],
});
