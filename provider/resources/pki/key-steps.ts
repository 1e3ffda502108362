// The order of the states in which the encryption key and the service account key rotate. Pure.
import type { KeyStage } from "../../../constructs/blueprint/api-server.js";
import type { KeyKind } from "../../clients/pki/keyring.js";
import { formatRotation, nextInstead } from "../../clients/pki/rotation.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import { hasUnknown, type ObjectValue } from "../../terraform/framework/value.js";
import { isObject } from "../shared/decode.js";
import { keyRotationRefused, keyWords } from "../shared/key-rotation.js";
import { rotationOf } from "./rotation.js";

export const keyAttribute: Readonly<Record<KeyKind, string>> = { encryption: "encryption", service_account: "service_account_rotation" };

export const stageIn = (value: ObjectValue | null, kind: KeyKind): KeyStage | null => rotationOf(value?.[keyAttribute[kind]]);

/** The state that the plan moves to; null if it stays. */
export function stepOf(prior: ObjectValue | null, planned: ObjectValue, kind: KeyKind): KeyStage | null {
  const before = stageIn(prior, kind);
  const wanted = stageIn(planned, kind);
  return before?.number === wanted?.number && before?.state === wanted?.state ? null : wanted;
}

export function stageProblems(config: ObjectValue, kind: KeyKind): readonly Diagnostic[] {
  const name = keyAttribute[kind];
  const least = kind === "encryption" ? 0 : 1;
  const given = config[name];
  if (!isObject(given) || hasUnknown(given)) return [];
  const { number, state } = given;
  const states = number === 0 ? ["retire"] : ["create", "promote", "retire"];
  const wrong = (field: string, allowed: string): readonly Diagnostic[] => [
    error("invalid-value", `Invalid value for ${name}.${field}`, `${name}.${field} is ${JSON.stringify(given[field])}; ${allowed}.`, [
      name,
      field,
    ]),
  ];
  if (!Number.isInteger(number) || Number(number) < least || Number(number) > 1000)
    return wrong("number", `it must be a whole number from ${least} to 1000`);
  return states.includes(String(state)) ? [] : wrong("state", `it must be one of ${states.join(", ")}`);
}

/** Why the key cannot go from its state in `prior` to that in `proposed`; `prior` is null for a new cluster. */
function whyNot(prior: ObjectValue | null, proposed: ObjectValue, kind: KeyKind): string | null {
  const { field } = keyWords[kind];
  const given = proposed[keyAttribute[kind]] ?? null;
  if (hasUnknown(isObject(given) ? [given.number ?? null, given.state ?? null] : given))
    return `${field} is unknown until apply. Set its number and state to values that the plan knows`;
  const before = stageIn(prior, kind);
  const wanted = stageIn(proposed, kind);
  if (prior === null)
    return wanted === null || wanted.state === "retire"
      ? null
      : `${field} is ${formatRotation(wanted)}, but a new cluster has no key to rotate. Omit it, or set ${formatRotation({ ...wanted, state: "retire" })}`;
  if (kind === "encryption" && before !== null && wanted === null)
    return "encryption cannot be turned off, because the API servers could not read the stored Secrets. Keep encryption_config";
  if (kind === "encryption" && before === null && wanted !== null && (wanted.number !== 1 || wanted.state !== "create"))
    return `an existing cluster turns encryption on in three steps, so that every API server can read what another writes. Begin with ${field} = ${formatRotation({ number: 1, state: "create" })}`;
  const rotation = (stage: KeyStage | null): KeyStage | null => (stage?.number ? stage : null);
  const from = rotation(before);
  const to = rotation(wanted);
  const instead = nextInstead(from, to);
  if (instead === undefined) return null;
  const was = from === null ? "no rotation has been applied yet" : `the last applied value is ${formatRotation(from)}`;
  return `${field} is ${to === null ? "not set" : formatRotation(to)}, but ${was}. The states must be applied in order; set ${formatRotation(instead)}`;
}

export function orderProblems(prior: ObjectValue | null, proposed: ObjectValue, kind: KeyKind): readonly Diagnostic[] {
  const why = whyNot(prior, proposed, kind);
  return why === null ? [] : [keyRotationRefused(String(proposed.cluster), kind, why, [keyAttribute[kind]])];
}
