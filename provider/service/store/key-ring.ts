// The keys that encrypt the data keys. They live in a file, outside the database and its backups.

import { createCipheriv, createDecipheriv, createHash, randomBytes } from "node:crypto";
import { readNamedInput } from "../../base/read-input.js";
import { UserError } from "../../base/user-error.js";

export interface RingKey {
  readonly id: string;
  readonly key: Buffer;
}

export const newKeyLine = (): string => `${randomBytes(32).toString("base64")}\n`;

/** One base64 key a line. The first encrypts; all decrypt. */
export function readKeyRing(path: string): readonly [RingKey, ...RingKey[]] {
  const fix = "Each line must be 32 random bytes in base64, as from openssl rand -base64 32.";
  const keys = readNamedInput(path, "credentials", `The key file ${path}`)
    .toString()
    .split("\n")
    .flatMap((text, index) => {
      const line = text.trim();
      if (line === "" || line.startsWith("#")) return [];
      if (!/^[A-Za-z0-9+/]{43}=$/.test(line)) throw new UserError(`Line ${index + 1} of the key file ${path} is not a key. ${fix}`);
      const key = Buffer.from(line, "base64");
      return [{ id: createHash("sha256").update(key).digest("hex").slice(0, 16), key }];
    });
  const [first, ...rest] = keys;
  if (!first) throw new UserError(`The key file ${path} has no key. ${fix}`);
  return [first, ...rest];
}

const format = 1;

/** AES-256-GCM. `place` names the row, so that a value copied to another row does not decrypt. */
export function encrypt(key: Buffer, place: string, plain: Buffer): Buffer {
  const nonce = randomBytes(12);
  const cipher = createCipheriv("aes-256-gcm", key, nonce).setAAD(Buffer.from(place));
  const body = Buffer.concat([cipher.update(plain), cipher.final()]);
  return Buffer.concat([Buffer.of(format), nonce, cipher.getAuthTag(), body]);
}

export function decrypt(key: Buffer, place: string, stored: Buffer): Buffer {
  try {
    const cipher = createDecipheriv("aes-256-gcm", key, stored.subarray(1, 13), { authTagLength: 16 });
    cipher.setAAD(Buffer.from(place)).setAuthTag(stored.subarray(13, 29));
    return Buffer.concat([cipher.update(stored.subarray(29)), cipher.final()]);
  } catch (cause) {
    throw new Error(`Cannot decrypt ${place}: the stored value was changed, or belongs to another row.`, { cause });
  }
}
