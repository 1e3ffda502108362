// The rules for a configuration of honest_boot that its attributes' declarations cannot express.

import { countIn } from "../../../constructs/blueprint/roster.js";
import { parseVersion } from "../../../constructs/spec/version.js";
import { parsePki } from "../../cluster/lifecycle/boot/document.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import { isObject, known } from "../../terraform/framework/value.js";
import { invalidValue } from "../shared/messages.js";
import { windowProblems } from "../shared/window.js";
import type { Boot, WithSpec } from "./schema.js";
import { lateOf } from "./schema.js";
import type { Written } from "./validate-text.js";
import { textProblems } from "./validate-text.js";

function componentProblems({ spec }: WithSpec): readonly Diagnostic[] {
  return Object.entries(known(known(spec)?.component_versions) ?? {})
    .filter(
      ([name, version]) => !["containerd", "runc", "cni", "etcd"].includes(name) || (typeof version === "string" && !parseVersion(version)),
    )
    .map(([name, version]) =>
      invalidValue(
        ["spec", "component_versions"],
        `has ${name} = ${JSON.stringify(version)}; the keys must be containerd, runc, cni or etcd, and the values versions such as "1.3.5"`,
      ),
    );
}

/** Far above the size of any node group. It keeps a mistyped range from exhausting memory. */
const mostMachines = 100_000;

function rosterProblems({ roster }: Boot): readonly Diagnostic[] {
  const keys = Object.keys(known(roster) ?? {});
  const backwards = keys.find((key) => countIn(key) === 0);
  if (backwards !== undefined)
    return [
      invalidValue(["roster"], `has the range ${JSON.stringify(backwards)}; the lower number must come first, as in "prod-web-a-0..9"`),
    ];
  const machines = keys.reduce((sum, key) => sum + countIn(key), 0);
  return machines > mostMachines ? [invalidValue(["roster"], `names ${machines} machines; at most ${mostMachines} are allowed`)] : [];
}

/** The rules that also hold for a honest_machine_pool. */
export const sharedProblems = (config: Written & Pick<Boot, "window">): readonly Diagnostic[] => [
  ...componentProblems(config),
  ...windowProblems(config),
  ...textProblems(config),
];

export const validateBoot = (config: Boot): readonly Diagnostic[] => [
  ...rosterProblems(config),
  ...sharedProblems(config),
  ...needsDisk(config),
  ...bundleProblem(config),
];

/** Without its own disk, a control plane node would start etcd on whatever it finds. */
function needsDisk({ spec, late }: Boot): readonly Diagnostic[] {
  if (known(spec)?.role !== "control-plane" || !isObject(late)) return [];
  return (["address", "etcd_disk"] as const)
    .filter((name) => late[name] === null)
    .map((name) =>
      error(
        "control-plane-input-missing",
        "Missing input for a control plane node",
        `late.${name} is not set. A control plane node needs a fixed address (late.address) and an etcd disk (late.etcd_disk).`,
        ["late", name],
      ),
    );
}

/** Also checked at create, because the bundle is usually unknown during validation. */
export function bundleProblem(config: Boot): readonly Diagnostic[] {
  const pki = known(lateOf(config).pki);
  if (pki === null || parsePki(pki)) return [];
  return [
    error(
      "invalid-pki-bundle",
      "Invalid PKI bundle",
      "late.pki is not a bundle of honest_pki. Set it to the bundle attribute of honest_pki, unchanged.",
      ["late", "pki"],
    ),
  ];
}
