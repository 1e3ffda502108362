// The order of the states in which the encryption key and the service account key rotate. Pure.
import type { KeyStage } from "../../../constructs/blueprint/api-server.js";
import type { KeyKind } from "../../clients/pki/keyring.js";
import { formatRotation, nextInstead } from "../../clients/pki/rotation.js";
import type { Diagnostic } from "../../terraform/framework/diagnostic.js";
import { hasUnknown, isObject, known } from "../../terraform/framework/value.js";
import { keyRotationRefused, keyWords } from "../shared/key-rotation.js";
import { invalidValue } from "../shared/messages.js";
import type { PkiValues } from "./schema.js";
import { decodePki } from "./schema.js";

export const keyAttribute = { encryption: "encryption", service_account: "service_account_rotation" } as const satisfies Record<
  KeyKind,
  keyof PkiValues
>;

export const stageIn = (value: PkiValues | null, kind: KeyKind): KeyStage | null => {
  const stage = value && decodePki(value)[keyAttribute[kind]];
  return stage && { number: stage.number, state: stage.state };
};

/** The state that the plan moves to; null if it stays. */
export function stepOf(prior: PkiValues | null, planned: PkiValues, kind: KeyKind): KeyStage | null {
  const before = stageIn(prior, kind);
  const wanted = stageIn(planned, kind);
  return before?.number === wanted?.number && before?.state === wanted?.state ? null : wanted;
}

/** Number 0 is the key of a new cluster, which replaces no other. */
export function originalKeyProblems({ encryption }: PkiValues): readonly Diagnostic[] {
  const { number, state } = known(encryption) ?? {};
  if (number !== 0 || (state !== "create" && state !== "promote")) return [];
  return [invalidValue(["encryption", "state"], `is "${state}"; with number 0 it must be "retire"`)];
}

/** Why the key cannot go from its state in `prior` to that in `proposed`; `prior` is null for a new cluster. */
function whyNot(prior: PkiValues | null, proposed: PkiValues, kind: KeyKind): string | null {
  const { field } = keyWords[kind];
  const given = proposed[keyAttribute[kind]];
  if (hasUnknown(isObject(given) ? [given.number, given.state] : given))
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

export function orderProblems(prior: PkiValues | null, proposed: PkiValues, kind: KeyKind): readonly Diagnostic[] {
  const why = whyNot(prior, proposed, kind);
  return why === null ? [] : [keyRotationRefused(decodePki(proposed).cluster, kind, why, [keyAttribute[kind]])];
}
