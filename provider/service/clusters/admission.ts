// What every spec of a tenant passes before it is stored, whichever API it came from.

import type { Json } from "../../base/json.js";
import { mayRunCode } from "../core/access.js";
import { clusterProblems, groupProblems, type SpecChange } from "../core/bounds.js";
import { changesEndpoint, reachableByRunners } from "../core/endpoint.js";
import { Refusal } from "../core/errors.js";
import type { Kind, Tags } from "../core/model.js";
import { chooseOffering } from "../core/offerings.js";
import { principalArn } from "../core/permissions.js";
import type { ProjectSettings } from "../core/project.js";
import type { Caller } from "./scope.js";
import { SpecProblems } from "./validate.js";

/** What a new resource is compared with. */
export function operatorSpec(settings: ProjectSettings, kind: Kind, tags: Tags): Json {
  if (kind === "cluster") return chooseOffering(settings, tags).cluster;
  return kind === "node-group" ? (settings.node_group ?? {}) : {};
}

/** Returns the spec to store. */
export function admit(caller: Caller, kind: Kind, request: SpecChange): Json {
  const { before, after, isNew } = request;
  const { settings } = caller.project;
  if (kind === "addon" && (before.configuration_values || "") !== (after.configuration_values || "") && !mayRunCode(caller))
    throw new Refusal(
      "forbidden",
      `${principalArn(caller.principal)} may not change an addon's values, because they can run any image in the cluster. Ask an admin, or ask the operator to set trusted_developers.`,
    );
  const check = { cluster: clusterProblems, "node-group": groupProblems }[kind as string];
  const problems = check?.(settings, request) ?? [];
  if (problems.length > 0) throw new SpecProblems(problems);
  return kind === "cluster" && (isNew || changesEndpoint(before, after)) ? reachableByRunners(settings, after) : after;
}
