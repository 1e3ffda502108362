// The `timeouts` attribute.
import { toMilliseconds } from "../../../constructs/spec/duration.js";
import { duration } from "../../../constructs/spec/spellings.js";
import type { Attribute } from "../../terraform/framework/schema.js";

const timeout = (verb: string, fallback: string) =>
  ({
    type: "string",
    optional: true,
    fallback,
    spelling: duration,
    format: {
      allowed: 'one or more numbers with a unit (ms, s, m, h, d), such as "20m" or "1h30m"',
      accepts: (text: string) => toMilliseconds(text) !== undefined,
    },
    invalid: { code: "invalid-timeout", summary: "Invalid timeout" },
    description: `Timeout for ${verb}. Default ${fallback}.`,
  }) as const satisfies Attribute;

export function timeoutsAttribute<Verb extends string>(defaults: Readonly<Record<Verb, string>>) {
  const verbs = Object.entries<string>(defaults).map(([verb, fallback]) => [verb, timeout(verb, fallback)]);
  return {
    optional: true,
    fallback: {},
    description: 'How long to wait, as durations such as "20m" or "1h30m".',
    nested: { mode: "single", attributes: Object.fromEntries(verbs) as Record<Verb, ReturnType<typeof timeout>> },
  } as const satisfies Attribute;
}

/** The timeout of a decoded resource, in milliseconds. */
export const timeoutMs = <Verb extends string>(
  { timeouts }: { readonly timeouts: Readonly<Record<Verb, string>> },
  verb: NoInfer<Verb>,
): number => toMilliseconds(timeouts[verb]) ?? 0;
