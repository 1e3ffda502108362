// Validates honest_machine_pool. What it shares with honest_boot is checked by that resource's code.
import { hasMachineCloud } from "../../clouds/index.js";
import { newMachineName } from "../../cluster/autoscaling/names.js";
import { parsePki } from "../../cluster/lifecycle/boot/document.js";
import { pick, unset } from "../../terraform/framework/decode.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import { hasUnknown, isObject, known, unknown } from "../../terraform/framework/value.js";
import { inputProblems } from "../boot/render.js";
import { bootAttributes, specOf } from "../boot/schema.js";
import { sharedProblems } from "../boot/validate.js";
import { invalidValue } from "../shared/messages.js";
import type { Pool } from "./schema.js";

export function validatePool(config: Pool): readonly Diagnostic[] {
  const cloud = known(config.cloud);
  const role = known(config.spec)?.role;
  return [
    ...sharedProblems(config),
    ...(role === "control-plane" ? [invalidValue(["spec", "role"], 'is "control-plane"; elastic machines must be "worker"')] : []),
    ...(cloud === null || hasMachineCloud(cloud)
      ? []
      : [invalidValue(["cloud"], `is ${JSON.stringify(cloud)}, which has no elastic machines`)]),
    ...(isObject(config.zones) && Object.keys(config.zones).length === 0
      ? [invalidValue(["zones"], "is empty; list at least one zone")]
      : []),
    ...bundleProblems(config),
  ];
}

const bundleProblems = ({ pki }: Pool): readonly Diagnostic[] =>
  typeof pki === "string" && !parsePki(pki)
    ? [
        error(
          "invalid-pki-bundle",
          "Invalid PKI bundle",
          "pki is not a bundle of honest_pki. Set it to the bundle attribute of honest_pki, unchanged.",
        ),
      ]
    : [];

/** An unsupported version or oversized user-data, judged on a machine of the first zone. Otherwise only the manager would notice. */
export function machineProblems(pool: Pool): readonly Diagnostic[] {
  const [name, zone] = Object.entries(known(pool.zones) ?? {})[0] ?? [];
  if (name === undefined || !isObject(zone) || !isObject(pool.spec) || hasUnknown(pool.spec)) return [];
  const spec = { ...pool.spec, name: newMachineName(specOf(pool).cluster, specOf(pool).pool, name).replace(/[^-]+$/, "x7k2pq") };
  const shared = pick(pool, ["taints", "network_cidr", "encoding", "user_data_limit"]);
  return inputProblems({ ...unset(bootAttributes), ...shared, spec, labels: zone.labels, late: unknown });
}
