import { describe, expect, it } from "vitest";
import { memoize } from "../../../../provider/composite/memoize.js";
import { BigDecimal, unknown } from "../../../../provider/terraform/framework/value.js";

describe("an answer to the same question", () => {
  it("is asked for once, and again after a failure", async () => {
    let asked = 0;
    const ask = memoize(
      async (n: number) => ({ n, good: ++asked > 1 }),
      (n) => [n],
      ({ good }) => good,
    );
    expect(await ask(1)).toEqual({ n: 1, good: false });
    expect(await ask(1)).toEqual({ n: 1, good: true });
    expect(await ask(1)).toEqual({ n: 1, good: true });
    expect(asked).toBe(2);
  });

  it("is asked for again after an exception", async () => {
    let asked = 0;
    const ask = memoize(
      async () => (++asked === 1 ? Promise.reject(new Error("the plugin died")) : asked),
      () => [],
      () => true,
    );
    await expect(ask(null)).rejects.toThrow("the plugin died");
    expect(await ask(null)).toBe(2);
  });

  it("is another one where something is not known, or a number is longer than a double", async () => {
    const values = [unknown, null, "unknown", new BigDecimal("1"), 1, new BigDecimal("1.00000000000000000001")];
    let asked = 0;
    const ask = memoize(
      async (_: unknown) => ++asked,
      (value) => [value],
      () => true,
    );
    for (const value of [...values, ...values]) await ask(value);
    expect(asked).toBe(values.length);
  });
});
