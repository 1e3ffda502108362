// The attributes that carry boot stages which do not fit into user-data. cluster/lifecycle/membership/boot-delivery.ts delivers them.
import type { MachineSpec } from "../../../constructs/blueprint/machine-spec.js";
import type { BootStage } from "../../cluster/lifecycle/boot/stage.js";
import type { AttributeType } from "../../terraform/framework/schema.js";
import type { Value } from "../../terraform/framework/value.js";

export const bootStageAttribute = <const T extends AttributeType>(type: T, what: string) =>
  ({
    type,
    optional: true,
    // Not a secret, but it would put 20 kB of base64 into each plan.
    sensitive: true,
    description: `${what}, delivered while this resource waits for machines. Defaults to the boot stage of this honest-paas release, which suits only machines that this release planned. Updated in place.`,
  }) as const;

/** Decodes values of honest_boot.boot_stage. "" needs no delivery. null (unset, or older state) may need this release's stage. */
export async function stagesOf(values: readonly Value[], role: MachineSpec["role"]): Promise<readonly BootStage[]> {
  const { currentStage, parseStage } = await import("../../cluster/lifecycle/boot/stage.js");
  const stages = values.flatMap((value) => (typeof value === "string" ? (parseStage(value) ?? []) : currentStage(role)));
  return [...new Map(stages.map((stage) => [stage.sha256, stage])).values()];
}
