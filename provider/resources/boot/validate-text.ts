// Validates the names in honest_boot that a node's files hold without quotes: in MIME headers, /etc/hosts, and the kubelet's lists.
// A spec has stricter rules for them; these are for a honest_boot that is written by hand.
import { type Problem, wordProblem } from "../../../constructs/spec/problem.js";
import { flagCharacters, urlCharacters } from "../../../constructs/spec/rules/characters.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { Value } from "../../terraform/framework/value.js";
import { known } from "../../terraform/framework/value.js";
import type { Boot } from "./schema.js";

const forms = {
  host: [/^[\w.:-]+$/, "letters, digits, dots, dashes and underscores"],
  flag: [/^[\w.-]+$/, 'component.flag, such as "kubelet.max-pods"'],
  label: [/^[\w./-]*$/, "letters, digits, dots, dashes, underscores and slashes"],
  taint: [/^[\w./-]+(=[\w.-]*)?:\w+$/, '"key=value:Effect" or "key:Effect"'],
  fileName: [/^[^"\\\p{Cc}]+$/u, "no quotes, backslashes or control characters"],
  mimeType: [/^[ -~]+$/, 'printable ASCII, such as "text/cloud-config"'],
} as const;

function check(form: keyof typeof forms, value: Value | undefined, path: readonly string[]): readonly Problem[] {
  const [pattern, allowed] = forms[form];
  if (typeof value !== "string" || pattern.test(value)) return [];
  return [{ code: "text.character", path, message: "cannot be written to a node", got: value, allowed }];
}

/** The attributes that a honest_machine_pool shares with honest_boot, or all. */
export type Written = Pick<Boot, "spec" | "taints"> & Partial<Pick<Boot, "late" | "labels">>;

export function textProblems(config: Written): readonly Diagnostic[] {
  const spec = known(config.spec);
  const flags = ["spec", "component_flags"];
  const parts = ["spec", "user_data_parts"];
  const problems = [
    ...(["name", "endpoint_name"] as const).flatMap((name) => check("host", spec?.[name], ["spec", name])),
    ...(["mirror_binaries", "mirror_images"] as const).flatMap((name) => urlCharacters(known(spec?.[name]), ["spec", name])),
    ...Object.entries(known(spec?.component_flags) ?? {}).flatMap(([flag, value]) => [
      ...check("flag", flag, flags),
      ...flagCharacters(known(value) ?? "", [...flags, flag]),
    ]),
    ...Object.entries(known(spec?.user_data_parts) ?? {}).flatMap(([name, part]) => [
      ...check("fileName", name, parts),
      ...check("mimeType", known(part)?.content_type, [...parts, name, "content_type"]),
    ]),
    ...Object.keys(known(known(config.late)?.members) ?? {}).flatMap((name) => check("host", name, ["late", "members"])),
    ...Object.entries(known(config.labels) ?? {}).flatMap((entry) => entry.flatMap((part) => check("label", part, ["labels"]))),
    ...(known(config.taints) ?? []).flatMap((taint) => check("taint", taint, ["taints"])),
  ];
  return problems.map((problem) => {
    const path = problem.path.slice(0, 2).map(String);
    return error("invalid-value", `Invalid value for ${path.at(-1)}`, `${wordProblem(problem)}.`, path);
  });
}
