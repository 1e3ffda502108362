// Renders a machine's user-data from the attributes of honest_boot.
import { etcdNumber } from "../../../constructs/blueprint/machine-spec.js";
import type { LateInputs, RestoreSource } from "../../cluster/lifecycle/boot/document.js";
import type { BootStage } from "../../cluster/lifecycle/boot/stage.js";
import { deliveredStage, overBudget, renderUserData, type UserData } from "../../cluster/lifecycle/boot/user-data.js";
import { newMachineVersionProblem } from "../../cluster/lifecycle/rollout/versions.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import { hasUnknown, isObject, unknown } from "../../terraform/framework/value.js";
import { largestInputs, sampleLate, sampleMarginBytes } from "./sample.js";
import type { Boot, Late, WithSpec } from "./schema.js";
import { decodeBoot, decodeLate, specOf } from "./schema.js";
import { bundleProblem } from "./validate.js";

/** The start of a message about a whole pool: "Cluster demo, control plane" or "Cluster demo, node group web". */
export function describePool(value: WithSpec): string {
  const { cluster, role, pool } = specOf(value);
  return `Cluster ${cluster}, ${role === "control-plane" ? "control plane" : `node group ${pool}`}`;
}

function staticInputs(value: Boot) {
  const { taints, labels } = decodeBoot(value);
  return { spec: specOf(value), taints, labels };
}

function stageOf(value: Boot): BootStage | null {
  const { encoding, user_data_limit } = decodeBoot(value);
  return deliveredStage(staticInputs(value), encoding, user_data_limit);
}

const hasStaticInputs = ({ spec, taints, labels, encoding, user_data_limit }: Boot): boolean =>
  !hasUnknown([spec, taints, labels, encoding, user_data_limit]);

/** The attribute boot_stage of a new document. */
export const stageOutput = (value: Boot): Boot["boot_stage"] => (hasStaticInputs(value) ? (stageOf(value)?.packed ?? "") : unknown);

/** `late` holds the inputs to render from. For a running machine they always come from an earlier apply. */
export function render(value: Boot, late: Late, born: boolean, restore: RestoreSource | null = null): UserData {
  const { joins, repairs, network_cidr, balancer_detection_seconds, encoding } = decodeBoot(value);
  return renderUserData(
    {
      ...staticInputs(value),
      late: decodeLate(late),
      ...(joins ? { born: true, restore: null, joins: true } : { born, restore }),
      repairs: repairs ?? 0,
      networkCidr: network_cidr,
      detectionSeconds: balancer_detection_seconds,
    },
    encoding,
    stageOf(value),
  );
}

/** The snapshot's location, if the spec has a restore and `restore_source` is set. */
export function sourceOf(value: Boot): RestoreSource | null {
  const source = decodeBoot(value).restore_source;
  return source === null || etcdNumber(specOf(value)) === 0 ? null : source;
}

export function budgetProblem(value: Boot, data: UserData, when?: string): readonly Diagnostic[] {
  const detail = overBudget(data, decodeBoot(value).user_data_limit, specOf(value).name, when);
  return detail ? [error("user-data-too-large", "User-data is too large", detail, ["spec"])] : [];
}

/** A machine with an unsupported version would boot without knowing what to install. */
export function versionProblem(value: Boot): readonly Diagnostic[] {
  const { version, name } = specOf(value);
  const problem = newMachineVersionProblem(version);
  if (problem === null) return [];
  const detail = `spec.version of ${name} is ${JSON.stringify(version)}. This version of honest-paas supports ${problem.allowed}.`;
  return [error("kubernetes-version-unsupported", "Unsupported Kubernetes version", detail, ["spec", "version"])];
}

const asLate = (late: LateInputs): Late => ({ ...late, keyring: late.keyring ?? null });

/** Reports problems at plan time, not during the apply. Keys and addresses may still be unknown, but their sizes are known. */
export function inputProblems(value: Boot): readonly Diagnostic[] {
  if (!hasStaticInputs(value)) return [];
  const wrong = [...versionProblem(value), ...bundleProblem(value)];
  if (wrong.length > 0) return wrong;
  const late = value.late;
  const restore = hasUnknown(value.restore_source) ? null : sourceOf(value);
  const isKnown = isObject(late) && !hasUnknown(late);
  const data = render(value, isKnown ? late : asLate(sampleLate(specOf(value))), false, restore);
  const now = budgetProblem({ ...value, user_data_limit: decodeBoot(value).user_data_limit + (isKnown ? 0 : sampleMarginBytes) }, data);
  return now.length > 0 || specOf(value).role === "worker" ? now : largestProblem(value);
}

/** Checks the largest document that this machine could ever need, so that it fails now and not during disaster recovery. */
function largestProblem(value: Boot): readonly Diagnostic[] {
  const { spec, late, restore } = largestInputs(specOf(value));
  const data = render({ ...value, spec: spec as unknown as Boot["spec"] }, asLate(late), false, restore);
  return budgetProblem(value, data, "in a restore of five control plane nodes after a CA rotation");
}
