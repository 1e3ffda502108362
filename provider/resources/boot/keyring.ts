// How the rotation of the encryption key or the service account key affects a control plane node's boot document.
import type { KeyStage } from "../../../constructs/blueprint/api-server.js";
import { type KeyKind, keyKinds, keysBehind, parseKeyring } from "../../clients/pki/keyring.js";
import { formatRotation } from "../../clients/pki/rotation.js";
import type { Facts } from "../../cluster/lifecycle/rollout/facts.js";
import type { Wait } from "../../cluster/lifecycle/rollout/group.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { Private } from "../../terraform/framework/resource.js";
import { hasUnknown, isObject } from "../../terraform/framework/value.js";
import { keyRotationRefused, keyWords } from "../shared/key-rotation.js";
import type { Boot, Late } from "./schema.js";
import { recordedLate, specOf } from "./schema.js";

const keyringIn = (late: Boot["late"]): Late["keyring"] => (isObject(late) ? late.keyring : late);

/** The keys of the spec that a document rendered from `late` would lack. A keyring that is unknown lacks all. */
const lacking = (value: Boot, late: Boot["late"]): readonly KeyKind[] =>
  keysBehind(specOf(value).api_server, parseKeyring(keyringIn(late)));

/** An error if the keyring is known and is not the one that honest_pki has for this spec. */
export function keyringProblems(value: Boot): readonly Diagnostic[] {
  const [kind] = hasUnknown(keyringIn(value.late)) ? [] : lacking(value, value.late);
  if (kind === undefined) return [];
  const detail = `late.keyring of ${specOf(value).name} lacks the ${keyWords[kind].key} of spec.api_server.${kind}. Set it to the keyring attribute of a honest_pki that has the same number and state.`;
  return [error("invalid-keyring", "Invalid keyring", detail, ["late", "keyring"])];
}

/**
 * A document is rendered from the keyring that an earlier apply recorded. So no machine is replaced for "retire" before that apply has
 * rewritten the Secrets. The text is the same for every machine.
 */
export function keysWait(prior: Boot, proposed: Boot, held: Private): Wait | null {
  const [kind] = held.foreseen === true ? [] : lacking(proposed, prior.late_seen);
  if (kind === undefined) return null;
  const text = `no machine can be updated now: this apply prepares the ${keyWords[kind].key}, and the next one begins the rolling update`;
  return { cause: "boot-documents-pending", text };
}

/** A forecast runs before this apply has recorded the keyring. */
export function withForeseenKeys(prior: Boot, proposed: Boot, held: Private): Boot {
  if (held.foreseen !== true || lacking(proposed, prior.late_seen).length === 0) return prior;
  return { ...prior, late_seen: { ...recordedLate(prior), keyring: keyringIn(proposed.late) } };
}

const refused = (value: Boot, kind: KeyKind, why: string): readonly Diagnostic[] => [
  keyRotationRefused(specOf(value).cluster, kind, why, ["spec", "api_server", kind]),
];

/** A restore or a lost disk needs its document at once, and cannot wait for the keyring. */
export function urgentProblems(prior: Boot, proposed: Boot, held: Private): readonly Diagnostic[] {
  const [kind] = held.foreseen === true ? [] : lacking(proposed, prior.late_seen);
  if (kind === undefined) return [];
  const why = `the control plane is being restored or has lost an etcd disk. Recover it with the previous value of ${keyWords[kind].field}, then continue`;
  return refused(proposed, kind, why);
}

/** An API server that is two states behind another cannot read its Secrets or verify its tokens. */
export function skippedStepProblems(prior: Boot, proposed: Boot, facts: Facts | null, held: Private): readonly Diagnostic[] {
  const { name } = specOf(proposed);
  const isCurrent = !prior.pending_count && facts?.reachable === true && facts.nodes[name]?.release === prior.release;
  if (isCurrent || held.foreseen === true) return [];
  return keyKinds.flatMap((kind) => {
    const [before, wanted] = [prior, proposed].map((value): KeyStage | null => specOf(value).api_server?.[kind] ?? null);
    if (!before || !wanted || wanted.state === "create" || before.state === wanted.state) return [];
    const why = facts?.reachable ? `${name} has not finished its rolling update` : `the state of ${name} could not be read`;
    const fix = `Set ${keyWords[kind].field} back to ${formatRotation(before)} and run honest-paas converge`;
    return refused(proposed, kind, `"${wanted.state}" requires that every API server runs "${before.state}", but ${why}. ${fix}`);
  });
}

/** The API server would lose the keys of a configuration that the user has set up, and with them every Secret. */
export function foreignKeyProblems(prior: Boot, proposed: Boot): readonly Diagnostic[] {
  const flag = "kube-apiserver.encryption-provider-config";
  if (!specOf(proposed).api_server?.encryption || specOf(prior).component_flags[flag] === undefined) return [];
  const why = `Secrets may be encrypted with the keys of the flag ${flag}. First decrypt them with that configuration, and remove the flag in an apply of its own`;
  return refused(proposed, "encryption", why);
}
