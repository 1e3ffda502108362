// What the agent of a control plane node reports about its API server's issuers, keys and audit log. Pure.
import type { KeyStage } from "../../../../constructs/blueprint/api-server.js";
import { type KubeObject, prefix } from "../../../clients/kube/object.js";
import { rotationStates } from "../../../clients/pki/rotation.js";
import { annotation, moment, number, record, string } from "./node-status.js";

const apiServerAnnotation = `${prefix}api-server`;

export interface ApiServerReport {
  /** When the machine got its boot document, in milliseconds since the epoch. */
  readonly since: number | null;
  readonly encryption: KeyStage | null;
  readonly service_account: KeyStage | null;
  readonly oidc: {
    /** Identifies the configuration that the agent has finished with, successfully or not. */
    readonly digest: string | null;
    /** The issuers that the API server has loaded, by name. */
    readonly issuers: readonly string[];
  } | null;
  readonly audit: { readonly level: string; readonly uploaded_at: string | null } | null;
  /** Sentences without a final period. */
  readonly problems: readonly string[];
}

const strings = (value: unknown): readonly string[] => (Array.isArray(value) ? value.flatMap((item) => string(item) ?? []) : []);

function stageOf(value: unknown): KeyStage | null {
  const count = number(record(value).number);
  const state = rotationStates.find((one) => one === record(value).state);
  return count === null || state === undefined ? null : { number: count, state };
}

/** null for a worker, and for an API server without any of these features. */
export function apiServerReport(node: KubeObject): ApiServerReport | null {
  const report = annotation(node, apiServerAnnotation);
  if (report?.since === undefined) return null;
  const oidc = record(report.oidc);
  const audit = record(report.audit);
  return {
    since: moment(report.since),
    encryption: stageOf(report.encryption),
    service_account: stageOf(report.service_account),
    oidc: report.oidc ? { digest: string(oidc.digest), issuers: strings(oidc.issuers) } : null,
    audit: report.audit ? { level: string(audit.level) ?? "", uploaded_at: string(audit.uploaded_at) } : null,
    problems: strings(report.problems),
  };
}
