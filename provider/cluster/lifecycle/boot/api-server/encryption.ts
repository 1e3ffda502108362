// The API server's EncryptionConfiguration for a state of the key's rotation.
import type { KeyStage } from "../../../../../constructs/blueprint/api-server.js";
import { type Keyring, keysInUse } from "../../../../clients/pki/keyring.js";

/** How many keys a boot document holds, which limits how many rotations ago a restorable snapshot may be. Each takes 45 bytes. */
export const mostCarriedKeys = 32;

/** The API server writes this name in front of each value that it stores. */
const encryptionKeyPrefix = "honest-paas-";

/** The newest keys up to that of the rotation, retired ones included. The agents copy them into each uploaded snapshot's recovery set. */
export const carriedKeys = ({ number }: KeyStage, keyring: Keyring): Readonly<Record<string, string>> =>
  Object.fromEntries(
    Object.entries(keyring.encryption?.keys ?? {})
      .filter(([n]) => Number(n) <= number)
      .slice(-mostCarriedKeys),
  );

/** `restoreNumber`: that of the machine. Until Secrets are rewritten after a restore, they may have any earlier key, or none. */
export function encryptionConfiguration(stage: KeyStage, keyring: Keyring, restoreNumber: number): object {
  const keys = carriedKeys(stage, keyring);
  const restored = restoreNumber > (keyring.encryption?.restore ?? 0);
  const numbers = [...new Set([...keysInUse(stage), ...(restored ? [...Object.keys(keys).map(Number).reverse(), 0] : [])])];
  const secretbox = { keys: numbers.flatMap((n) => (keys[n] === undefined ? [] : [{ name: encryptionKeyPrefix + n, secret: keys[n] }])) };
  // A key that does not exist stands for the time before encryption was turned on.
  const plainAt = numbers.findIndex((n) => keyring.encryption?.keys[n] === undefined);
  const providers = plainAt === 0 ? [{ identity: {} }, { secretbox }] : [{ secretbox }, ...(plainAt > 0 ? [{ identity: {} }] : [])];
  return { apiVersion: "apiserver.config.k8s.io/v1", kind: "EncryptionConfiguration", resources: [{ resources: ["secrets"], providers }] };
}
