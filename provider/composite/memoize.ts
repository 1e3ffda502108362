// Caches plugin responses. A plan and its forecast ask about the same hundred objects, and the apply asks again.
import { createHash } from "node:crypto";
import { isUnknown } from "../terraform/framework/value.js";

/**
 * `partsOf`: the cache key, stored as a digest because it contains user-data. `counts`: whether to cache a result; failures may be
 * transient. `answers`: the cache, if it is shared.
 */
export function memoize<Evaluation, Answer>(
  answer: (ask: Evaluation) => Promise<Answer>,
  partsOf: (ask: Evaluation) => readonly unknown[],
  counts: (answer: Answer) => boolean,
  answers = new Map<string, Promise<Answer>>(),
): (ask: Evaluation) => Promise<Answer> {
  return async (ask) => {
    const key = createHash("sha256")
      .update(JSON.stringify(partsOf(ask), encodeUnknown))
      .digest("base64");
    const pending = answers.get(key) ?? answer(ask);
    answers.set(key, pending);
    let kept = false;
    try {
      const result = await pending;
      kept = counts(result);
      return result;
    } finally {
      if (!kept) answers.delete(key);
    }
  };
}

/** Encodes unknown values with a key that no configuration can contain. Big numbers keep their text. */
const encodeUnknown = (_: string, value: unknown): unknown =>
  isUnknown(value) ? { "\u0000unknown": Buffer.from(value.refinement ?? []).toString("base64") } : value;
