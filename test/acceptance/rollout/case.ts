import type { Stage } from "./stage.js";

export interface Case {
  /** A short identifier for selecting the case with -t. */
  readonly id: string;
  readonly title: string;
  /** Seconds that a preflight check waits: long where machines wait for each other, short where one has to refuse. */
  readonly wait: "long" | "short";
  /** Begins with a cluster of its own, and leaves none. */
  readonly alone?: boolean;
  /** Runs in CI; the other cases run in .ci/long. */
  readonly core?: boolean;
  readonly run: (stage: Stage, engine: "terraform" | "tofu") => Promise<void>;
}
