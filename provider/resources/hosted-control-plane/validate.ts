// Checks the known values of honest_hosted_control_plane.
import { isIPv4 } from "node:net";
import { memberSizes } from "../../../constructs/spec/hosted-names.js";
import { hostedFlagProblems } from "../../../constructs/spec/rules/hosted-flags.js";
import { parsePki } from "../../cluster/lifecycle/boot/document.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { ObjectValue, Value } from "../../terraform/framework/value.js";
import { backupProblems } from "../barrier/backup.js";
import { certificateProblems } from "../barrier/certificates.js";
import { oidc } from "../barrier/parts/access.js";
import { auditTarget } from "../barrier/parts/audit.js";
import { apiServerChecks, type Check, checked, network, oneOf, restoreChecks, whole, windowChecks } from "../boot/validate.js";
import { badTimeouts, isObject } from "../shared/decode.js";
import { asDiagnostic, badTimeout } from "../shared/messages.js";

const matching = (isValid: (text: string) => boolean, what: string) => (value: Value) => {
  const wrong = [value].flat().find((one) => typeof one === "string" && !isValid(one));
  return wrong === undefined ? undefined : `has ${JSON.stringify(wrong)}; it must be ${what}`;
};
const label = matching((text) => /^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$/.test(text), "a DNS label");
const hostOrAddress = matching((text) => /^(\*\.)?[\w.:-]{1,253}$/.test(text), "a host name or an IP address");

const among =
  (...allowed: readonly number[]) =>
  (value: Value) =>
    typeof value === "number" && !allowed.includes(value) ? `is ${value}; it must be one of ${allowed.join(", ")}` : undefined;

/** Those of workload identity. Any other would get past the allow-list of component_flags. */
function featureFlags(value: Value): string | undefined {
  const allowed = ["service-account-issuer", "service-account-jwks-uri"];
  const other = Object.keys(isObject(value) ? value : {}).find((flag) => !allowed.includes(flag));
  return other && `has ${JSON.stringify(other)}; it may only have ${allowed.join(" and ")}`;
}

const below = (value: Value | undefined, ...path: readonly string[]): Value | undefined =>
  path.reduce<Value | undefined>((part, name) => (isObject(part) ? part[name] : undefined), value);

export function validateControlPlane(config: ObjectValue): readonly Diagnostic[] {
  const check = (path: string, problem: Check[2]): Check => [path.split("."), below(config, ...path.split(".")), problem];
  const noRole = (value: Value) => (value === true ? "is true, but a hosted control plane has no IAM role; use access keys" : undefined);
  const ofBoot = [...restoreChecks({ ...config, spec: config }), ...apiServerChecks(isObject(config.api_server) ? config.api_server : {})];
  return [
    ...checked([
      ...["cluster", "shard", "namespace"].map((name) => check(name, label)),
      ...["endpoint_name", "cert_names"].map((name) => check(name, hostOrAddress)),
      ...["pod_ipv4_cidr", "service_ipv4_cidr"].map((name) => check(name, network)),
      ...["backup.target.s3.instance_profile", "audit_target.s3.instance_profile"].map((path) => check(path, noRole)),
      check("endpoint_addresses", matching(isIPv4, "an IPv4 address")),
      check("endpoint_addresses", (value) => (Array.isArray(value) && value.length === 0 ? "is empty; it needs an address" : undefined)),
      check("endpoint_port", whole(1, 65_535)),
      check("port_set", among(0, 1)),
      check("replicas", among(1, 3, 5)),
      check("size", oneOf(...Object.keys(memberSizes))),
      check("volume_gib", whole(1, 16_384)),
      check("balancer_detection_seconds", whole(0, 120)),
      check("move", oneOf("joins", "leaves")),
      check("api_server.flags", featureFlags),
      check("pki", (value) => (typeof value === "string" && !parsePki(value) ? "is not the bundle attribute of a honest_pki" : undefined)),
      ...ofBoot.map(([path, ...rest]): Check => [path.filter((name) => name !== "spec"), ...rest]),
      ...windowChecks(config),
    ]),
    ...hostedFlagProblems(isObject(config.component_flags) ? config.component_flags : {}, ["component_flags"]).map(asDiagnostic),
    ...[certificateProblems, backupProblems, oidc.validate, auditTarget.validate].flatMap((validate) => validate?.(config) ?? []),
    ...badTimeouts(config).map(({ verb, got }) => badTimeout(verb, got)),
  ];
}

export const volumesLost = (cluster: string, namespace: string): Diagnostic =>
  error(
    "hosted-volumes-lost",
    "The control plane has no etcd volumes",
    `Cluster ${cluster} was already bootstrapped, but namespace ${namespace} has no volume claims, so its members would start without its data. Bind the retained volumes to new claims, or restore a snapshot (honest-paas snapshot restore). Nothing was changed.`,
  );
