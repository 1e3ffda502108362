// Offerings: the kinds of cluster that a project's tenants can choose, such as a dedicated or a hosted control plane.

import type { Json } from "../../base/json.js";
import { invalid } from "./errors.js";
import { objectAt, type Tags } from "./model.js";
import type { ProjectSettings } from "./project.js";

export const offeringTag = "honest-paas/offering";

/** The Terraform variable that holds a management cluster's handle. Only the runner's environment has its value. */
export const handleVariable = "hosted_shard";

export interface Offered {
  /** undefined: the project's own settings. */
  readonly name: string | undefined;
  /** Arguments of honest_cluster. */
  readonly cluster: Json;
}

export function chooseOffering({ cluster, offerings = {}, default_offering: usual }: ProjectSettings, tags: Tags): Offered {
  const name = tags[offeringTag] ?? usual;
  if (name === undefined) return { name, cluster };
  const offering = Object.hasOwn(offerings, name) ? offerings[name] : undefined;
  if (offering) return { name, cluster: { ...cluster, ...offering.cluster } };
  const allowed = Object.keys(offerings).join(", ") || "none in this project; remove the tag";
  throw invalid(`tags.${offeringTag}`, `got ${JSON.stringify(name.slice(0, 100))}. Allowed: ${allowed}.`);
}

/** A stored spec has a management cluster's name in place of its handle, so nothing that a tenant reads holds the access to it. */
export function managementClusterOf(spec: Json): string | undefined {
  const { shard } = objectAt(objectAt(spec, "control_plane"), "hosted");
  return typeof shard === "string" ? shard : undefined;
}

/** Puts `handle()` in the place of that name. A dedicated cluster's spec is returned as it is. */
export function withHandle(spec: Json, handle: () => unknown): Json {
  if (managementClusterOf(spec) === undefined) return spec;
  const plane = objectAt(spec, "control_plane");
  return { ...spec, control_plane: { ...plane, hosted: { ...objectAt(plane, "hosted"), shard: handle() } } };
}
