// Plan of honest_addon.
import type { AddonRecord } from "../../cluster/addons/record.js";
import { namesOf, pick } from "../../terraform/framework/decode.js";
import { type Diagnostic, error, warning } from "../../terraform/framework/diagnostic.js";
import type { Context, PlanRequest, PlanResponse } from "../../terraform/framework/resource.js";
import { hasUnknown, unknown } from "../../terraform/framework/value.js";
import { clusterClient } from "../shared/session.js";
import { catalogueVersion, chartDigest, desiredOf, inputDigest, renderInputs } from "./desired.js";
import { failureOf } from "./failure.js";
import { clusterAddons } from "./observe.js";
import type { Addon } from "./schema.js";
import { decodeAddon } from "./schema.js";
import { type Target, targetOf } from "./target.js";
import { notAHandle } from "./validate.js";

const afterApply = { objects: unknown, images: unknown, status: unknown, health_issues: unknown, drifted: [] } satisfies Partial<Addon>;

/** The last apply was complete, and nothing has drifted since. */
export const isSettled = (state: Addon): boolean =>
  (state.status === "ACTIVE" || state.status === "DEGRADED") && decodeAddon(state).drifted.length === 0;

export async function planAddon(
  { prior, config, proposed, private: held }: PlanRequest<Addon>,
  context: Context,
): Promise<PlanResponse<Addon>> {
  // Only a real destroy is planned like this, not the replacement of an addon whose creation failed.
  if (proposed === null || config === null) return { planned: null, private: { ...held, how: "leave" } };
  const refuse = (diagnostic: Diagnostic): PlanResponse<Addon> => ({ planned: prior ?? proposed, diagnostics: [diagnostic] });
  const target = targetOf(config, context);
  if (!target) return refuse(notAHandle);
  const cluster = target.name ?? config.cluster_name ?? prior?.cluster_name ?? unknown;
  const id = hasUnknown([cluster, config.addon_name]) ? unknown : `${cluster}:${config.addon_name}`;
  if (prior?.status === "IMPORTED" && id !== prior.id) return refuse(otherImported(prior));
  const named: Addon = { ...proposed, id, cluster_name: cluster, kubernetes_version: target.version ?? unknown };
  const replace = prior !== null && cluster !== prior.cluster_name ? ["cluster_name"] : [];
  if (target.version === null || renderInputs.some((name) => hasUnknown(config[name]))) {
    const later: Partial<Addon> = { addon_version: config.addon_version ?? unknown, chart_digest: unknown, input_digest: unknown };
    return { planned: { ...named, ...later, ...afterApply }, replace };
  }
  try {
    return { ...(await planKnown({ config, named, prior: id === prior?.id ? prior : null, target }, context)), replace };
  } catch (cause) {
    return refuse(await failureOf(cause, config, context));
  }
}

interface Known {
  readonly config: Addon;
  /** The proposed value, with the cluster's name and version. */
  readonly named: Addon;
  /** null if there is none, or it is another addon. */
  readonly prior: Addon | null;
  readonly target: Target;
}

async function planKnown({ config, named, prior, target }: Known, context: Context): Promise<PlanResponse<Addon>> {
  const { access } = target;
  const look = async (): Promise<{ readonly reachable: boolean; readonly record?: AddonRecord | undefined }> => {
    const survey = access && (await clusterAddons(context, access));
    return survey?.ok
      ? { reachable: true, record: survey.value.records.find(({ name }) => name === config.addon_name) }
      : { reachable: false };
  };
  const imported = prior?.status === "IMPORTED" ? await look() : undefined;
  if (prior && imported?.reachable && !imported.record) return { planned: prior, diagnostics: [nothingToImport(prior)] };
  const earlier = imported?.record?.source === "catalogue" ? { ...named, addon_version: imported.record.version } : prior;
  const value: Addon = { ...named, addon_version: catalogueVersion(config, earlier, target.version ?? "") };
  const desired = desiredOf(value, target, context);
  const chart = await chartDigest(desired, value, prior);
  const digest = inputDigest(desired, chart);
  const planned: Addon = { ...value, chart_digest: chart, input_digest: digest };
  if (prior?.input_digest === digest) {
    // With other CAs it may be a new cluster of the same name.
    const same = access !== null && access.client_ca_cert === targetOf(prior, context)?.access?.client_ca_cert;
    const kept = pick(prior, namesOf(afterApply));
    return { planned: { ...planned, ...(same && isSettled(prior) ? kept : afterApply) }, diagnostics: driftWarnings(prior) };
  }
  // A managed cluster plans each of its objects several times.
  const diagnostics = await context.once(`addon/preview/${named.id}/${digest}/${access !== null}`, async () => {
    const { reachable, record } = await look();
    if (record?.digest === digest) return [];
    const cluster = access && reachable ? { access, client: clusterClient(context, access) } : null;
    return (await import("./rendering.js")).preview(desired, chart, cluster, record);
  });
  return { planned: { ...planned, ...afterApply }, diagnostics: [...diagnostics, ...(prior ? driftWarnings(prior) : [])] };
}

function driftWarnings(prior: Addon): readonly Diagnostic[] {
  const lines = decodeAddon(prior).drifted.map((line) => `  ${line}`);
  const detail = `These objects were changed outside Terraform, and the apply restores them:\n${lines.join("\n")}`;
  return lines.length === 0 ? [] : [warning("addon-drifted", `Addon ${prior.addon_name} has drifted`, detail)];
}

const otherImported = (prior: Addon): Diagnostic =>
  error(
    "import-mismatch",
    "Imported addon does not match the configuration",
    `The import ID was ${JSON.stringify(prior.id)}, but the configuration has another cluster or addon_name. Run terraform state rm if the addon is in the state, and import it as CLUSTER:NAME.`,
  );

const nothingToImport = (prior: Addon): Diagnostic =>
  error(
    "addon-not-found",
    "Addon to import does not exist",
    `Cluster ${prior.cluster_name} has no addon ${prior.addon_name}; honest-paas status lists its addons. To adopt objects that Helm or kubectl created, do not import them: set resolve_conflicts_on_create = "OVERWRITE".`,
  );
