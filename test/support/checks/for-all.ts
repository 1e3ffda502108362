import fc from "fast-check";

/** Checks a property that asserts for itself. HONEST_SEED selects other values. */
export function forAll<T>(values: fc.Arbitrary<T>, holds: (value: T) => void, numRuns = 200): void {
  fc.assert(
    fc.property(values, (value) => void holds(value)),
    { numRuns, seed: Number(process.env.HONEST_SEED ?? 1) },
  );
}
