// Who reaches a cluster's API endpoint from the internet. Here an endpoint is its list of ranges, and an empty list is a private one.
import type { Json } from "../../base/json.js";
import { merged } from "./json.js";
import { objectAt } from "./model.js";
import { isLocal, type ProjectSettings } from "./project.js";

export const everywhere = "0.0.0.0/0";

/** A spec that says nothing has a public endpoint, as in EKS. */
export function endpointOf(spec: Json): readonly string[] {
  const { endpoint_public_access: open, public_access_cidrs: cidrs = [everywhere] } = objectAt(spec, "vpc_config");
  // The operator's file may have a boolean in quotes.
  return String(open) === "false" ? [] : [cidrs].flat().map(String);
}

export const changesEndpoint = (before: Json, after: Json): boolean => String(endpointOf(before)) !== String(endpointOf(after));

export const withEndpoint = (spec: Json, ranges: readonly string[]): Json =>
  merged(spec, { vpc_config: { endpoint_public_access: ranges.length > 0, public_access_cidrs: ranges } });

/** As the EKS API describes it. */
export const recordedEndpoint = (ranges: readonly string[]): Json => ({
  endpointPublicAccess: ranges.length > 0,
  publicAccessCidrs: ranges.length > 0 ? ranges : [everywhere],
});

/** The endpoint of a cluster whose request names none. */
export const defaultEndpoint = ({ cluster }: ProjectSettings): readonly string[] => (isLocal(cluster) ? [everywhere] : endpointOf(cluster));

/** An operator's own allow-list must include the runners, or none of the project's clusters could be created. */
export const runnerRanges = (settings: ProjectSettings): readonly string[] =>
  settings.runners?.cidrs ?? defaultEndpoint(settings).filter((range) => range !== everywhere);

export const reachesPrivately = (settings: ProjectSettings): boolean =>
  settings.runners?.private_access ?? defaultEndpoint(settings).length === 0;

/** Terraform and the health checks use the same endpoint as the tenant. */
export const withRunners = (settings: ProjectSettings, ranges: readonly string[]): readonly string[] =>
  ranges.length === 0 || ranges.includes(everywhere)
    ? ranges
    : [...ranges, ...runnerRanges(settings).filter((one) => !ranges.includes(one))];

export function reachableByRunners(settings: ProjectSettings, spec: Json): Json {
  const ranges = withRunners(settings, endpointOf(spec));
  return isLocal(spec) || ranges.length === endpointOf(spec).length ? spec : withEndpoint(spec, ranges);
}
