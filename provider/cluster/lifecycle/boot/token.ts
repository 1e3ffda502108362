// A worker's bootstrap token. It is derived, so the user-data and the token's Secret agree without a third place that stores it.
// It is useless until the provider creates the Secret, which is valid for one hour and one node name.
import { createHmac } from "node:crypto";

export function workerToken(seed: string, name: string, release: string): string {
  const hex = (what: string): string => createHmac("sha256", Buffer.from(seed, "hex")).update(`${what}:${name}:${release}`).digest("hex");
  return `${hex("id").slice(0, 6)}.${hex("secret").slice(0, 16)}`;
}
