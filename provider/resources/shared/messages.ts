// Messages that several resources share. Terraform folds warnings with equal summaries into one.

import { type Problem, wordProblem } from "../../../constructs/spec/problem.js";
import { describeFailure, type Failure } from "../../clients/kube/outcome.js";
import { type Diagnostic, error, warning } from "../../terraform/framework/diagnostic.js";

export const consoleHint =
  'Each machine logs its boot steps to its serial console, in lines that start with "honest:" ' +
  "(local: docker logs MACHINE; OpenStack: openstack console log show MACHINE; AWS and K2: aws ec2 get-console-output --instance-id ID).";

export const unreachableWarning = (cluster: string, endpoint: string, failure: Failure): Diagnostic =>
  warning(
    "cluster-unreadable",
    `Cluster ${cluster} could not be read`,
    `${capital(describeFailure(failure))}. The state is unchanged, and no resource is treated as deleted. ` +
      `Changes that need a healthy cluster wait until the host that runs Terraform can reach ${endpoint}.`,
  );

export const versionRefused = (cluster: string, problem: Problem, path: readonly string[]): Diagnostic =>
  error(
    "version-change-refused",
    "Unsupported Kubernetes version change",
    `Cluster ${cluster}, ${wordProblem(problem)}. The cluster was not changed.`,
    path,
  );

export const capital = (sentence: string): string => sentence.charAt(0).toUpperCase() + sentence.slice(1);

/** A problem that a rule of the spec found in an attribute. */
export function asDiagnostic({ path, message, got, allowed, fix }: Problem): Diagnostic {
  const more = [got === undefined ? [] : `Got: ${JSON.stringify(got)}.`, allowed ? `Allowed: ${allowed}.` : [], fix ? `Fix: ${fix}.` : []];
  return error("invalid-value", `Invalid value for ${path.at(-1)}`, [`${path.join(".")} ${message}.`, ...more.flat()].join(" "), path);
}

/** For a rule that an attribute's declaration cannot express. `problem` continues a sentence that starts with the attribute. */
export const invalidValue = (path: readonly string[], problem: string): Diagnostic =>
  error("invalid-value", `Invalid value for ${path.at(-1)}`, `${path.join(".")} ${problem}.`, path);
