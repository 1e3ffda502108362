// The addons in status and doctor. They are read from the cluster, so one that no state holds is listed too.
import type { KubeClient } from "../../../clients/kube/client.js";
import type { State } from "../../../terraform/runner/state.js";
import { type AddonStatus, addonHealth, surveyAddons } from "../../addons/survey.js";
import { factsLimitMs } from "../../lifecycle/facts/read.js";
import type { Finding } from "../diagnosis/evidence.js";
import { table } from "../status/format.js";
import { problem } from "../status/problem.js";
import type { HealthFeature } from "./feature.js";

export interface AddonReport {
  readonly name: string;
  /** "MISSING": the state has the addon, and the cluster does not. */
  readonly status: AddonStatus | "MISSING";
  /** "catalogue", "chart" or "manifest"; null if the addon is missing. */
  readonly source: string | null;
  readonly version: string | null;
  readonly namespace: string | null;
  readonly health_issues: readonly string[];
  /** False for an addon of another configuration, or one that was removed while the API was unreachable. */
  readonly in_state: boolean;
}

function addonsIn({ resources }: State, cluster: string): readonly string[] {
  const instances = resources.filter(({ mode, type }) => mode === "managed" && type === "honest_addon").flatMap((one) => one.instances);
  return instances.flatMap(({ attributes }) => (attributes?.cluster_name === cluster ? [String(attributes.addon_name)] : []));
}

/** Empty if the API cannot be read, which the report says elsewhere. */
async function readAddonReports(client: KubeClient, state: State, cluster: string, signal: AbortSignal): Promise<readonly AddonReport[]> {
  const survey = await surveyAddons(client, { signal, timeoutMs: factsLimitMs });
  if (!survey.ok) return [];
  const { records, live } = survey.value;
  const wanted = addonsIn(state, cluster);
  const found = records.map((record): AddonReport => {
    const { name, source, version, namespace } = record;
    const { status, issues } = addonHealth(record, live);
    return { name, status, source, version, namespace, health_issues: issues, in_state: wanted.includes(name) };
  });
  const missing = wanted
    .filter((name) => !records.some((record) => record.name === name))
    .map(
      (name): AddonReport => ({ name, status: "MISSING", source: null, version: null, namespace: null, health_issues: [], in_state: true }),
    );
  return [...found, ...missing].sort((a, b) => (a.name < b.name ? -1 : 1));
}

const troubles: Readonly<Record<AddonReport["status"], string | null>> = {
  ACTIVE: null,
  DEGRADED: "is degraded",
  MISSING: "is in the state but not in the cluster",
  CREATING: "is being installed, or its installation was interrupted",
  UPDATING: "is being updated, or its update was interrupted",
  CREATE_FAILED: "failed to install",
  UPDATE_FAILED: "failed to update",
};

/** One sentence; null for a healthy addon. */
function addonTrouble({ name, status, health_issues: issues }: AddonReport): string | null {
  const trouble = troubles[status];
  return trouble && `Addon ${name} ${trouble}${issues.length > 0 ? `: ${issues.join("; ")}` : ""}.`;
}

const addonTable = (addons: readonly AddonReport[]): readonly string[] =>
  addons.length === 0
    ? []
    : table(
        ["ADDON", "STATUS", "SOURCE", "VERSION", "NAMESPACE"],
        addons.map((one) => [
          one.name,
          `${one.status}${one.in_state ? "" : ", not in this state"}`,
          one.source ?? "-",
          one.version ?? "-",
          one.namespace ?? "-",
        ]),
      );

const ofAddons = (addons: readonly AddonReport[]): readonly Finding[] =>
  addons.flatMap((addon) => {
    const text = addonTrouble({ ...addon, health_issues: [] });
    const pods = `Find the cause with: kubectl -n ${addon.namespace} get pods,events`;
    const apply = "Run terraform apply: it continues where the last one stopped, and shows the error if it fails again.";
    const fix = [...(addon.health_issues.length > 0 ? [pods] : []), ...(addon.status === "DEGRADED" ? [] : [apply])];
    return text === null ? [] : [{ cause: "addon", sureness: "certain", text, evidence: addon.health_issues, fix }];
  });

export const addons: HealthFeature<{ readonly addons: readonly AddonReport[] }> = {
  unread: { addons: [] },
  read: async ({ client, state, cluster, signal }) => ({ addons: await readAddonReports(client, state, cluster, signal) }),
  problems: (found) => found.addons.flatMap((addon) => addonTrouble(addon) ?? []).map(problem),
  tables: (found) => [addonTable(found.addons)],
  findings: (found) => ofAddons(found.addons),
};
