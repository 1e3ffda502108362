// Checks of cloud_integration: its values, the workers that still have the old provider ID, and what turning it off would orphan.

import type { Access } from "../../clients/kube/access.js";
import { describeFailure, type Outcome, ok } from "../../clients/kube/outcome.js";
import { cloudNamed, integratedClouds } from "../../clouds/index.js";
import type { CloudIntegration } from "../../clouds/shared/integration.js";
import { describeVolume, listBalancers, listVolumes } from "../../cluster/components/cloud-objects.js";
import { readFacts } from "../../cluster/lifecycle/facts/read.js";
import type { Facts } from "../../cluster/lifecycle/rollout/facts.js";
import { oldProviderIdsText, withOldProviderId } from "../../cluster/lifecycle/rollout/provider-ids.js";
import { type Diagnostic, error, warning } from "../../terraform/framework/diagnostic.js";
import type { Context } from "../../terraform/framework/resource.js";
import { isObject, isUnknown, known } from "../../terraform/framework/value.js";
import { capital, invalidValue } from "../shared/messages.js";
import { clusterClient } from "../shared/session.js";
import type { WithIntegration } from "./integration.js";

/** Unknown values pass. */
export function integrationProblems({ cloud_integration }: WithIntegration): readonly Diagnostic[] {
  const given = known(cloud_integration);
  if (given === null) return [];
  const invalid = (field: string, problem: string): Diagnostic => invalidValue(["cloud_integration", field], problem);
  const { cloud } = given;
  if (typeof cloud === "string" && !integratedClouds.includes(cloud))
    return [invalid("cloud", `is ${JSON.stringify(cloud)}. Allowed: ${integratedClouds.join(", ")}`)];
  const needs = (field: "settings" | "credentials", key: string, from: string): readonly Diagnostic[] => {
    const map = given[field];
    const isGiven = isUnknown(map) || (isObject(map) && (map[key] ?? "") !== "");
    return isGiven ? [] : [invalid(field, `has no ${key}, which the local cloud needs. Set it to the ${from} of honest_local_api`)];
  };
  return cloud === "local" ? [...needs("settings", "api_url", "url"), ...needs("credentials", "token", "token")] : [];
}

export function oldProviderIdWarnings(cluster: string, cloud: string, nodes: Facts["nodes"]): readonly Diagnostic[] {
  const old = withOldProviderId(nodes);
  return old.length === 0
    ? []
    : [warning("old-provider-ids", `Workers of cluster ${cluster} have the old provider ID`, oldProviderIdsText(old, cloud))];
}

export interface IntegrationChange {
  readonly cluster: string;
  readonly access: Access;
  readonly before: CloudIntegration | null;
  readonly after: CloudIntegration | null;
}

const some = (names: readonly string[]): string =>
  names.length > 10 ? `${names.slice(0, 10).join(", ")} and ${names.length - 10} more` : names.join(", ");

/** Sentences about the objects whose controller the change removes. */
async function orphans({ access, before, after }: IntegrationChange, context: Context): Promise<Outcome<readonly string[]>> {
  const client = clusterClient(context, access);
  const call = { signal: context.signal };
  const balancers = before?.loadBalancers && !after?.loadBalancers ? await listBalancers(client, call) : ok([]);
  if (!balancers.ok) return balancers;
  const volumes = before?.volumes && !after?.volumes ? await listVolumes(client, call) : ok([]);
  if (!volumes.ok) return volumes;
  const services = balancers.value.filter(({ address }) => address !== null).map(({ service }) => service);
  const disks = volumes.value.filter(({ driver }) => driver === cloudNamed(before?.cloud ?? "").names?.driver).map(describeVolume);
  return ok([
    ...(services.length > 0 ? [`These Services have load balancers: ${some(services)}. Delete them or change their type first.`] : []),
    ...(disks.length > 0
      ? [
          `These volumes use the CSI driver: ${some(disks)}. Delete their claims first; to keep a disk, set its reclaim policy to Retain and delete its PersistentVolume too.`,
        ]
      : []),
  ]);
}

/** For a cluster that has been ready. While the integration is on, the refresh counts the old provider IDs. */
export async function integrationDiagnostics(change: IntegrationChange, context: Context): Promise<readonly Diagnostic[]> {
  const { cluster, access, before, after } = change;
  if (before === null) {
    const facts = after && (await readFacts(clusterClient(context, access), context.signal));
    return after && facts?.ok ? oldProviderIdWarnings(cluster, after.cloud, facts.value.nodes) : [];
  }
  const found = await orphans(change, context);
  if (found.ok && found.value.length === 0) return [];
  const detail = found.ok
    ? found.value.join(" ")
    : `${capital(describeFailure(found.failure))}, so it may still be in use. Plan again when it answers.`;
  return [
    error("cloud-integration-in-use", `Refusing to turn off the cloud integration of cluster ${cluster}`, `${detail} Nothing was changed.`),
  ];
}
