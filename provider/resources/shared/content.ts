// Reports certificates, keys and scripts that cannot work, for the resources that take them outside of a cluster spec.
import type { Fault } from "../../../constructs/spec/content/fault.js";
import { readCertificates, readPrivateKey } from "../../../constructs/spec/content/pem.js";
import { timeZoneFault } from "../../../constructs/spec/content/time-zone.js";
import { canonicalContent, isTextPart, partFault } from "../../../constructs/spec/content/user-data.js";
import { wordProblem } from "../../../constructs/spec/problem.js";
import { serverNameFault } from "../../../constructs/spec/rules/content.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { ObjectValue, Value } from "../../terraform/framework/value.js";
import { isObject } from "../../terraform/framework/value.js";

type FaultOf = (text: string) => Fault | undefined;

const certificates: FaultOf = (pem) => readCertificates(pem).fault;
/** An empty string, as from a variable's default, counts as unset. */
const optional =
  (faultOf: FaultOf): FaultOf =>
  (value) =>
    value === "" ? undefined : faultOf(value);

const serverName = optional((name) => serverNameFault(name.trim()));

/** Attribute paths mean the same in every resource that has them. */
const checks: Readonly<Record<string, FaultOf>> = {
  "access.ca_bundle": certificates,
  "access.client_ca_cert": certificates,
  "access.client_ca_key": (pem) => readPrivateKey(pem).fault,
  "access.server_name": serverName,
  server_name: serverName,
  "backup.target.s3.ca": optional(certificates),
  "spec.mirror_ca": optional(certificates),
  "window.timezone": (name) => timeZoneFault(name.trim()),
};

const valueAt = (config: Value, path: readonly string[]): Value | undefined =>
  path.reduce((at: Value | undefined, name) => (isObject(at) ? at[name] : undefined), config);

/** Without an attribute path, because Terraform would print the attribute's source, which may be a key. */
const report = (path: readonly (string | number)[], fault: Fault | undefined): readonly Diagnostic[] =>
  fault
    ? [
        error(
          "invalid-value",
          `Invalid value for ${path.findLast((name) => typeof name === "string")}`,
          `${wordProblem({ ...fault, path })}.`,
        ),
      ]
    : [];

/** Unknown values are skipped: Terraform validates again when it knows them. */
export function contentProblems(config: ObjectValue): readonly Diagnostic[] {
  const names = valueAt(config, ["spec", "cert_names"]);
  const parts = valueAt(config, ["spec", "user_data_parts"]);
  return [
    ...Object.entries(checks).flatMap(([name, faultOf]) => {
      const value = valueAt(config, name.split("."));
      return typeof value === "string" ? report(name.split("."), faultOf(value)) : [];
    }),
    ...(Array.isArray(names) ? names : []).flatMap((name, n) =>
      typeof name === "string" ? report(["spec", "cert_names", n], serverNameFault(name)) : [],
    ),
    ...Object.entries(isObject(parts) ? parts : {}).flatMap(([name, value]) => {
      const type = valueAt(value, ["content_type"]);
      const content = valueAt(value, ["content"]);
      if (typeof type !== "string" || typeof content !== "string") return [];
      const part = { content_type: type, content: isTextPart({ content_type: type }) ? canonicalContent(content) : content };
      return report(["spec", "user_data_parts", name, "content"], partFault(part));
    }),
  ];
}
