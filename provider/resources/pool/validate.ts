// Validates honest_machine_pool. What it shares with honest_boot is checked by that resource's code.
import { hasMachineCloud } from "../../clouds/index.js";
import { newMachineName } from "../../cluster/autoscaling/names.js";
import { parsePki } from "../../cluster/lifecycle/boot/document.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import { hasUnknown, type ObjectValue, unknown } from "../../terraform/framework/value.js";
import { inputProblems, specOf } from "../boot/render.js";
import { validateBoot } from "../boot/validate.js";
import { badTimeouts, isObject, text } from "../shared/decode.js";
import { badTimeout } from "../shared/messages.js";

const invalid = (path: readonly string[], detail: string): Diagnostic =>
  error("invalid-value", `Invalid value for ${path.at(-1)}`, `${path.join(".")} ${detail}.`, path);

const ranges: readonly (readonly [name: string, least: number, most: number])[] = [
  ["max_size", 0, 1000],
  ["max_unavailable_percentage", 1, 100],
  ["drain_timeout_sec", 10, 86_400],
];

export function validatePool(config: ObjectValue): readonly Diagnostic[] {
  const cloud = text(config.cloud);
  const role = isObject(config.spec) ? text(config.spec.role) : null;
  return [
    ...validateBoot(config),
    ...ranges.flatMap(([name, least, most]) => {
      const value = config[name];
      const isWrong = typeof value === "number" && !(Number.isInteger(value) && value >= least && value <= most);
      return isWrong ? [invalid([name], `is ${value}; it must be a whole number from ${least} to ${most}`)] : [];
    }),
    ...(role === "control-plane" ? [invalid(["spec", "role"], 'is "control-plane"; elastic machines must be "worker"')] : []),
    ...(cloud === null || hasMachineCloud(cloud) ? [] : [invalid(["cloud"], `is ${JSON.stringify(cloud)}, which has no elastic machines`)]),
    ...(isObject(config.zones) && Object.keys(config.zones).length === 0 ? [invalid(["zones"], "is empty; list at least one zone")] : []),
    ...bundleProblems(config),
    ...badTimeouts(config).map(({ verb, got }) => badTimeout(verb, got)),
  ];
}

const bundleProblems = ({ pki }: ObjectValue): readonly Diagnostic[] =>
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
export function machineProblems(pool: ObjectValue): readonly Diagnostic[] {
  const [name, zone] = Object.entries(isObject(pool.zones) ? pool.zones : {})[0] ?? [];
  if (name === undefined || !isObject(zone) || !isObject(pool.spec) || hasUnknown(pool.spec)) return [];
  const spec = { ...pool.spec, name: newMachineName(specOf(pool).cluster, specOf(pool).pool, name).replace(/[^-]+$/, "x7k2pq") };
  return inputProblems({ ...pool, spec, labels: zone.labels ?? null, late: unknown });
}
