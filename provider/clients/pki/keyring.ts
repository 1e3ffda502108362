// The rotating keys of the API server: those that encrypt Secrets and those that sign service account tokens. honest_pki stores them as
// JSON and passes them to the honest_boot of control plane nodes. Pure.
import { createPublicKey } from "node:crypto";
import type { ApiServerSpec, KeyStage } from "../../../constructs/blueprint/api-server.js";

export interface KeySet {
  /** By the number of the rotation that created them. */
  readonly keys: Readonly<Record<number, string>>;
  /** The last rotation after which nothing in the cluster depends on an older key. */
  readonly retired: number;
}

export interface Keyring {
  /** 32 bytes in base64. Retired keys stay for snapshots. A cluster that began without encryption has no key 0. */
  readonly encryption?: KeySet & {
    /** The cluster's restore number when its Secrets were last rewritten. A later restore brings older keys back into use. */
    readonly restore: number;
  };
  /** PKCS #8. Key 0 is `sa_key` of the PKI bundle and is not repeated here. */
  readonly service_account?: KeySet;
}

export const keyKinds = ["encryption", "service_account"] as const;
export type KeyKind = (typeof keyKinds)[number];

/** Empty for null and for any text that is not a keyring. */
export function parseKeyring(text: unknown): Keyring {
  if (typeof text !== "string") return {};
  try {
    return (JSON.parse(text) ?? {}) as Keyring;
  } catch {
    return {};
  }
}

/** The numbers of the keys that are valid in a state. The first one encrypts or signs. */
export const keysInUse = ({ number, state }: KeyStage): readonly number[] =>
  ({ create: [number - 1, number], promote: [number, number - 1], retire: [number] })[state];

/** The kinds of keys for which the keyring has not reached the state that the spec asks for. */
export const keysBehind = (spec: ApiServerSpec | null | undefined, keyring: Keyring): readonly KeyKind[] =>
  keyKinds.filter((kind) => {
    const stage = spec?.[kind];
    const set = keyring[kind];
    return stage && (set?.keys[stage.number] === undefined || (stage.state === "retire" && set.retired < stage.number));
  });

export const publicKeyOf = (privateKey: string): string => createPublicKey(privateKey).export({ type: "spki", format: "pem" }).toString();

/** The private keys whose tokens are valid, the signing key first. `original` is key 0. */
export const serviceAccountKeys = (stage: KeyStage | null | undefined, keyring: Keyring, original: string): readonly string[] =>
  stage ? keysInUse(stage).flatMap((number) => (number === 0 ? original : (keyring.service_account?.keys[number] ?? []))) : [original];
