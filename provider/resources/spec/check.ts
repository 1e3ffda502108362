// Validates a spec whose references have been resolved, wholly or in part. Pure.

import { betterKnown, unhonoured } from "../../../constructs/iaas/capabilities.js";
import { mappingOf } from "../../../constructs/iaas/registry.js";
import { valueAt } from "../../../constructs/spec/deferred.js";
import { normalize } from "../../../constructs/spec/normalize.js";
import { parse } from "../../../constructs/spec/parse.js";
import { isChartCni } from "../../../constructs/spec/pod-networks.js";
import type { Problem } from "../../../constructs/spec/problem.js";
import { pathOf } from "../../../constructs/spec/schema-problem.js";
import { markAt } from "../../composite/unknown-inputs.js";

type Path = Problem["path"];

export interface ResolvedSpec {
  /** The spec, with null for each reference and secret. */
  readonly template: unknown;
  /** By JSON pointer; undefined while a value is unknown. */
  readonly values: ReadonlyMap<string, unknown>;
  readonly secrets: readonly string[];
}

export interface Findings {
  readonly errors: readonly Problem[];
  /** Only those that synth could not give. */
  readonly warnings: readonly Problem[];
}

function filled({ template, values, secrets }: ResolvedSpec, withValues: boolean): unknown {
  const spec = structuredClone(template);
  for (const pointer of [...values.keys(), ...secrets]) {
    const path = pathOf(pointer);
    const parent = valueAt(spec, path.slice(0, -1));
    const key = path.at(-1);
    const value = withValues ? values.get(pointer) : undefined;
    if (typeof parent === "object" && parent !== null && key !== undefined && Object.hasOwn(parent, key))
      Object.defineProperty(parent, key, { value: value === undefined ? markAt(path) : value });
  }
  return spec;
}

/** Fields for which the constructs generate the same resources and arguments whether or not they are set. */
const nullable = /\/(key_name|key_pair|mtu|iops|ca)$|^\/mirror\/|^\/iaas\/(openstack\/(region|load_balancer_provider)$|\w+\/quotas\/)/;

const nullProblem = (path: Path): Problem => ({
  code: "reference.null",
  path,
  message: "is a reference that resolves to null, but synth generated the resources for a field that is set",
  fix: "give it a value, or leave the field out in the CDKTF app",
});

/** Text fields whose spellings the honest_* resources rewrite themselves. */
const respelledLater =
  /^(certificates|restore|upgrade_policy)\.|^backup\.(schedule|drill_every)$|^(access|backup\.target\.s3)\.(endpoint|server_name)$|\.(ca|content)$/;

/** A cloud's resource, or a machine's revision, gets a reference's value as it is. */
function spellingProblems(given: unknown, canonical: unknown, path: Path): readonly Problem[] {
  if (typeof given === "object" && given !== null)
    return Object.entries(given).flatMap(([key, item]) => spellingProblems(item, valueAt(canonical, [key]), [...path, key]));
  // Terraform converts between numbers, booleans and their texts, but knows no units.
  const isText = typeof canonical === "string";
  if (String(given) === String(canonical) || (isText && respelledLater.test(path.join(".")))) return [];
  const fix = `make it resolve to ${JSON.stringify(canonical)}`;
  return [{ code: "reference.spelling", path, message: "is a reference, whose value must have the canonical spelling", got: given, fix }];
}

const cniPointer = "/kubernetes_network_config/cni";

const cniProblem = (got: unknown): Problem => ({
  code: "reference.cni",
  path: pathOf(cniPointer),
  message: "is a reference, so synth did not generate the firewall rules of this pod network",
  got,
  allowed: '"kube-router" or "none"',
  fix: `write ${JSON.stringify(got)} in the CDKTF app`,
});

export function checkResolved(resolved: ResolvedSpec): Findings {
  const nulls = [...resolved.values].filter(([pointer, value]) => value === null && !nullable.test(pointer));
  if (nulls.length > 0) return { errors: nulls.map(([pointer]) => nullProblem(pathOf(pointer))), warnings: [] };
  const input = filled(resolved, true);
  const { spec, problems } = parse(input);
  if (!spec) return { errors: problems, warnings: [] };
  const canonical = normalize(input);
  const errors = [
    ...unhonoured(spec, mappingOf(spec)),
    ...[resolved.values.get(cniPointer)].filter(isChartCni).map(cniProblem),
    ...[...resolved.values.keys()].map(pathOf).flatMap((path) => spellingProblems(valueAt(input, path), valueAt(canonical, path), path)),
  ];
  const atSynth = parse(filled(resolved, false)).spec;
  const keyOf = ({ code, path }: Problem): string => JSON.stringify([code, path]);
  const given = new Set((atSynth ? betterKnown(atSynth, mappingOf(atSynth)) : []).map(keyOf));
  return { errors, warnings: errors.length > 0 ? [] : betterKnown(spec, mappingOf(spec)).filter((problem) => !given.has(keyOf(problem))) };
}
