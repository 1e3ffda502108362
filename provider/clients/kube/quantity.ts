// Kubernetes resource quantities, such as "512Mi" and "1e9".

const suffixes: Readonly<Record<string, number>> = {
  m: 1e-3,
  "": 1,
  k: 1e3,
  M: 1e6,
  G: 1e9,
  T: 1e12,
  P: 1e15,
  Ki: 2 ** 10,
  Mi: 2 ** 20,
  Gi: 2 ** 30,
  Ti: 2 ** 40,
  Pi: 2 ** 50,
};

/** In the base unit, such as bytes. 0 if the value is absent or no quantity. */
export function parseQuantity(value: unknown): number {
  const [, digits, suffix = ""] = /^\+?([\d.]+(?:[eE][+-]?\d+)?)([a-zA-Z]*)$/.exec(String(value)) ?? [];
  return Number(digits) * (suffixes[suffix] ?? 0) || 0;
}
