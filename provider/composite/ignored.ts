// Terraform's ignore_changes. Pure.
import { stepsOfPath } from "../../constructs/iaas/ownership.js";
import { isObject, isUnknown, type ObjectValue, type Value } from "../terraform/framework/value.js";

function keptAt(config: Value, prior: Value, [step, ...rest]: readonly (string | number)[], isKey: boolean): Value {
  if (step === undefined) return prior;
  if (isUnknown(config)) return config;
  if (Array.isArray(config))
    return config.map((item: Value, n) =>
      n === step ? keptAt(item, (Array.isArray(prior) ? prior[n] : null) ?? null, rest, isKey) : item,
    );
  if (!isObject(config)) return config;
  const before = (isObject(prior) ? prior[step] : null) ?? null;
  if (rest.length > 0 || !isKey || before !== null) return { ...config, [step]: keptAt(config[step] ?? null, before, rest, isKey) };
  const { [step]: _, ...others } = config;
  // A map that exists only for this key must not turn from null into empty.
  return prior === null && Object.keys(others).length === 0 ? null : others;
}

/** `config` with the prior value at each path. A map loses a key that the prior one lacks. */
export const withIgnored = (config: ObjectValue, prior: ObjectValue, paths: readonly string[]): ObjectValue =>
  paths.reduce((at, path) => keptAt(at, prior, stepsOfPath(path), path.endsWith('"]')) as ObjectValue, config);
