// Reads and writes a value deep inside plain data. The console uses these too.

type Data = Readonly<Record<string, unknown>>;

export const valueAt = (data: unknown, path: readonly string[]): unknown =>
  path.reduce((at, key) => (typeof at === "object" && at !== null && Object.hasOwn(at, key) ? (at as Data)[key] : undefined), data);

/** A copy with the value set, or removed if it is undefined. */
export function withValue(data: Data, [key = "", ...rest]: readonly string[], value: unknown): Data {
  const inner = rest.length === 0 ? value : withValue((valueAt(data, [key]) as Data | null | undefined) ?? {}, rest, value);
  if (inner !== undefined && (rest.length === 0 || Object.keys(inner as Data).length > 0)) return { ...data, [key]: inner };
  return Object.fromEntries(Object.entries(data).filter(([name]) => name !== key));
}
