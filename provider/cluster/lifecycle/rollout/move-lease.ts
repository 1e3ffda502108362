// A move holds the rollout lease. The holder names the target, so that a plan knows where the data is even if Terraform was killed
// before it recorded anything. Pure.

export interface MoveLease {
  /** The target's shard; null for machines. */
  readonly shard: string | null;
  readonly finished: boolean;
}

/** Not a valid node name, so it cannot clash with one. */
export const moveHolder = ({ shard, finished }: MoveLease): string =>
  `${finished ? "migrated" : "migrating"}/${shard === null ? "dedicated" : `shard/${shard}`}`;

/** null for any other holder. */
export function moveOf(holder: unknown): MoveLease | null {
  const found = typeof holder === "string" ? /^(migrated|migrating)\/(?:dedicated|shard\/(.+))$/.exec(holder) : null;
  return found && { shard: found[2] ?? null, finished: found[1] === "migrated" };
}

export const describeTarget = ({ shard }: Pick<MoveLease, "shard">): string => (shard === null ? "dedicated machines" : `shard ${shard}`);
