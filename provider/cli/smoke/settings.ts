// The flags of `smoke`, validated, and what the stack's state adds to them.
import { isIP } from "node:net";
import { toMilliseconds } from "../../../constructs/spec/duration.js";
import { choice } from "../../../constructs/spec/spellings.js";
import { UserError } from "../../base/user-error.js";
import { defaultTimeoutMs, limitsOf } from "../../cluster/health/smoke/limits.js";
import { defaultMaxNodes } from "../../cluster/health/smoke/nodes.js";
import { type CheckName, checkNames } from "../../cluster/health/smoke/result.js";
import type { SmokeOptions } from "../../cluster/health/smoke/run.js";
import type { State } from "../../terraform/runner/state.js";
import { type FlagValues, first, has, wholeNumber } from "../command.js";

export type Settings = Pick<SmokeOptions, "limits" | "only" | "skip" | "maxNodes" | "outsideName" | "image" | "toolsImage">;

function timeoutOf(flags: FlagValues): number {
  const text = first(flags, "timeout");
  const ms = text === undefined ? defaultTimeoutMs : toMilliseconds(text);
  if (ms === undefined || ms < 30_000 || ms > 24 * 3_600_000)
    throw new UserError(`--timeout is "${text}". Allowed: a duration from 30s to 24h, such as 90s or 20m.`);
  return ms;
}

const checksOf = (flags: FlagValues, flag: string): readonly CheckName[] | undefined =>
  flags[flag]
    ?.flatMap((value) => value.split(","))
    .map((word) => {
      const name = checkNames.find((known) => known === choice(checkNames)(word));
      if (!name) throw new UserError(`--${flag} names the unknown check "${word}". Allowed: ${checkNames.join(", ")}.`);
      return name;
    });

function outsideNameOf(flags: FlagValues): string | undefined {
  const text = first(flags, "outside-name");
  if (text === undefined) return undefined;
  const name = text.replace(/\.$/, "");
  if (isIP(name) !== 0 || name.length > 253 || !name.split(".").every((label) => /^\w([\w-]{0,61}\w)?$/.test(label)))
    throw new UserError(`--outside-name is "${text}". Allowed: a DNS name without scheme or port, such as example.com; not an IP address.`);
  return name;
}

function imageOf(flags: FlagValues, flag: string): string | undefined {
  const text = first(flags, flag);
  if (text !== undefined && (!/^[a-zA-Z0-9][\w.:/@-]*$/.test(text) || text.includes("://")))
    throw new UserError(`--${flag} is "${text}". Allowed: an image reference, such as registry.example.com/name:tag.`);
  return text;
}

export function settingsOf(flags: FlagValues): Settings {
  if (has(flags, "only") && has(flags, "skip")) throw new UserError("--only and --skip cannot be combined. Use one of them.");
  const skip = checksOf(flags, "skip");
  if ((["nodes", "pods", "snapshot"] as const).every((name) => skip?.includes(name)))
    throw new UserError("--skip leaves no check to run: all but nodes and snapshot need pods. Skip fewer checks.");
  return {
    limits: limitsOf(timeoutOf(flags)),
    only: checksOf(flags, "only"),
    skip,
    maxNodes: wholeNumber(flags, "max-nodes", { min: 2, max: 50, otherwise: defaultMaxNodes }),
    outsideName: outsideNameOf(flags),
    image: imageOf(flags, "image"),
    toolsImage: imageOf(flags, "tools-image"),
  };
}

/** Only a local network is known to be closed. In a cloud the resolver may answer without egress, so the check has to try. */
export function noEgressReason(state: State, cluster: string): string | undefined {
  const closed = state.resources
    .filter(({ mode, type }) => mode === "managed" && type === "honest_local_network")
    .flatMap(({ instances }) => instances)
    .some(({ attributes }) => attributes?.cluster === cluster && attributes.internal !== false);
  return closed ? "the cluster's local network has no egress" : undefined;
}
