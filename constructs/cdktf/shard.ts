// The Shard construct: room for hosted control planes in a management cluster.
import { TerraformStack, Token } from "cdktf";
import { Construct } from "constructs";
import { literal } from "../iaas/terraform-text.js";
import type { ShardAccessProps, ShardGatewayProps, ShardHandleProps } from "../spec/gen/spec.js";
import type { Problem } from "../spec/problem.js";
import { shardProblems } from "../spec/rules/shard.js";
import { choice } from "../spec/spellings.js";
import type { Cluster } from "./cluster.js";
import { DependencyAspect } from "./dependency-aspect.js";
import { Element, type IProvider } from "./element.js";
import { HonestProvider, providerIn } from "./provider.js";
import { SpecError } from "./spec-error.js";

/** Prices of hosted control planes from a date on. Amounts are decimal strings. */
export interface ShardPriceProps {
  /** The first day, as "2026-12-01" (UTC). */
  readonly validFrom: string;
  /** ISO 4217 code, such as "EUR". */
  readonly currency: string;
  /** For each cluster and hour. */
  readonly baseHour: string;
  /** For each core that is used for an hour. */
  readonly cpuCoreHour: string;
  /** For each GiB of working set that is held for an hour. */
  readonly memoryGibHour: string;
  /** For each provisioned GiB and hour. */
  readonly diskGibHour: string;
  /** The price of a control plane machine, which caps a cluster's bill. */
  readonly dedicatedMemberHour: string;
}

/** A bucket on any S3-compatible server. */
export interface ShardBucketProps {
  /** URL at which pods reach the server, such as "https://s3.example.com". */
  readonly endpoint: string;
  readonly bucket: string;
  /** @default - none */
  readonly prefix?: string | undefined;
  /** @default "us-east-1" */
  readonly region?: string | undefined;
  readonly accessKeyId: string;
  readonly secretAccessKey: string;
  /** @default - none: the keys are not temporary */
  readonly sessionToken?: string | undefined;
  /**
   * PEM certificates of the CAs to trust for the server.
   * @default - the public CAs
   */
  readonly ca?: string | undefined;
}

export interface ShardProps {
  /**
   * 1 to 16 characters of a-z, 0-9 and dashes. A change replaces the shard, which is refused while it has clusters.
   * @default - the construct ID
   */
  readonly name?: string | undefined;
  /**
   * The management cluster. It needs `cloudIntegration` for volumes.
   * @default - none; `access` and `gateway` are then required
   */
  readonly cluster?: Cluster | undefined;
  /**
   * How the host that runs Terraform reaches the management cluster.
   * @default - `cluster.adminAccess`
   */
  readonly access?: ShardAccessProps | undefined;
  /**
   * The management nodes to which the clusters' load balancers forward.
   * @default - `cluster.gateway`: its control plane nodes
   */
  readonly gateway?: ShardGatewayProps | undefined;
  /**
   * StorageClass of the etcd volumes. A change applies to volumes created afterwards.
   * @default - the management cluster's default class
   */
  readonly storageClass?: string | undefined;
  /**
   * Labels of the nodes that run members. A change applies to each cluster at its next apply.
   * @default - any node
   */
  readonly nodeSelector?: Readonly<Record<string, string>> | undefined;
  /**
   * The most clusters, up to 500. Lowering it removes no cluster.
   * @default 500
   */
  readonly capacity?: number | undefined;
  /**
   * Kubernetes versions that clusters may be created with or upgraded to, such as "1.36" or "1.36.3".
   * @default - all supported versions
   */
  readonly versions?: readonly string[] | undefined;
  /**
   * IPv4 CIDR ranges that members may connect to, such as that of the backup target. A change applies to each cluster at its next apply.
   * @default - none
   */
  readonly egressCidrs?: readonly string[] | undefined;
  /**
   * "closed" and "draining" take no new clusters, and "draining" marks the shard to be emptied.
   * @default "open"
   */
  readonly state?: "open" | "closed" | "draining" | undefined;
  /**
   * Prices for `honest-paas usage`.
   * @default - none: usage is measured, but not priced
   */
  readonly pricing?: readonly ShardPriceProps[] | undefined;
  /**
   * Where the meter uploads each closed day of usage, unencrypted. Updated in place.
   * @default - none: all days stay in the management cluster
   */
  readonly backupTarget?: { readonly s3: ShardBucketProps } | undefined;
  /**
   * The honest provider to use, if the stack has several.
   * @default - the stack's "honest" provider; created if there is none
   */
  readonly provider?: IProvider | undefined;
}

const isKnown = (value: unknown): boolean => !Token.isUnresolved(value);
const known = <T>(value: T | undefined): T | null => (value !== undefined && isKnown(value) ? value : null);
const knownItems = (list: readonly string[] = []): readonly string[] => (isKnown(list) ? list.filter(isKnown) : []);

/** Properties as Terraform arguments: names in snake_case, and text that stays text. `isMap`: the user chose the keys. */
function asArgs(value: unknown, isMap = false): unknown {
  if (!isKnown(value)) return value;
  if (typeof value === "string") return literal(value);
  if (Array.isArray(value)) return value.map((item) => asArgs(item));
  if (typeof value !== "object" || value === null) return value;
  const nameOf = (key: string): string => (isMap ? literal(key) : key.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`));
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [nameOf(key), asArgs(item, key === "nodeSelector")]));
}

const required = (field: string, fix: string): Problem => ({ code: "field.missing", path: [field], message: "is required", fix });

/** A shard of a management cluster. The constructor throws a `SpecError` if the properties are invalid. */
export class Shard extends Construct {
  /** The value for `controlPlane.hosted.shard` of a cluster, in this stack or another of the app. */
  readonly handle: ShardHandleProps;
  /** The `honest_shard` resource. */
  readonly resource: Element;

  constructor(scope: Construct, id: string, props: ShardProps) {
    super(scope, id);
    const { name = id, cluster, access = cluster?.adminAccess, gateway = cluster?.gateway, provider, ...settings } = props;
    if (!access || !gateway)
      throw new SpecError(this.node.path, [
        required(
          access ? "gateway" : "access",
          "set cluster to a management cluster with a dedicated control plane, or set access and gateway",
        ),
      ]);
    const state = known(settings.state);
    const problems = shardProblems({
      name,
      gateway: { addresses: knownItems(gateway.addresses), cidr: known(gateway.cidr) },
      capacity: known(settings.capacity),
      state: state && choice(["open", "closed", "draining"])(state),
      versions: knownItems(settings.versions).map((version) => version.trim().replace(/^v/i, "")),
      // honest_shard accepts more spellings, and judges them.
      egress_cidrs: [],
    });
    if (problems.length > 0) throw new SpecError(this.node.path, problems);
    this.resource = new Element(this, "shard", {
      type: "honest_shard",
      args: () => asArgs({ name, access, gateway, ...settings }) as Readonly<Record<string, unknown>>,
      dependsOn: () => [],
      provider: provider ?? providerIn(this, "honest", (stack) => new HonestProvider(stack, "honest")),
    });
    if (cluster && TerraformStack.of(cluster) === TerraformStack.of(this)) {
      this.node.addDependency(cluster);
      new DependencyAspect().visit(this.resource);
    }
    // Read from the resource, so that a cluster is created after the shard and destroyed before it.
    const from = (attribute: string): string => this.resource.getStringAttribute(`handle.access.${attribute}`);
    const keys = { caBundle: from("ca_bundle"), clientCaCert: from("client_ca_cert"), clientCaKey: from("client_ca_key") };
    this.handle = { name, access: { ...access, ...keys }, gateway };
  }
}
