// JSON objects whose shape is not known yet. constructs/spec/json.ts has the same, because the constructs never load the provider.
export type Json = Readonly<Record<string, unknown>>;

export const isRecord = (value: unknown): value is Json => typeof value === "object" && value !== null && !Array.isArray(value);
