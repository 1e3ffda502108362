// Evaluates the system parts for one honest_barrier: its plan, its digest and the objects to apply.
import { createHmac } from "node:crypto";
import { specAs } from "../../../clients/kube/kinds.js";
import { type KubeObject, prefix } from "../../../clients/kube/object.js";
import { withoutKeys } from "../../../cluster/components/build.js";
import type { PartToInstall } from "../../../cluster/components/install-parts.js";
import { digest } from "../../../cluster/components/kube-proxy.js";
import { onWorkers } from "../../../cluster/components/on-workers.js";
import type { CoreInput } from "../../../cluster/components/parts.js";
import { decodeValue, pick } from "../../../terraform/framework/decode.js";
import type { Context } from "../../../terraform/framework/resource.js";
import { hasUnknown, type ObjectValue } from "../../../terraform/framework/value.js";
import type { Described } from "../cluster-attributes.js";
import { clusterAttributes } from "../cluster-attributes.js";
import type { PartChange, PartInput, PartPlan, SystemPart } from "./part.js";

const ownOf = (part: SystemPart, barrier: ObjectValue): ObjectValue => pick(barrier, Object.keys(part.attributes));
const inputsOf = (part: SystemPart, barrier: ObjectValue): ObjectValue => ({ ...pick(barrier, part.reads ?? []), ...ownOf(part, barrier) });

export const isOn = (part: SystemPart, barrier: ObjectValue): boolean =>
  part.isOn?.(inputsOf(part, barrier)) ?? Object.values(ownOf(part, barrier)).some((value) => value !== null);

/** A part that is off does not depend on what it reads, such as the address of a machine that is being replaced. */
export const hasUnknownPart = (parts: readonly SystemPart[], barrier: ObjectValue): boolean =>
  parts.some((part) => hasUnknown(isOn(part, barrier) ? inputsOf(part, barrier) : ownOf(part, barrier)));

export async function planParts(parts: readonly SystemPart[], change: PartChange, context: Context): Promise<Required<PartPlan>> {
  const plans: readonly PartPlan[] = await Promise.all(parts.map((part) => part.plan?.(change, context) ?? {}));
  return {
    values: Object.fromEntries(plans.flatMap(({ values = {} }) => Object.entries(values))),
    diagnostics: plans.flatMap(({ diagnostics = [] }) => diagnostics),
  };
}

async function objectsOf(part: SystemPart, input: PartInput): Promise<readonly KubeObject[]> {
  const objects = await part.objects(input);
  return input.core.hosted ? onWorkers(objects) : objects;
}

/** What the parts add to the digest of the core components: nothing if all are off. */
export function partFingerprints(
  parts: readonly SystemPart[],
  barrier: ObjectValue,
  core: CoreInput,
  context: Context,
): Promise<readonly unknown[]> {
  const fingerprintOf = async (part: SystemPart): Promise<unknown> => {
    const input: PartInput = { barrier: inputsOf(part, barrier), core, context };
    return [part.name, part.chart ? await part.chart.fingerprint(input) : (await objectsOf(part, input)).map(withoutKeys)];
  };
  return Promise.all(parts.filter((part) => isOn(part, barrier)).map(fingerprintOf));
}

export function partsToInstall(
  parts: readonly SystemPart[],
  barrier: ObjectValue & Pick<Described, "token_seed">,
  core: CoreInput,
  context: Context,
): Promise<readonly PartToInstall[]> {
  const key = decodeValue(clusterAttributes.token_seed, barrier.token_seed);
  const build = async (part: SystemPart): Promise<PartToInstall> => {
    if (!isOn(part, barrier)) return { ...part, objects: null };
    const input: PartInput = { barrier: inputsOf(part, barrier), core, context };
    if (!part.chart) return { ...part, objects: restartingWithSecrets(await objectsOf(part, input), key) };
    const fingerprint = digest(await part.chart.fingerprint(input));
    return { ...part, objects: { fingerprint, namespace: part.chart.namespace(input), render: async () => part.objects(input) } };
  };
  return Promise.all(parts.map(build));
}

/** Controllers read their credentials once. The hash is keyed, because more users can read pods than Secrets. */
function restartingWithSecrets(objects: readonly KubeObject[], key: string): readonly KubeObject[] {
  const secrets = objects.filter(({ kind }) => kind === "Secret");
  if (secrets.length === 0) return objects;
  const hash = createHmac("sha256", key).update(JSON.stringify(secrets)).digest("hex").slice(0, 16);
  return objects.map((object) => {
    if (!["Deployment", "DaemonSet", "StatefulSet"].includes(object.kind)) return object;
    const spec = specAs("Deployment", object);
    const metadata = { ...spec.template?.metadata, annotations: { ...spec.template?.metadata?.annotations, [`${prefix}secrets`]: hash } };
    return { ...object, spec: { ...spec, template: { ...spec.template, metadata } } };
  });
}
