// The errors and warnings of honest_barrier itself. Its checks and parts have their own.
import { supportedVersionsText } from "../../../constructs/spec/version.js";
import { UserError } from "../../base/user-error.js";
import { describeFailure, type Failure } from "../../clients/kube/outcome.js";
import type { NodesMissing } from "../../cluster/components/install.js";
import type { PartNotReady } from "../../cluster/components/install-parts.js";
import { describeMissing } from "../../cluster/lifecycle/membership/readiness.js";
import { type Diagnostic, error, warning } from "../../terraform/framework/diagnostic.js";
import { capital, consoleHint } from "../shared/messages.js";
import type { BarrierInput } from "./schema.js";

/** Until the first refresh after bootstrap, boot documents do not record it, and the bootstrap deadline may not have expired. */
export const secondBootstrapError = (cluster: string, names: readonly string[]): Diagnostic =>
  error(
    "second-bootstrap-refused",
    `Refusing to bootstrap cluster ${cluster} again`,
    `Its API is unreachable, and ${names.join(", ")} would start with an empty etcd disk and could bootstrap a new cluster in its place. Nothing was changed. ` +
      "If the API is only unreachable from this host, apply again when it is reachable. If the etcd disks are lost, restore a snapshot with the spec's `restore` (honest-paas snapshot restore). If there is no snapshot, run terraform destroy -refresh=false, then apply.",
  );

/** The spec still holds the snapshot's URL, and no refresh has reached the cluster since the restore. */
export const repeatedRestoreError = (cluster: string, number: number, names: readonly string[]): Diagnostic =>
  error(
    "repeated-restore-refused",
    `Refusing to restore cluster ${cluster} from the same snapshot again`,
    `Restore ${number} has completed. Now the API is unreachable, and ${names.join(", ")} would start with an empty etcd disk and could restore that snapshot again, losing all later writes. Nothing was changed. ` +
      `If most etcd disks are lost, restore the newest snapshot with restore.number = ${number + 1} (honest-paas snapshot list, then snapshot restore). ` +
      "Otherwise remove url, passphrase and notAfter from the spec's `restore`, then apply.",
  );

export const protectedError = (cluster: string): Diagnostic =>
  error(
    "deletion-protected",
    `Cluster ${cluster} is protected from deletion`,
    `honest_barrier of ${cluster} has deletion_protection = true, so nothing was deleted. To destroy the cluster, set deletion_protection = false, apply, then destroy. With the constructs, the property is deletionProtection. ` +
      "A destroy with -target for one machine or node includes honest_barrier, which depends on all of them. To remove one machine, remove it from the configuration instead.",
  );

export function notReadyError(input: BarrierInput, failure: Failure, before: boolean): Diagnostic {
  const { missing = [] } = failure as NodesMissing;
  const who = missing.length === 0 ? "" : ` These nodes are not ready: ${describeMissing(missing)}.`;
  const why = missing.length === 0 ? capital(describeFailure(failure)) : "Timed out waiting for the nodes";
  const late =
    before || missing.length > 0
      ? ""
      : " If the console shows [bootstrap-deadline-expired], the bootstrap deadline has expired: run terraform destroy, then apply (docs/guides/first-apply.md).";
  return error(
    "cluster-not-ready",
    `Cluster ${input.cluster} did not become ready`,
    `${why}.${who} Existing resources are kept, and the next apply continues from here. ${consoleHint}${late}`,
  );
}

export const unknownVersion = (version: string): Diagnostic =>
  error(
    "unknown-kubernetes-version",
    "Unknown Kubernetes version",
    `version is ${JSON.stringify(version)}. This release of honest-paas supports ${supportedVersionsText}.`,
    ["version"],
  );

export const agentsNotReporting = (input: BarrierInput, names: readonly string[]): Diagnostic =>
  warning(
    "agents-not-reporting",
    `Node agents of cluster ${input.cluster} are not reporting`,
    `All nodes are Ready, but the agents on ${names.join(", ")} have not reported. Changes that need a healthy cluster wait until they do. ${consoleHint}`,
  );

export const partNotReady = (input: BarrierInput, { part, why }: PartNotReady): Diagnostic =>
  warning("part-not-ready", `${part} in cluster ${input.cluster} is not ready yet`, `${capital(why)}. Check it with: honest-paas doctor`);

export function keepUserError(cause: unknown): UserError {
  if (cause instanceof UserError) return cause;
  throw cause;
}

export const partError = ({ message }: UserError): Diagnostic => error("part-invalid", "Cannot build a system component", message);

export const dnsNotReady = (input: BarrierInput, why: string): Diagnostic =>
  warning(
    "dns-not-ready",
    `DNS of cluster ${input.cluster} is not ready yet`,
    `${capital(why)}. The cluster is ready, but Service names do not resolve until CoreDNS is. Check it with: kubectl -n kube-system get pods -l k8s-app=kube-dns`,
  );
