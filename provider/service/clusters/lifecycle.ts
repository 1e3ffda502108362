// The rules for clusters and node groups that hold in every API.

import { defaultVersion, latestOf, supportedVersions, upgradeProblem } from "../../../constructs/spec/version.js";
import { defaultEndpoint, recordedEndpoint, withEndpoint } from "../core/endpoint.js";
import { invalid, Refusal } from "../core/errors.js";
import { merged } from "../core/json.js";
import { isDetached } from "../core/maintenance.js";
import { type Config, currentConfig, type Resource, type Tags, type Update } from "../core/model.js";
import { chooseOffering } from "../core/offerings.js";
import { authorize } from "../core/permissions.js";
import { isLocal, type ProjectSettings } from "../core/project.js";
import { type Change, requireIdle } from "./change.js";
import { forgetCluster } from "./detached.js";
import type { Webhook } from "./service.js";
import { SpecProblems } from "./validate.js";

export const minorOf = (version: unknown): string => String(version).split(".").slice(0, 2).join(".");
export const versionOf = (resource: Resource): string => String(currentConfig(resource).spec.version);

/** "1.36" becomes the newest patch that this release knows. The cluster keeps that patch when the service is upgraded. */
export function resolveVersion(wanted: string = defaultVersion): string {
  const patch = supportedVersions.includes(wanted) ? wanted : latestOf(wanted);
  if (patch) return patch;
  throw invalid(
    "version",
    `got ${JSON.stringify(wanted.slice(0, 40))}. Allowed: ${[...new Set(supportedVersions.map(minorOf))].join(", ")}.`,
  );
}

/** A new cluster, before its request is applied. */
export function clusterDefaults(settings: ProjectSettings, version?: string): Config {
  const ranges = defaultEndpoint(settings);
  const spec = { version: resolveVersion(version) };
  return {
    spec: isLocal(settings.cluster) ? spec : withEndpoint(spec, ranges),
    recorded: {
      authenticationMode: "API",
      supportType: "STANDARD",
      deletionProtection: false,
      resourcesVpcConfig: { subnetIds: [], endpointPrivateAccess: ranges.length === 0, ...recordedEndpoint(ranges) },
    },
  };
}

/** `config.spec` holds only what the tenant chose; the offering and the project's settings supply the rest. */
export function createCluster(change: Change, webhook: Webhook, name: string, config: Config, tags: Tags): Promise<Resource> {
  const { cluster_issuers: issuers = [] } = change.project.settings;
  const { name: offering, cluster: base } = chooseOffering(change.project.settings, tags);
  return change.createCluster({ kind: "cluster", name, config, tags }, ({ clusterId, spec, gateway }) => {
    const origin = gateway === null ? webhook.url : `https://${gateway}:${webhook.localPort}`;
    if (origin === undefined)
      throw new Refusal(
        "invalid-request",
        "The service cannot create clusters in a cloud, because the operator has not set --authenticator-url.",
      );
    const access = { token_webhook: { url: `${origin}/authenticate/${clusterId}`, ca: webhook.ca } };
    // With an empty list, the first issuer needs no rolling update.
    const ready = issuers.length > 0 ? merged({ access_config: { oidc: [] } }, base) : base;
    return { recorded: { ...config.recorded, offering }, spec: [config.spec, spec, { access_config: access }].reduce(merged, ready) };
  });
}

export function upgradeCluster(change: Change, cluster: Resource, wanted: string): Promise<Update> {
  requireIdle(cluster);
  const version = resolveVersion(wanted);
  if (version === versionOf(cluster)) throw invalid("version", `the cluster already runs ${version}.`);
  const problem = upgradeProblem(versionOf(cluster), version) ?? upgradeProblem(String(cluster.config.spec.version), version);
  if (problem) throw new SpecProblems([problem]);
  const config = { ...cluster.config, spec: { ...cluster.config.spec, version } };
  return change.revise(cluster, config, { type: "VersionUpdate", params: [{ type: "Version", value: minorOf(version) }] });
}

/** `cascade`: its node groups go with it. */
export async function deleteCluster(change: Change, cluster: Resource, cascade = false): Promise<Resource> {
  if (isDetached(cluster)) {
    // The record holds the last copy of the state.
    authorize(change.principal, "export-clusters");
    await forgetCluster(change.transaction, cluster.id);
    return { ...cluster, status: "DELETING" };
  }
  if (cluster.config.recorded.deletionProtection === true)
    throw new Refusal("invalid-request", `Cluster ${cluster.name} has deletion protection. Turn it off first.`);
  const groups = await change.names(cluster, "node-group", { after: "", limit: 10 });
  if (groups.length > 0 && !cascade)
    throw new Refusal("conflict", `Cluster ${cluster.name} has node groups attached: ${groups.join(", ")}. Delete them first.`);
  return change.remove(cluster);
}

/** A node group's version: the control plane's by default, and its exact patch if the minor is the same. */
export function workerVersion(cluster: Resource, wanted: string | undefined): string {
  const control = versionOf(cluster);
  const version = wanted === undefined || wanted === minorOf(control) ? control : resolveVersion(wanted);
  if (upgradeProblem(control, version)?.code !== "version.downgrade" && version !== control)
    throw invalid("version", `${version} is newer than the control plane's ${control}. Upgrade the cluster first.`);
  return version;
}
