// Validates the configuration of honest_boot, without state or cluster access.

import { auditLevels } from "../../../constructs/blueprint/api-server.js";
import { countIn } from "../../../constructs/blueprint/roster.js";
import { type Cidr, parseCidr } from "../../../constructs/spec/cidr.js";
import { parseVersion } from "../../../constructs/spec/version.js";
import { parsePki } from "../../cluster/lifecycle/boot/document.js";
import { encodings } from "../../cluster/lifecycle/boot/encode.js";
import { days } from "../../cluster/lifecycle/rollout/window.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { ObjectValue, Value } from "../../terraform/framework/value.js";
import { isObject, texts } from "../shared/decode.js";
import { textProblems } from "./validate-text.js";

export type Check = readonly [path: readonly string[], value: Value | undefined, problem: (value: Value) => string | undefined];

export const oneOf =
  (...allowed: readonly string[]) =>
  (value: Value): string | undefined =>
    typeof value === "string" && !allowed.includes(value)
      ? `is ${JSON.stringify(value)}; it must be one of ${allowed.join(", ")}`
      : undefined;

export const whole =
  (least: number, most: number) =>
  (value: Value): string | undefined =>
    typeof value === "number" && !(Number.isInteger(value) && value >= least && value <= most)
      ? `is ${value}; it must be a whole number from ${least} to ${most}`
      : undefined;

const isRange = (cidr: Cidr | null): boolean => cidr !== null && cidr.base % cidr.size === 0;
export const network = (value: Value): string | undefined =>
  typeof value === "string" && !isRange(parseCidr(value))
    ? `is ${JSON.stringify(value)}; it must be an IPv4 CIDR block, such as "10.98.0.0/16"`
    : undefined;

const component =
  (name: string) =>
  (value: Value): string | undefined =>
    ["containerd", "runc", "cni", "etcd"].includes(name) && (typeof value !== "string" || parseVersion(value))
      ? undefined
      : `has ${name} = ${JSON.stringify(value)}; the keys must be containerd, runc, cni or etcd, and the values versions such as "1.3.5"`;

const providerId = (value: Value): string | undefined =>
  typeof value === "string" && !/^[a-z][a-z0-9+.-]*:\/\/[^\s{}]*\{id\}$/.test(value.replaceAll("{zone}", "zone"))
    ? `is ${JSON.stringify(value)}; it must start with a scheme and end with {id}, such as "aws:///{zone}/{id}"`
    : undefined;

const someDay = (value: Value): string | undefined =>
  Array.isArray(value) && value.length === 0 ? "is empty, so the window would never open; omit it to allow every day" : undefined;

/** Far above the size of any node group. It keeps a mistyped range from exhausting memory. */
const mostMachines = 100_000;

function rosterProblem(roster: Value): string | undefined {
  const keys = isObject(roster) ? Object.keys(roster) : [];
  const backwards = keys.find((key) => countIn(key) === 0);
  if (backwards !== undefined)
    return `has the range ${JSON.stringify(backwards)}; the lower number must come first, as in "prod-web-a-0..9"`;
  const machines = keys.reduce((sum, key) => sum + countIn(key), 0);
  return machines > mostMachines ? `names ${machines} machines; at most ${mostMachines} are allowed` : undefined;
}

export const checked = (checks: readonly Check[]): readonly Diagnostic[] =>
  checks.flatMap(([path, value, problem]) => {
    const got = value === undefined ? undefined : problem(value);
    return got === undefined ? [] : [error("invalid-value", `Invalid value for ${path.at(-1)}`, `${path.join(".")} ${got}.`, path)];
  });

export function windowChecks(config: ObjectValue): readonly Check[] {
  const window = isObject(config.window) ? config.window : {};
  return [
    [["window", "hour"], window.hour, whole(0, 23)],
    [["window", "duration_hours"], window.duration_hours, whole(1, 24)],
    [["window", "days"], window.days, someDay],
    ...texts(window.days).map((day): Check => [["window", "days"], day, oneOf(...days)]),
  ];
}

export function validateBoot(config: ObjectValue): readonly Diagnostic[] {
  const spec = isObject(config.spec) ? config.spec : {};
  const checks: readonly Check[] = [
    [["roll"], config.roll, oneOf("one_per_apply", "in_one_apply")],
    [["roster"], config.roster, rosterProblem],
    [["encoding"], config.encoding, oneOf(...encodings)],
    [["max_unavailable"], config.max_unavailable, whole(0, 1000)],
    [["max_surge"], config.max_surge, whole(0, 1000)],
    [["repair_after_minutes"], config.repair_after_minutes, whole(1, 1440)],
    [["user_data_limit"], config.user_data_limit, whole(1, 16_777_216)],
    [["balancer_detection_seconds"], config.balancer_detection_seconds, whole(0, 120)],
    [["network_cidr"], config.network_cidr, network],
    ...Object.entries(isObject(spec.component_versions) ? spec.component_versions : {}).map(
      ([name, value]): Check => [["spec", "component_versions"], value, component(name)],
    ),
    [["spec", "role"], spec.role, oneOf("control-plane", "worker")],
    [["spec", "provider_id"], spec.provider_id, providerId],
    [["spec", "gpu_runtime"], spec.gpu_runtime, oneOf("nvidia")],
    [["spec", "endpoint_port"], spec.endpoint_port, whole(1, 65_535)],
    ...restoreChecks(config),
    ...apiServerChecks(isObject(spec.api_server) ? spec.api_server : {}),
    ...windowChecks(config),
  ];
  return [...checked(checks), ...textProblems(config), ...needsDisk(config), ...bundleProblem(config)];
}

export function apiServerChecks(given: ObjectValue): readonly Check[] {
  const check = (feature: string, field: string, problem: Check[2]): Check => {
    const settings = given[feature];
    return [["spec", "api_server", feature, field], isObject(settings) ? settings[field] : undefined, problem];
  };
  return [
    check("audit", "level", oneOf(...auditLevels)),
    // To the API server, 0 means no limit.
    check("audit", "max_size_mib", whole(1, 1024)),
    check("audit", "keep", whole(1, 100)),
    ...["encryption", "service_account"].flatMap((key) => [
      check(key, "number", whole(0, 1000)),
      check(key, "state", oneOf("create", "promote", "retire")),
    ]),
  ];
}

export function restoreChecks(config: ObjectValue): readonly Check[] {
  const spec = isObject(config.spec) ? config.spec : {};
  const restore = isObject(spec.restore) ? spec.restore : {};
  const source = isObject(config.restore_source) ? config.restore_source : {};
  const shaped = (pattern: RegExp, what: string) => (value: Value) =>
    typeof value === "string" && !pattern.test(value) ? `must be ${what}` : undefined;
  return [
    [["spec", "restore", "number"], restore.number, whole(1, 1_000_000)],
    [["spec", "restore", "sha256"], restore.sha256, shaped(/^[0-9a-f]{64}$/, "64 lowercase hex digits")],
    [["restore_source", "url"], source.url, shaped(/^https?:\/\/[^\s/]+\/\S+$/, "an http or https URL of a file")],
    [
      ["restore_source", "not_after"],
      source.not_after,
      shaped(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ$/, 'a UTC time such as "2026-12-01T18:00:00Z"'),
    ],
  ];
}

/** Without its own disk, a control plane node would start etcd on whatever it finds. */
function needsDisk(config: ObjectValue): readonly Diagnostic[] {
  const controlPlane = isObject(config.spec) && config.spec.role === "control-plane";
  if (!controlPlane || !isObject(config.late)) return [];
  return ["address", "etcd_disk"]
    .filter((name) => (isObject(config.late) ? (config.late[name] ?? null) : null) === null)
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
export function bundleProblem(config: ObjectValue): readonly Diagnostic[] {
  const pki = isObject(config.late) ? config.late.pki : undefined;
  if (typeof pki !== "string" || parsePki(pki)) return [];
  return [
    error(
      "invalid-pki-bundle",
      "Invalid PKI bundle",
      "late.pki is not a bundle of honest_pki. Set it to the bundle attribute of honest_pki, unchanged.",
      ["late", "pki"],
    ),
  ];
}
