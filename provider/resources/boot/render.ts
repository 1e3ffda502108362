// Renders a machine's user-data from the attributes of honest_boot.
import { etcdNumber, type MachineSpec } from "../../../constructs/blueprint/machine-spec.js";
import type { LateInputs, RestoreSource } from "../../cluster/lifecycle/boot/document.js";
import { type Encoding, encodings } from "../../cluster/lifecycle/boot/encode.js";
import type { BootStage } from "../../cluster/lifecycle/boot/stage.js";
import { deliveredStage, overBudget, renderUserData, type UserData } from "../../cluster/lifecycle/boot/user-data.js";
import { newMachineVersionProblem } from "../../cluster/lifecycle/rollout/versions.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import { hasUnknown, type ObjectValue, unknown, type Value } from "../../terraform/framework/value.js";
import { isObject, text, textMap, texts } from "../shared/decode.js";
import { largestInputs, sampleLate, sampleMarginBytes } from "./sample.js";
import { bundleProblem } from "./validate.js";

export const specOf = (value: ObjectValue): MachineSpec => value.spec as unknown as MachineSpec;

/** The start of a message about a whole pool: "Cluster demo, control plane" or "Cluster demo, node group web". */
export function describePool(value: ObjectValue): string {
  const { cluster, role, pool } = specOf(value);
  return `Cluster ${cluster}, ${role === "control-plane" ? "control plane" : `node group ${pool}`}`;
}

const encodingOf = (value: ObjectValue): Encoding => encodings.find((known) => known === value.encoding) ?? "gzip_base64";
const staticInputs = (value: ObjectValue) => ({ spec: specOf(value), taints: texts(value.taints), labels: textMap(value.labels) });
const stageOf = (value: ObjectValue): BootStage | null =>
  deliveredStage(staticInputs(value), encodingOf(value), Number(value.user_data_limit ?? 16_384));
const hasStaticInputs = (value: ObjectValue): boolean =>
  !["spec", "taints", "labels", "encoding", "user_data_limit"].some((name) => hasUnknown(value[name] ?? null));

/** The attribute boot_stage of a new document. */
export const stageOutput = (value: ObjectValue): Value => (hasStaticInputs(value) ? (stageOf(value)?.packed ?? "") : unknown);

/** `late` holds the inputs to render from. For a running machine they always come from an earlier apply. */
export function render(value: ObjectValue, late: ObjectValue, born: boolean, restore: RestoreSource | null = null): UserData {
  return renderUserData(
    {
      ...staticInputs(value),
      late: { ...(late as unknown as LateInputs), members: textMap(late.members) },
      ...(value.joins === true ? { born: true, restore: null, joins: true } : { born, restore }),
      repairs: typeof value.repairs === "number" ? value.repairs : 0,
      networkCidr: text(value.network_cidr),
      detectionSeconds: typeof value.balancer_detection_seconds === "number" ? value.balancer_detection_seconds : null,
    },
    encodingOf(value),
    stageOf(value),
  );
}

/** The snapshot's location, if the spec has a restore and `restore_source` is set. */
export function sourceOf(value: ObjectValue): RestoreSource | null {
  const source = value.restore_source;
  if (!isObject(source) || etcdNumber(specOf(value)) === 0) return null;
  return { url: String(source.url), passphrase: text(source.passphrase), not_after: String(source.not_after) };
}

export function budgetProblem(value: ObjectValue, data: UserData, when?: string): readonly Diagnostic[] {
  const detail = overBudget(data, Number(value.user_data_limit), specOf(value).name, when);
  return detail ? [error("user-data-too-large", "User-data is too large", detail, ["spec"])] : [];
}

/** A machine with an unsupported version would boot without knowing what to install. */
export function versionProblem(value: ObjectValue): readonly Diagnostic[] {
  const { version, name } = specOf(value);
  const problem = newMachineVersionProblem(version);
  if (problem === null) return [];
  const detail = `spec.version of ${name} is ${JSON.stringify(version)}. This version of honest-paas supports ${problem.allowed}.`;
  return [error("kubernetes-version-unsupported", "Unsupported Kubernetes version", detail, ["spec", "version"])];
}

/** Reports problems at plan time, not during the apply. Keys and addresses may still be unknown, but their sizes are known. */
export function inputProblems(value: ObjectValue): readonly Diagnostic[] {
  if (!hasStaticInputs(value)) return [];
  const wrong = [...versionProblem(value), ...bundleProblem(value)];
  if (wrong.length > 0) return wrong;
  const late = value.late ?? null;
  const restore = hasUnknown(value.restore_source ?? null) ? null : sourceOf(value);
  const known = isObject(late) && !hasUnknown(late);
  const data = render(value, known ? late : (sampleLate(specOf(value)) as unknown as ObjectValue), false, restore);
  const now = budgetProblem({ ...value, user_data_limit: Number(value.user_data_limit) + (known ? 0 : sampleMarginBytes) }, data);
  return now.length > 0 || specOf(value).role === "worker" ? now : largestProblem(value);
}

/** Checks the largest document that this machine could ever need, so that it fails now and not during disaster recovery. */
function largestProblem(value: ObjectValue): readonly Diagnostic[] {
  const { spec, late, restore } = largestInputs(specOf(value));
  const data = render({ ...value, spec: spec as unknown as ObjectValue }, late as unknown as ObjectValue, false, restore);
  return budgetProblem(value, data, "in a restore of five control plane nodes after a CA rotation");
}
