// Plans honest_boot. An existing machine's user-data changes only when the rollout order decides "take", and it is rendered from
// inputs that an earlier apply recorded. Terraform's two plan calls therefore agree, even if an input is unknown in the first.

import { revisionOf } from "../../../constructs/blueprint/machine-spec.js";
import { generationIn } from "../../cluster/lifecycle/boot/document.js";
import { poolWait, type Wait } from "../../cluster/lifecycle/rollout/group.js";
import { decideUpdate, type UpdateInput, type WaitCause } from "../../cluster/lifecycle/rollout/order.js";
import { withSummarizedNodes } from "../../cluster/lifecycle/rollout/pool-summary.js";
import { canonicalRevision } from "../../cluster/lifecycle/rollout/verbatim-revision.js";
import { controlPlaneVersionProblem, runningVersions } from "../../cluster/lifecycle/rollout/versions.js";
import { pick } from "../../terraform/framework/decode.js";
import { type Diagnostic, warning } from "../../terraform/framework/diagnostic.js";
import { equalValues } from "../../terraform/framework/equal.js";
import type { PlanRequest, PlanResponse, Private } from "../../terraform/framework/resource.js";
import { hasUnknown, isObject, isUnknown, known, unknown } from "../../terraform/framework/value.js";
import { versionRefused } from "../shared/messages.js";
import { isLost } from "../shared/overrides.js";
import { deferForRotation, documentsWait, olderThanRetired, stateAtUpdate } from "./authorities.js";
import { batchSizeOf } from "./batch-size.js";
import { diskHeldWarning, diskIn, diskLostWarning, isDiskLost, isRevisionKept, namedDisk, withDisk } from "./etcd-disk.js";
import { type StoredFacts, storedFacts } from "./facts.js";
import { foreignKeyProblems, keyringProblems, keysWait, skippedStepProblems, urgentProblems, withForeseenKeys } from "./keyring.js";
import { newDocument, newOutputs } from "./new-document.js";
import { planNoOp, unknownInputs } from "./no-op.js";
import { describePool, inputProblems, versionProblem } from "./render.js";
import { planRepair, repairWarning } from "./repair.js";
import { isRestoring, restoreProblems, restoreWarning } from "./restore.js";
import { plannedRoster, rosterOf } from "./roster.js";
import type { Boot, Late } from "./schema.js";
import { decodeBoot, recordedLate, specOf } from "./schema.js";
import { withStoredTexts } from "./stored-texts.js";

/** The outputs that change only together with the boot document. */
const outputs = [
  "authorities",
  "release",
  "version",
  "etcd_number",
  "etcd_disk",
  "repairs",
  "user_data",
  "user_data_bytes",
  "boot_stage",
  "instance_type",
  "image",
  "root_disk_gib",
] as const;

const nothingPending: Partial<Boot> = { pending: null, pending_count: 0 };

/** An existing machine whose inputs are known. */
interface Machine {
  readonly prior: Boot;
  readonly proposed: Boot;
  readonly held: Private;
  /** The cluster at the last refresh. */
  readonly facts: StoredFacts | null;
  readonly input: UpdateInput;
  /** Its etcd disk was lost, so it cannot start with its current document. */
  readonly diskLost: boolean;
}

interface Turn {
  readonly action: ReturnType<typeof decideUpdate>["action"];
  /** The state as it will be when a new document is rendered. */
  readonly atUpdate: Boot;
  /** Set if it waits for a step of a key rotation. */
  readonly forKeys: Wait | null;
}

type NewDocument = ReturnType<typeof newDocument>;

/**
 * 1. A new machine gets its document at once.
 * 2. A machine with unknown inputs stays as it is.
 * 3. Impossible restores and key rotations are refused.
 * 4. The rollout order decides whether the machine is updated now ("take"), later ("wait") or need not be ("keep").
 * 5. An update to a version that the cluster cannot run is refused.
 * 6. A machine that is taken, or has lost its disk, gets a new document. Any other keeps its outputs.
 */
export function planBoot({ prior, config, proposed: given, private: held }: PlanRequest<Boot>, now: number): PlanResponse<Boot> {
  if (given === null) return { planned: null };
  if (prior === null) return planCreate(given);
  const refused = (diagnostics: readonly Diagnostic[]): PlanResponse<Boot> => ({ planned: prior, diagnostics });

  const proposed = withStoredTexts(prior, given);
  const outdated = olderThanRetired(prior, proposed);
  if (outdated !== null) return refused([outdated]);
  const late = unknownInputs(proposed);
  if (late.length > 0) return planNoOp(prior, config ?? proposed, late, specOf(prior).name);

  const facts = storedFacts(held, proposed);
  const wrongRestore = restoreProblems(prior, proposed, facts, now);
  if (wrongRestore.length > 0) return refused(wrongRestore);
  const input = updateInput(prior, proposed, facts);
  const machine = { prior, proposed, held, facts, input, diskLost: !input.restoring && isDiskLost(prior, proposed, input.facts, held) };
  const wrongKeys = keyProblems(machine);
  if (wrongKeys.length > 0) return refused(wrongKeys);

  const turn = decideTurn(machine);
  const wrongVersion = turn.action === "keep" ? null : refusedVersion(proposed, input);
  if (wrongVersion !== null) return refused([wrongVersion]);

  const document = renderIfDue(machine, turn);
  const unsupported = document ? versionProblem(proposed) : [];
  return unsupported.length > 0 ? refused(unsupported) : planTurn(machine, turn, document);
}

function keyProblems({ prior, proposed, held, facts, input, diskLost }: Machine): readonly Diagnostic[] {
  return [
    ...keyringProblems(proposed),
    ...foreignKeyProblems(prior, proposed),
    ...skippedStepProblems(prior, proposed, facts, held),
    ...(diskLost || input.restoring ? urgentProblems(prior, proposed, held) : []),
  ];
}

function decideTurn({ prior, proposed, held, input, diskLost }: Machine): Turn {
  const atUpdate = withForeseenKeys(stateAtUpdate(prior, proposed, held), proposed, held);
  const forKeys = keysWait(prior, proposed, held);
  const ordered = deferForRotation(decideUpdate(input), atUpdate, proposed).action;
  const action = ordered === "take" && forKeys ? "wait" : ordered;
  // A machine that cannot start with its current document skips the queue. The preflight checks still apply.
  const skipsQueue = diskLost && action === "wait" && !isRevisionKept(prior, proposed);
  return { action: skipsQueue ? "take" : action, atUpdate, forKeys };
}

function renderIfDue({ prior, proposed, facts, diskLost }: Machine, { action, atUpdate }: Turn): NewDocument | null {
  return diskLost || action === "take" ? newDocument(prior, proposed, documentInputs(atUpdate, proposed, diskLost), facts) : null;
}

function planTurn(
  { prior, proposed, facts, input, diskLost }: Machine,
  { action, forKeys }: Turn,
  document: NewDocument | null,
): PlanResponse<Boot> {
  const kept: Boot = {
    ...proposed,
    ...pick(prior, outputs),
    etcd_disk: namedDisk(prior),
    ...nothingPending,
    late_seen: recorded(proposed.late),
  };
  const settled: Boot = { ...kept, roster: plannedRoster(prior, proposed), ...document?.values };
  // A restore uses the late inputs immediately.
  const warnings = diskLost ? [diskLostWarning(proposed)] : input.restoring ? [] : lateWarnings(prior, proposed);
  switch (action) {
    case "take": {
      const back = input.restoring ? [restoreWarning(proposed, facts)] : [];
      return {
        planned: settled,
        diagnostics: [...(document?.diagnostics ?? []), ...back, ...pendingWarning(proposed, poolWait(input)), ...warnings],
      };
    }
    case "wait": {
      const pending: Partial<Boot> = { pending: `release ${input.wanted} waits for its turn`, pending_count: 1 };
      // Report oversized user-data now, not when the machine is finally updated.
      const wait = documentsWait(prior, proposed) ?? forKeys ?? poolWait(input);
      const diagnostics = [...inputProblems(proposed), ...pendingWarning(proposed, wait), ...warnings];
      return { planned: { ...settled, ...pending, born: keptBorn(prior, proposed) }, diagnostics };
    }
    case "keep": {
      const repair = planRepair(prior, proposed, facts);
      const repairing = repair === null ? [] : [repairWarning(proposed)];
      // Equal revisions have equal versions, so this fills in `version` for states from before that output.
      const planned: Boot = { ...settled, version: specOf(proposed).version, ...repair, born: keptBorn(prior, proposed) };
      return { planned, diagnostics: [...(document?.diagnostics ?? []), ...repairing, ...warnings] };
    }
    case "no-op":
      return { planned: prior };
    default:
      return action satisfies never;
  }
}

/**
 * The inputs of a new document. A restore replaces all control plane nodes at once, possibly after losing every disk, so it uses
 * the current inputs and not the recorded ones. After the loss of a single disk, only the disk is current.
 */
function documentInputs(prior: Boot, proposed: Boot, lost: boolean): Late {
  if (lost) return withDisk(prior, proposed);
  return isRestoring(prior, proposed) && isObject(proposed.late) ? proposed.late : recordedLate(prior);
}

function updateInput(prior: Boot, proposed: Boot, stored: StoredFacts | null): UpdateInput {
  const spec = specOf(proposed);
  const facts = stored?.pool ? withSummarizedNodes(stored, stored.pool, spec) : stored;
  return {
    name: spec.name,
    role: spec.role,
    pool: spec.pool,
    version: spec.version,
    current: canonicalRevision(known(prior.release), spec),
    wanted: revisionOf(spec),
    unknownInput: false,
    restoring: isRestoring(prior, proposed),
    facts: facts && { ...facts, born: facts.born || proposed.born === true || prior.born === true },
    members: decodeBoot(proposed).members,
    roster: rosterOf(proposed),
    lost: isLost(spec.name),
    inOneApply: proposed.roll === "in_one_apply",
    atOnce: batchSizeOf(proposed),
  };
}

/** A cluster that was never ready has no version yet. For any other, the machines report the running version. */
function refusedVersion(proposed: Boot, { role, facts, members, restoring }: UpdateInput): Diagnostic | null {
  // In a restore, the snapshot's version counts, and the machine refuses a snapshot newer than itself.
  if (role !== "control-plane" || facts === null || !facts.complete || restoring) return null;
  const { cluster, version } = specOf(proposed);
  const names = [...new Set([...members, ...Object.keys(facts.etcd)])];
  const problem = controlPlaneVersionProblem(version, runningVersions(names, facts.nodes));
  return problem && versionRefused(cluster, problem, ["spec", "version"]);
}

function planCreate(proposed: Boot): PlanResponse<Boot> {
  if (hasUnknown(proposed.spec)) return { planned: { ...proposed, ...nothingPending, repairs: null } };
  const pki = isObject(proposed.late) ? proposed.late.pki : unknown;
  // A machine added during a rotation gets the CAs that documents currently contain, and the new ones later.
  const authorities = hasUnknown(pki) ? (specOf(proposed).authorities ?? 0) : generationIn(pki);
  const made: Partial<Boot> = { ...newOutputs(proposed, authorities), etcd_disk: diskIn(proposed.late), repairs: null };
  return { planned: { ...proposed, ...nothingPending, ...made }, diagnostics: inputProblems(proposed) };
}

/** A change of `born` alone does not affect a running machine, so the prior value is kept and the plan is empty. */
const keptBorn = (prior: Boot, proposed: Boot): Boot["born"] => (proposed.born === null ? null : (prior.born ?? proposed.born));

/** Copied attribute by attribute, so that one unknown address does not hide that nothing else changes. */
function recorded(late: Boot["late"]): Boot["late_seen"] {
  return isObject(late) ? { ...late } : isUnknown(late) ? unknown : late;
}

/** `converge` and the managed resources branch on these codes. Every other cause is "rollout-waiting". */
const waitCodes: Partial<Record<WaitCause, string>> = {
  "window-closed": "rollout-outside-window",
  "window-changed": "rollout-outside-window",
  "boot-documents-pending": "boot-documents-pending",
};

/** Every machine returns the same summary and, within a pool, the same detail, so Terraform folds the warnings into one. */
function pendingWarning(value: Boot, wait: Wait | null): readonly Diagnostic[] {
  if (wait === null) return [];
  return [warning(waitCodes[wait.cause] ?? "rollout-waiting", "Rolling update is pending", `${describePool(value)}: ${wait.text}.`)];
}

/** The member list is used only for bootstrap and keys have their own rotation. The rest of `late` arrives with the next revision. */
function lateWarnings(prior: Boot, proposed: Boot): readonly Diagnostic[] {
  const seen = recordedLate(prior);
  const changed = (["endpoint_address", "address", "etcd_disk", "pki"] as const).filter((name) => {
    const value = known(proposed.late)?.[name] ?? null;
    return !hasUnknown(value) && !equalValues(value, seen[name]);
  });
  if (changed.length === 0) return diskHeldWarning(prior, proposed);
  return [
    ...diskHeldWarning(prior, proposed),
    warning(
      "late-inputs-changed",
      "Change applies at the next machine replacement",
      `${describePool(proposed)}: ${changed.join(", ")} changed. This apply records the change. Running machines keep the values that they booted with, and get the new ones with their next revision.`,
    ),
  ];
}
