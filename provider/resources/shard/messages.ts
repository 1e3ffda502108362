// Messages of honest_shard and honest_hosted_slot.

import { describeFailure, type Failure } from "../../clients/kube/outcome.js";
import type { Refusal } from "../../cluster/hosted/shard/admission.js";
import { type Diagnostic, error, warning } from "../../terraform/framework/diagnostic.js";
import { version } from "../../version.js";
import { capital } from "../shared/messages.js";

export const managementUnreadable = (shard: string, endpoint: string, failure: Failure): Diagnostic =>
  warning(
    "shard-unreadable",
    `Shard ${shard} could not be read`,
    `${capital(describeFailure(failure))}. The state is unchanged. Hosted control planes keep serving, but cannot be changed until the host that runs Terraform can reach ${endpoint}.`,
  );

export const newerShardError = (shard: string, written: string): Diagnostic =>
  error(
    "shard-newer",
    `Shard ${shard} needs a newer honest-paas`,
    `The shard was last changed by honest-paas ${written}, and this is ${version}. Nothing was changed. Upgrade honest-paas to ${written} or later.`,
  );

export function refusalError(refusal: Refusal, shard: string, cluster: string, kubernetes: string): Diagnostic {
  const elsewhere = "Set control_plane.hosted.shard to another shard (honest-paas fleet place chooses one)";
  switch (refusal.kind) {
    case "no-shard":
      return error(
        "shard-not-found",
        `Shard ${shard} does not exist`,
        `The management cluster in control_plane.hosted.shard of cluster ${cluster} has no such shard. Apply its honest_shard first.`,
      );
    case "newer-shard":
      return newerShardError(shard, refusal.shardVersion);
    case "not-open":
      return error(
        "shard-not-open",
        `Shard ${shard} takes no new clusters`,
        `Its state is "${refusal.state}". ${elsewhere}, or open this one.`,
      );
    case "full":
      return error(
        "shard-full",
        `Shard ${shard} is full`,
        `Its capacity is ${refusal.capacity}, and no slot is free for cluster ${cluster}. ${elsewhere}, or raise the capacity (at most 500).`,
      );
    case "version":
      return error(
        "shard-version-not-offered",
        `Shard ${shard} does not offer Kubernetes ${kubernetes}`,
        `It offers ${refusal.offered.join(", ")}. Set version of cluster ${cluster} to one of these, or add it to the shard's versions.`,
      );
    case "name-taken":
      return error(
        "shard-name-taken",
        `Shard ${shard} already hosts a cluster named ${cluster}`,
        "That cluster belongs to another Terraform state, and was not changed. Use another name or another shard.",
      );
    case "itself":
      return error(
        "shard-hosts-itself",
        `Cluster ${cluster} cannot host its own control plane`,
        `Shard ${shard} is in this very cluster, which could then never start again. Use a shard of another cluster.`,
      );
    default:
      return refusal satisfies never;
  }
}
