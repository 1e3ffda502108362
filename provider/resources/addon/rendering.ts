// Renders a honest_addon, and previews the result for the plan. Loaded only when an input has changed.

import { InvalidDocument } from "../../base/yaml/error.js";
import { mergeValues, parseValues, type Values } from "../../clients/helm/values.js";
import { placeObjects } from "../../clients/kube/discovery.js";
import { isBuiltInText } from "../../cluster/addons/catalogue/manifest.js";
import { describeChanges } from "../../cluster/addons/changes.js";
import type { Rendering } from "../../cluster/addons/install.js";
import { AddonFailed } from "../../cluster/addons/operation.js";
import { borrowedCrds, otherOwners } from "../../cluster/addons/owners.js";
import { withoutRepeats } from "../../cluster/addons/prepare.js";
import { type AddonRecord, nextRevision, readRendering } from "../../cluster/addons/record.js";
import { type RenderInput, renderAddon } from "../../cluster/addons/render.js";
import { type Diagnostic, warning } from "../../terraform/framework/diagnostic.js";
import { chartOf, type Desired } from "./desired.js";

function valuesIn(text: string, attribute: string, source: Desired["source"]): Values {
  try {
    return parseValues(text, source.kind === "built-in" ? isBuiltInText : undefined);
  } catch (cause) {
    throw cause instanceof InvalidDocument ? new AddonFailed("invalid", `In ${attribute}, ${cause.message}. Use YAML or JSON.`) : cause;
  }
}

export const valuesOf = ({ catalogue, source, values, sensitiveValues }: Desired): Values =>
  mergeValues(
    catalogue?.values ?? {},
    valuesIn(values, "configuration_values", source),
    valuesIn(sensitiveValues, "sensitive_values", source),
  );

/** @throws UserError */
export async function render(
  desired: Desired,
  digest: string | null,
  cluster: RenderInput["cluster"],
  revision: number,
): Promise<Rendering> {
  const { name, namespace, role, kubernetes, helm, skipCrds, source: given } = desired;
  const values = valuesOf(desired);
  const source = given.kind === "chart" ? ({ kind: "chart", chart: await chartOf(given.chart, digest, helm) } as const) : given;
  return renderAddon({ name, namespace, role, kubeVersion: kubernetes, source, values, cluster, revision, skipCrds }, helm);
}

const mostLines = 40;

/**
 * Renders the addon, so that the plan fails on a wrong chart or value, and lists the changes to an installed one.
 * @throws UserError
 */
export async function preview(
  desired: Desired,
  digest: string | null,
  cluster: RenderInput["cluster"],
  record: AddonRecord | undefined,
): Promise<readonly Diagnostic[]> {
  const call = { signal: desired.helm.signal };
  const upgrade = record?.installed ?? false;
  const rendered = await render(desired, digest, cluster, nextRevision(record));
  const owners = cluster && (await otherOwners(cluster.client, desired.name, call));
  const borrowed = owners?.ok ? borrowedCrds(rendered, owners.value) : [];
  const objects = rendered.objects.filter((object) => !borrowed.includes(object));
  const placed = cluster && (await placeObjects(cluster.client, objects, desired.namespace, call));
  const after = withoutRepeats(placed?.ok ? placed.value : objects);
  const before = cluster && record && placed?.ok ? await readRendering(cluster.client, record, call) : undefined;
  if (!before?.ok || !before.value) return [];
  const running = rendered.hooks.filter(({ events }) => events.some((event) => event.endsWith(upgrade ? "upgrade" : "install")));
  const lines = [
    ...describeChanges(before.value.objects, after),
    ...running.map(({ object }) => `run hook ${object.kind} ${object.metadata.name}`),
  ];
  const shown = [...lines.slice(0, mostLines), ...(lines.length > mostLines ? [`and ${lines.length - mostLines} more`] : [])];
  return lines.length === 0
    ? []
    : [warning("addon-changes", `Addon ${desired.name} will change`, shown.map((line) => `  ${line}`).join("\n"))];
}
