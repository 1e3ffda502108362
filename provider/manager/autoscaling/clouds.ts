// The manager's clients of the pools' clouds, with their last lists and the instance types that they have described.
import type { CloudAccess, CloudMachine, CloudResult, InstanceTypeInfo, MachineCloud } from "../../clouds/shared/machines.js";
import type { PoolDocument } from "../../cluster/autoscaling/document.js";
import type { Listing } from "./world.js";

/** Hetzner allows one request a second on average, for the whole project. */
const listEveryMs = { busy: 5_000, idle: 30_000, failed: 5_000 } as const;
const describeAgainMs = 30_000;

const toListing = (all: readonly CloudMachine[], at: number): Listing => ({
  machines: all.filter(({ state }) => state !== "terminated"),
  terminated: all.filter(({ state }) => state === "terminated"),
  at,
});

/** One client. Pools with the same access share it, and so share each list. */
export class CloudView {
  private listing: Listing | undefined;
  private askedAt = Number.NEGATIVE_INFINITY;
  private pauseMs = 0;
  private readonly types = new Map<string, { readonly result: CloudResult<InstanceTypeInfo>; readonly at: number }>();
  /** Why the last list failed. */
  error: string | undefined;

  constructor(readonly cloud: MachineCloud) {}

  /** `busy`: a machine is being created or deleted. */
  async refresh(busy: boolean, now: number, signal: AbortSignal): Promise<void> {
    if (now - this.askedAt < (this.error === undefined ? listEveryMs[busy ? "busy" : "idle"] : this.pauseMs)) return;
    this.askedAt = now;
    const listed = await this.cloud.list(signal);
    this.listing = listed.ok ? toListing(listed.value, now) : undefined;
    this.error = listed.ok ? undefined : `cannot list the machines: ${listed.failure.message}`;
    if (!listed.ok) this.pauseMs = Math.max(listEveryMs.failed, listed.failure.retryAfterMs ?? 0);
  }

  listingOf(group: string): Listing | undefined {
    return this.listing && { ...this.listing, machines: this.listing.machines.filter(({ pool }) => pool === group) };
  }

  get machines(): readonly CloudMachine[] {
    return this.listing?.machines ?? [];
  }

  /** Returns a sentence for each type that the cloud cannot describe. */
  async describe(types: readonly string[], now: number, signal: AbortSignal): Promise<readonly string[]> {
    const problems: string[] = [];
    for (const type of types) {
      let known = this.types.get(type);
      if (known === undefined || (!known.result.ok && now - known.at >= describeAgainMs)) {
        known = { result: await this.cloud.describeType(type, signal), at: now };
        this.types.set(type, known);
      }
      if (!known.result.ok) problems.push(`cannot describe the instance type ${type}: ${known.result.failure.message}`);
    }
    return problems;
  }

  described(types: readonly string[]): readonly InstanceTypeInfo[] {
    return types.flatMap((type) => {
      const result = this.types.get(type)?.result;
      return result?.ok ? [result.value] : [];
    });
  }
}

export class Clouds {
  private readonly views = new Map<string, CloudView>();

  constructor(private readonly connect: (access: CloudAccess) => MachineCloud | undefined) {}

  /** undefined for a cloud without a client. */
  of({ cloud: access }: PoolDocument): CloudView | undefined {
    const key = JSON.stringify(access);
    const cloud = this.views.has(key) ? undefined : this.connect(access);
    if (cloud) this.views.set(key, new CloudView(cloud));
    return this.views.get(key);
  }

  /** Drops the clients, and so the credentials, that no pool uses. */
  keepOnly(documents: readonly PoolDocument[]): void {
    const used = new Set(documents.map(({ cloud }) => JSON.stringify(cloud)));
    for (const key of this.views.keys()) if (!used.has(key)) this.views.delete(key);
  }
}
