// The hosted parts of a control plane, as a Terraform state records them. Pure.
import { canonicalCertificates, canonicalPrivateKey } from "../../../../constructs/spec/content/pem.js";
import { memberLetters, memberName } from "../../../../constructs/spec/hosted-names.js";
import type { State } from "../../../terraform/runner/state.js";
import type { ClusterAccess } from "../../access/access.js";
import { record, string } from "../../lifecycle/facts/node-status.js";

type Attributes = Readonly<Record<string, unknown>>;

export interface HostedReport {
  readonly shard: string;
  /** In the management cluster. */
  readonly namespace: string;
  readonly members: readonly string[];
  /** The control plane is moving to or from this shard. */
  readonly moving: boolean;
}

export const attributesIn = ({ resources }: State, type: string): readonly Attributes[] =>
  resources
    .filter((resource) => resource.mode === "managed" && resource.type === type)
    .flatMap(({ instances }) => instances.flatMap(({ attributes = {}, deposed }) => (deposed === undefined ? [attributes] : [])));

/** The `access` of an honest_shard or honest_hosted_slot. */
export function managementAccess(shard: string, { access }: Attributes): ClusterAccess {
  const text = (name: string): string => string(record(access)[name]) ?? "";
  return {
    cluster: shard,
    endpoint: text("endpoint"),
    caBundle: canonicalCertificates(text("ca_bundle")),
    clientCaCert: canonicalCertificates(text("client_ca_cert")),
    clientCaKey: canonicalPrivateKey(text("client_ca_key")),
    serverName: text("server_name") || null,
  };
}

/** Empty for a dedicated control plane; two during a move between shards. */
export const hostedIn = (state: State, cluster: string): readonly { readonly report: HostedReport; readonly access: ClusterAccess }[] =>
  attributesIn(state, "honest_hosted_slot")
    .filter((slot) => slot.cluster === cluster)
    .map((slot) => {
      const shard = String(slot.shard);
      const members = memberLetters.slice(0, Number(slot.replicas)).map((letter) => memberName(cluster, shard, letter));
      return {
        report: { shard, namespace: String(slot.namespace), members, moving: slot.moving === true },
        access: managementAccess(shard, slot),
      };
    });

/** The members whose update waits for the maintenance window, with their next revision. */
export const pendingMembersIn = (state: State, cluster: string): readonly { name: string; pool: string; release: string }[] =>
  attributesIn(state, "honest_hosted_control_plane")
    .filter((plane) => plane.cluster === cluster)
    .flatMap(({ shard, pending, pending_count }) =>
      memberLetters
        .slice(0, Number(pending_count ?? 0))
        .map((letter) => ({ name: memberName(cluster, String(shard), letter), pool: "hosted", release: string(pending) ?? "" })),
    );
