// Rate limits, counted in each API process.
import { RateLimiterMemory, RateLimiterRes } from "rate-limiter-flexible";
import { Refusal } from "../core/errors.js";
import { type Action, allows, rolesOf } from "../core/permissions.js";
import type { Project } from "../core/project.js";
import type { Database } from "../store/database.js";
import type { Caller } from "./scope.js";

const defaults = { reads: 20, writes: 2 } as const;
/** Counting over this time allows bursts. */
const windowSeconds = 20;
const failuresPerWindow = 20;

/** One project must not fill a runner group's queue. Every other request needs a cluster, and a cluster has one run at a time. */
export async function limitCreates(tx: Database, { id, settings }: Project): Promise<void> {
  const most = 10 * (settings.rate?.writes ?? defaults.writes);
  const waiting = tx.selectFrom("resources").where("project_id", "=", id).whereRef("generation", ">", "settled_generation");
  const creating = waiting.where("kind", "=", "cluster").where("status", "=", "CREATING");
  const { count } = await creating.select((row) => row.fn.countAll<string>().as("count")).executeTakeFirstOrThrow();
  if (Number(count) >= most)
    throw new Refusal(
      "throttled",
      `The project has ${count} clusters that are CREATING, which is the limit. Try again when one is active.`,
    );
}

type Kind = keyof typeof defaults;

interface Budget {
  readonly id: string;
  readonly settings: Pick<Project["settings"], "rate">;
}

export class Limits {
  private readonly byRate = new Map<number, RateLimiterMemory>();

  private async consume(key: string, points: number, what: string, cost = 1): Promise<void> {
    const limiter = this.byRate.get(points) ?? new RateLimiterMemory({ points, duration: windowSeconds });
    this.byRate.set(points, limiter);
    await limiter.consume(key, cost).catch((cause: unknown) => {
      if (!(cause instanceof RateLimiterRes)) throw cause;
      const wait = Math.ceil(cause.msBeforeNext / 1_000);
      throw new Refusal("throttled", `Rate exceeded: at most ${points} ${what} in ${windowSeconds} seconds. Try again in ${wait} s.`);
    });
  }

  /** `id` names the budget, which has the project's rate. */
  request({ id, settings }: Budget, kind: Kind, cost = 1): Promise<void> {
    return this.consume(`${kind}/${id}`, (settings.rate?.[kind] ?? defaults[kind]) * windowSeconds, `${kind} of a project`, cost);
  }

  /** A request that the caller's role forbids, or that manages keys, has the caller's own budget: a leaked key cannot block its revocation. */
  admit({ principal, project }: Caller, action: Action, kind: Kind, cost = 1): Promise<void> {
    const shared = allows(rolesOf(principal), action) && action !== "change-keys";
    return this.request(shared ? project : { id: `principal/${principal.id}`, settings: project.settings }, kind, cost);
  }

  /** Counts a failed authentication. Valid requests from the address stay allowed, because it may be a proxy's. */
  failure(address: string): Promise<void> {
    return this.consume(`failures/${address}`, failuresPerWindow, "failed authentications from one address");
  }

  /** Counts `refusal` as a failure. Returns it, or the refusal of a flood. */
  counted(address: string, refusal: Refusal): Promise<unknown> {
    return this.failure(address).then(
      () => refusal,
      (throttled: unknown) => throttled,
    );
  }
}
