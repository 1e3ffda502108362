// The Cluster construct: a Kubernetes cluster in which every cloud resource is a resource of the Terraform plan.

import { Aspects, type ITerraformDependable } from "cdktf";
import { Construct, Dependable } from "constructs";
import { build } from "../blueprint/build.js";
import { balancerId, networkId } from "../blueprint/network.js";
import { betterKnown, unhonoured } from "../iaas/capabilities.js";
import { type ClusterCost, estimateCost, estimateNodeGroupCost } from "../iaas/cost/estimate.js";
import { gatewayArgs } from "../iaas/gateway.js";
import { barrierName, pkiName } from "../iaas/honest-resources.js";
import { clusterUrl } from "../iaas/map.js";
import type { Mapping } from "../iaas/mapping.js";
import { stateTagPaths } from "../iaas/ownership.js";
import { mappingOf } from "../iaas/registry.js";
import { type Arg, isRef, isText, type VendorResource } from "../iaas/resource.js";
import { inCamel } from "../spec/casing.js";
import type {
  AddonProps,
  ClusterSpec,
  NodeGroupProps,
  ShardAccessProps,
  ShardGatewayProps,
  ClusterProps as SpecProps,
} from "../spec/gen/spec.js";
import { sizeProblems } from "../spec/limits.js";
import { normalize } from "../spec/normalize.js";
import { parse } from "../spec/parse.js";
import { type Problem, wordProblem } from "../spec/problem.js";
import { clusterSchema } from "../spec/schema.js";
import { Addon } from "./addon.js";
import { ClusterModel } from "./cluster-model.js";
import { unusableIds } from "./construct-ids.js";
import { ControlPlaneElements } from "./control-plane.js";
import { DependencyAspect } from "./dependency-aspect.js";
import { DataElement, Element, type IProvider, ProviderElement } from "./element.js";
import { joinApp } from "./neighbors.js";
import { NodeGroup } from "./node-group.js";
import { type OidcIssuer, oidcIssuerOf } from "./oidc-issuer.js";
import { clustersOf, Outputs } from "./outputs.js";
import { refusal } from "./override.js";
import { HonestProvider, providerIn } from "./provider.js";
import { renderArgs, withTokens } from "./render.js";
import { SpecError } from "./spec-error.js";
import { asStored } from "./stored-text.js";
import { withReferences } from "./tokens.js";
import { warnAtSynth } from "./warn.js";

export interface ClusterProps extends SpecProps {
  /**
   * The honest provider to use, if the stack has several.
   * @default - the stack's "honest" provider; created if there is none
   */
  readonly provider?: IProvider | undefined;
  /**
   * The cloud's Terraform provider to use, if the stack has several.
   * @default - the stack's provider of that type without an alias; created if there is none
   */
  readonly cloudProvider?: IProvider | undefined;
}

/** A reference to a cluster, whether or not this app creates it. */
export interface ICluster extends ITerraformDependable {
  /** Name of the cluster. */
  readonly clusterName: string;
  /** URL of the Kubernetes API. */
  readonly clusterEndpoint: string;
}

/** A Kubernetes cluster. The constructor throws a `SpecError` that lists all problems if the properties are invalid. */
export class Cluster extends Construct implements ICluster {
  /** Name of the cluster: the `name` property, or the construct ID if it is omitted. */
  readonly clusterName: string;
  /** URL at which the host that runs Terraform reaches the Kubernetes API. It is a token if the cloud assigns the address. */
  readonly clusterEndpoint: string;

  private readonly model: ClusterModel;
  private readonly mapping: Mapping;
  private readonly providers: { readonly honest: IProvider; readonly cloud: IProvider };
  private readonly elements = new Map<string, Element | DataElement>();
  private readonly textWarnings: Problem[] = [];
  private readonly machines = new Map<string, Map<string, Element>>();

  constructor(scope: Construct, id: string, props: ClusterProps) {
    super(scope, id);
    const { provider, cloudProvider, ...spec } = props;
    this.model = new ClusterModel({ name: id, ...this.asInput(spec) }, (input) => this.parsed(input));
    const { name, access } = this.model.spec;
    const mapping = mappingOf(this.model.spec);
    this.mapping = mapping;
    this.clusterName = name;
    this.registerName(name);
    this.providers = this.providersOf(mapping, provider, cloudProvider);
    this.render(Object.keys(this.model.spec.node_groups), this.model.all.values());
    this.clusterEndpoint = this.asString(clusterUrl(this.model.spec, build(this.model.spec), mapping));
    const collisions = joinApp(this, () => this.model.spec);
    warnAtSynth(this, () =>
      [...betterKnown(this.model.spec, mapping), ...collisions(), ...this.textWarnings].map((problem) => wordProblem(inCamel(problem))),
    );
    // Aspects run first at synth, so a conflict between node groups is thrown as a plain SpecError.
    Aspects.of(this).add({ visit: (construct) => construct === this && this.render([], this.model.all.values()) });
    Aspects.of(this).add(new DependencyAspect());
    // A dependency on the cluster is a dependency on honest_barrier (the cluster is ready), not on each resource.
    Dependable.implement(this, { dependencyRoots: [this.element(barrierName)] });
    if (mapping.standIn !== undefined) return;
    new Outputs(this, "outputs", {
      cluster: name,
      endpoint: this.clusterEndpoint,
      serverName: withTokens(access.server_name, undefined),
      addressOf: (resource) => this.element(resource).address,
      cost: this.model.spec.pricing && (() => this.estimatedMonthlyCost),
      issuer: this.oidcIssuer,
      boots: () =>
        [...this.model.all.values()]
          .filter((r) => ["honest_boot", "honest_machine_pool", "honest_hosted_control_plane"].includes(r.type))
          .map((r) => r.name),
    });
  }

  /** The complete spec in snake_case, with all defaults filled in. A field that depends on a token is a token. */
  get spec(): ClusterSpec {
    return withTokens(this.model.spec, clusterSchema);
  }

  /** The cost of the cluster with the node groups added so far, at the prices in `pricing`; null without them. It is not a token. */
  get estimatedMonthlyCost(): ClusterCost | null {
    return estimateCost(this.model.spec);
  }

  /** Reference to the cluster's `honest_barrier`, so that `dependsOn: [cluster]` waits until the nodes are Ready. */
  get fqn(): string {
    return this.element(barrierName).fqn;
  }

  /** PEM CA certificates to verify the API server's certificate. It is a token, and changes during a CA rotation. */
  get clusterCaBundle(): string {
    return this.element(pkiName).getStringAttribute("ca_bundle");
  }

  /** Endpoint and CAs, as tokens, for a `Shard`. It includes the key that signs administrators' certificates. */
  get adminAccess(): ShardAccessProps {
    const of = (attribute: string): string => this.element(pkiName).getStringAttribute(attribute);
    const serverName = withTokens(this.model.spec.access.server_name, undefined) ?? undefined;
    const keys = { caBundle: of("ca_bundle"), clientCaCert: of("client_ca_cert"), clientCaKey: of("client_ca_key") };
    return { endpoint: this.clusterEndpoint, serverName, ...keys };
  }

  /** The control plane nodes as the gateway of a `Shard`; null if the control plane is hosted. */
  get gateway(): ShardGatewayProps | null {
    const found = gatewayArgs(this.model.spec, build(this.model.spec));
    if (found === null) return null;
    const id = (arg: Arg): string | undefined => (arg === null ? undefined : this.asString(arg));
    const { addresses, cidr, cluster } = found;
    return { ...withTokens({ addresses, cidr, cluster }, undefined), networkId: id(found.network_id), subnetId: id(found.subnet_id) };
  }

  /** The issuer of service account tokens and its documents; null without `workloadIdentity.issuerUrl`. */
  get oidcIssuer(): OidcIssuer | null {
    return oidcIssuerOf(this.model.spec, (resource, name) => this.element(resource).getStringAttribute(name));
  }

  /** The resources of one control plane node, by its letter ("a" to "e"). Use it to `override` their arguments. */
  controlPlane(letter: string): ControlPlaneElements {
    const of = (part: string) => this.blockElement(`cp/${letter}/${part}`);
    return new ControlPlaneElements(of, () => this.resourcesOf(`cp/${letter}`));
  }

  /** The machine resources of a node group, keyed by "ZONE/ORDINAL". Empty if the group does not exist. */
  machinesOf(group: string): ReadonlyMap<string, Element> {
    return new Map(this.machines.get(this.model.poolOf(group)));
  }

  /** The load balancer resource of the API endpoint. */
  get balancer(): Element {
    return this.blockElement(balancerId);
  }

  /** The network resource. Throws if the cluster uses an existing network. */
  get network(): Element {
    return this.blockElement(networkId);
  }

  /** The cluster's resources under a path, such as "cp/a", "endpoint", "firewall/etcd" or "shared", keyed by name. */
  resourcesOf(path: string): ReadonlyMap<string, Element> {
    const inside = (name: string) => name === path || name.startsWith(`${path}/`) || name.startsWith(`${path}-`);
    return new Map(this.managedElements().filter(([name]) => inside(name)));
  }

  /**
   * Adds a node group. Removing the call drains the group's nodes and deletes their machines. Throws a `SpecError` if the group is
   * invalid. In a cluster of more than 64 groups, a conflict between groups may be thrown by a later call or by synth.
   */
  addNodeGroup(name: string, props: NodeGroupProps): NodeGroup {
    if (this.model.hasGroup(name))
      throw new SpecError(this.node.path, [
        {
          code: "name.duplicate",
          path: ["node_groups", name],
          message: "is already the name of a node group",
          got: name,
          fix: "use another name",
        },
      ]);
    const { node_groups: own } = this.asInput({ nodeGroups: { [name]: props } });
    this.render([name], this.model.addGroup(name, (own as Readonly<Record<string, unknown>>)[name]));
    return this.group(name);
  }

  /**
   * Adds an addon: from the catalogue by its name, or from `chart`, `manifest` or `source`. It replaces no machine. Removing the call
   * deletes the addon's objects. Throws a `SpecError` if the addon is invalid.
   */
  addAddon(name: string, props: AddonProps = {}): Addon {
    if (Object.hasOwn(this.model.spec.addons, name))
      throw new SpecError(this.node.path, [
        { code: "name.duplicate", path: ["addons", name], message: "is already the name of an addon", got: name, fix: "use another name" },
      ]);
    const { addons: own } = this.asInput({ addons: { [name]: props } });
    this.render([], this.model.addAddon(name, (own as Readonly<Record<string, unknown>>)[name]));
    return this.addon(name);
  }

  /** With CDKTF's tokens for references. An expression written as text would be escaped by whatever takes it next. */
  private asString(arg: Arg): string {
    if (isText(arg)) return arg.parts.map((part) => this.asString(part as Arg)).join("");
    return isRef(arg) ? this.element(arg.resource).getStringAttribute(arg.attribute) : withTokens(String(arg), undefined);
  }

  private addon(name: string): Addon {
    const addons = this.folder(["addon"]);
    return (addons.node.tryFindChild(name) as Addon | undefined) ?? new Addon(addons, name);
  }

  private asInput(spec: Readonly<Record<string, unknown>>): Readonly<Record<string, unknown>> {
    const excess = sizeProblems(spec);
    if (excess.length) throw new SpecError(this.node.path, excess);
    const { input, problems } = withReferences(spec);
    const stored = asStored(input);
    if (problems.length || stored.problems.length) throw new SpecError(this.node.path, [...problems, ...stored.problems]);
    this.textWarnings.push(...stored.warnings);
    return stored.value;
  }

  private parsed(input: unknown): ClusterSpec {
    const { spec, problems } = parse(input);
    const all = problems ?? [...unhonoured(spec, mappingOf(spec)), ...unusableIds(spec)];
    if (spec === undefined || all.length) throw new SpecError(this.node.path, all);
    return spec;
  }

  private registerName(name: string): void {
    const known = clustersOf(this);
    if (known.includes(name))
      throw new SpecError(this.node.path, [
        {
          code: "name.duplicate",
          path: ["name"],
          message: "is already the name of another cluster in this stack",
          got: name,
          fix: "use another name",
        },
      ]);
    known.push(name);
  }

  /** Elements are only ever added. They read their arguments lazily, at synth. */
  private render(groups: readonly string[], resources: Iterable<VendorResource>): void {
    for (const name of groups) this.group(name);
    for (const resource of resources) {
      if (this.elements.has(resource.name)) continue;
      if (resource.name.startsWith("addon/")) this.addon(resource.name.split("/")[1] ?? "");
      const element = this.createElement(resource);
      this.elements.set(resource.name, element);
      const [, group, key] = /^group\/([^/]+)\/(.+)\/machine$/.exec(resource.name) ?? [];
      if (group === undefined || key === undefined || !(element instanceof Element)) continue;
      this.machines.set(group, (this.machines.get(group) ?? new Map<string, Element>()).set(key, element));
    }
  }

  private group(name: string): NodeGroup {
    const groups = this.folder(["group"]);
    const id = this.model.poolOf(name);
    return (
      (groups.node.tryFindChild(id) as NodeGroup | undefined) ??
      new NodeGroup(groups, name, id, () => estimateNodeGroupCost(this.model.spec, name))
    );
  }

  private folder(path: readonly string[]): Construct {
    return path.reduce((at: Construct, id) => (at.node.tryFindChild(id) as Construct | undefined) ?? new Construct(at, id), this);
  }

  private managedElements(): readonly (readonly [string, Element])[] {
    return [...this.elements].flatMap(([name, element]) => (element instanceof Element ? [[name, element] as const] : []));
  }

  private blockElement(name: string): Element {
    const found = this.elements.get(name);
    if (found instanceof Element) return found;
    const near = [...this.resourcesOf(name.split("/").slice(0, -1).join("/") || name).keys()];
    throw new TypeError(
      `the cluster ${this.clusterName} has no resource ${name} on the cloud "${this.mapping.name}"; related resources: ${near.join(", ") || "none"}`,
    );
  }

  private providersOf({ provider: vendor }: Mapping, honest: IProvider | undefined, cloud: IProvider | undefined) {
    const own = () => honest ?? providerIn(this, "honest", (stack) => new HonestProvider(stack, "honest"));
    if (vendor === null) return { honest: own(), cloud: own() };
    const { type, source, version, args } = vendor;
    const cloudDefault = () =>
      providerIn(this, type, (stack) => {
        const settings = renderArgs(args(this.model.spec), (resource) => this.element(resource).address);
        return new ProviderElement(stack, type, { type, source, version, args: settings });
      });
    // A preview has no honest_* resources, so `provider` refers to its only provider.
    const preview = this.mapping.standIn !== undefined;
    if (preview) {
      const only = honest ?? cloud ?? cloudDefault();
      return { honest: only, cloud: only };
    }
    return { honest: own(), cloud: cloud ?? cloudDefault() };
  }

  private createElement(resource: VendorResource): Element | DataElement {
    const { name, type, lifecycle, data } = resource;
    const path = name.split("/");
    const now = () => this.resource(name);
    const scope = this.folder(path.slice(0, -1));
    const id = path.at(-1) ?? name;
    const common = {
      type,
      args: () => ({ ...renderArgs(now().args, (other) => this.element(other).address), ...(name === barrierName ? this.comment() : {}) }),
      dependsOn: () => (now().dependsOn ?? []).map((other) => this.element(other).address),
      provider: type.startsWith("honest_") ? this.providers.honest : this.providers.cloud,
    };
    if (data) return new DataElement(scope, id, common);
    return new Element(scope, id, {
      ...common,
      ...(lifecycle ? { lifecycle } : {}),
      ignoredUnlessOverridden: stateTagPaths(resource),
      replaceTriggeredBy: () =>
        (now().lifecycle?.replaceTriggeredBy ?? []).map(({ resource, attribute }) => `${this.element(resource).address}.${attribute}`),
      refusal: (path) => refusal(path, this.model.outline(name) ?? now(), this.mapping),
    });
  }

  /** Embeds the spec for `honest-paas handover`. Terraform ignores the "//" key. */
  private comment(): Readonly<Record<string, unknown>> {
    return { "//": { honest_paas: { spec: withTokens(normalize(this.model.input), clusterSchema) } } };
  }

  private resource(name: string): VendorResource {
    const found = this.model.all.get(name);
    if (!found) throw new TypeError(`the cluster ${this.clusterName} has no resource ${name}`);
    return found;
  }

  private element(name: string): Element | DataElement {
    const found = this.elements.get(name);
    if (!found) throw new TypeError(`the cluster ${this.clusterName} has no element ${name}`);
    return found;
  }
}
