// Generic resource, data source and provider classes that take their arguments as data. They set generator metadata, so that CDKTF checks
// that every resource has its provider.
import { TerraformDataSource, TerraformProvider, TerraformResource } from "cdktf";
import type { Construct } from "constructs";
import { stepsOfPath } from "../iaas/ownership.js";
import type { OverrideValue } from "./override.js";
import { providerSource, version } from "./package.js";

export interface ElementConfig {
  readonly type: string;
  /** Evaluated at synth, to include later additions. Uses snake_case, as in the provider's documentation. */
  readonly args: () => Readonly<Record<string, unknown>>;
  /** Resource addresses, evaluated at synth. */
  readonly dependsOn: () => readonly string[];
  readonly lifecycle?: {
    readonly createBeforeDestroy?: boolean;
    readonly preventDestroy?: boolean;
    readonly ignoreChanges?: readonly string[];
  };
  /** Paths of `ignoreChanges` that are ignored only while they hold the generated value. */
  readonly ignoredUnlessOverridden?: readonly string[];
  /** Expressions, evaluated at synth. */
  readonly replaceTriggeredBy?: () => readonly string[];
  readonly provider?: IProvider | undefined;
  /** Why the argument at a path cannot be overridden; undefined if it can. */
  readonly refusal?: (path: string) => string | undefined;
}

/** A Terraform provider of the stack. It is an interface because classes from two installed copies of cdktf are incompatible. */
export interface IProvider {
  readonly fqn: string;
}

/** One Terraform resource of a cluster, returned by the cluster's accessors. Use `override` to set its arguments. */
export class Element extends TerraformResource {
  constructor(
    scope: Construct,
    id: string,
    private readonly config: ElementConfig,
  ) {
    const { createBeforeDestroy, preventDestroy, ignoreChanges } = config.lifecycle ?? {};
    const lifecycle = {
      ...(createBeforeDestroy ? { createBeforeDestroy } : {}),
      ...(preventDestroy ? { preventDestroy } : {}),
      ...(ignoreChanges?.length ? { ignoreChanges: [...ignoreChanges] } : {}),
    };
    super(scope, id, {
      terraformResourceType: config.type,
      terraformGeneratorMetadata: { providerName: config.type.split("_")[0] ?? config.type },
      ...(Object.keys(lifecycle).length ? { lifecycle } : {}),
      ...(config.provider ? { provider: config.provider as TerraformProvider } : {}),
    });
  }

  /**
   * Sets an argument, named as in the documentation of the cloud's Terraform provider. Use a dotted path for nested arguments
   * ("health_check.0.interval"). A list is appended to the generated list; any other value replaces the generated one. Throws for
   * arguments that are part of the machine revision, because changing them would bypass the rolling update. Returns the element.
   */
  override(path: string, value: OverrideValue): this {
    const why = this.config.refusal?.(path);
    if (why !== undefined) throw new TypeError(`${this.node.path}: ${path} ${why}`);
    this.addOverride(path, value);
    return this;
  }

  /** The Terraform address, such as "honest_pki.demo_pki_1A2B3C4D". */
  get address(): string {
    return `${this.terraformResourceType}.${this.friendlyUniqueId}`;
  }

  override get terraformMetaArguments(): Record<string, unknown> {
    const all = [...new Set([...this.config.dependsOn(), ...(this.dependsOn ?? [])])];
    const meta = super.terraformMetaArguments;
    const triggers = this.config.replaceTriggeredBy?.() ?? [];
    const changes = { ...(triggers.length ? { replaceTriggeredBy: triggers } : {}), ...this.remainingIgnored() };
    const lifecycle = Object.keys(changes).length ? { lifecycle: { ...meta.lifecycle, ...changes } } : {};
    return { ...meta, ...lifecycle, dependsOn: all.length ? all : undefined };
  }

  /** Without this, a changed override of an argument that holds the state's ID would never reach an existing object. */
  private remainingIgnored(): { readonly ignoreChanges?: readonly string[] } {
    const overridden = (this.config.ignoredUnlessOverridden ?? []).filter(
      (path) => stepsOfPath(path).reduce((at, step) => at?.[step], this.rawOverrides) !== undefined,
    );
    const ignored = this.lifecycle?.ignoreChanges;
    return overridden.length && Array.isArray(ignored) ? { ignoreChanges: ignored.filter((path) => !overridden.includes(path)) } : {};
  }

  protected override synthesizeAttributes(): Record<string, unknown> {
    return { ...this.config.args() };
  }
}

/** A data source, such as the lookup of a network by name. */
export class DataElement extends TerraformDataSource {
  constructor(
    scope: Construct,
    id: string,
    private readonly config: Pick<ElementConfig, "type" | "args" | "dependsOn" | "provider">,
  ) {
    super(scope, id, {
      terraformResourceType: config.type,
      terraformGeneratorMetadata: { providerName: config.type.split("_")[0] ?? config.type },
      ...(config.provider ? { provider: config.provider as TerraformProvider } : {}),
    });
  }

  /** "data.openstack_networking_network_v2.demo_external_1A2B3C4D" */
  get address(): string {
    return `data.${this.terraformResourceType}.${this.friendlyUniqueId}`;
  }

  override get terraformMetaArguments(): Record<string, unknown> {
    const all = [...new Set([...this.config.dependsOn(), ...(this.dependsOn ?? [])])];
    return { ...super.terraformMetaArguments, dependsOn: all.length ? all : undefined };
  }

  protected override synthesizeAttributes(): Record<string, unknown> {
    return { ...this.config.args() };
  }
}

export interface ProviderElementConfig {
  readonly type: string;
  readonly source: string;
  readonly version: string;
  readonly alias?: string | undefined;
  readonly args: Readonly<Record<string, unknown>>;
}

export class ProviderElement extends TerraformProvider {
  private readonly aliasName: string | undefined;

  constructor(
    scope: Construct,
    id: string,
    private readonly config: ProviderElementConfig,
  ) {
    super(scope, id, {
      terraformResourceType: config.type,
      terraformGeneratorMetadata: { providerName: config.type, providerVersion: config.version },
      terraformProviderSource: config.source,
    });
    this.aliasName = config.alias;
  }

  /** The base class's accessor is always undefined; resources would then get the provider without an alias. */
  override get alias(): string | undefined {
    return this.aliasName;
  }
  override set alias(_: string | undefined) {
    throw new Error("a provider's alias cannot be changed; pass it to the constructor");
  }

  protected override synthesizeAttributes(): Record<string, unknown> {
    return { ...this.config.args };
  }
}

export const honestProviderConfig = (args: Readonly<Record<string, unknown>>, alias?: string): ProviderElementConfig => ({
  type: "honest",
  source: providerSource,
  version,
  alias,
  args,
});
