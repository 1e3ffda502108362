// The bundle file format: a header (magic line, length, salt, nonce), then AES-256-GCM ciphertext with a key that scrypt derives from the
// passphrase. The header is authenticated as additional data.
import { createCipheriv, createDecipheriv, randomBytes, scrypt } from "node:crypto";
import { HandoverFailed, type Problem } from "./problem.js";

const word = "HPBUNDLE";
const number = "1";
const magic = Buffer.from(`${word}${number}\n`);
const lengthBytes = 4;
const saltBytes = 16;
const nonceBytes = 12;
const tagBytes = 16;
const headBytes = magic.length + lengthBytes + saltBytes + nonceBytes;
/** 128 MiB and about half a second per guess. */
const cost = { N: 2 ** 17, r: 8, p: 1, maxmem: 2 ** 28 };

/** Minimum passphrase length in characters. */
export const shortestPassphrase = 16;

const keyOf = (passphrase: string, salt: Buffer): Promise<Buffer> =>
  new Promise((done, fail) =>
    scrypt(passphrase.normalize("NFC"), salt, 32, cost, (cause, key) => (cause === null ? done(key) : fail(cause))),
  );

export async function encrypt(plain: string, passphrase: string): Promise<Buffer> {
  const salt = randomBytes(saltBytes);
  const nonce = randomBytes(nonceBytes);
  const text = Buffer.from(plain);
  const length = Buffer.alloc(lengthBytes);
  length.writeUInt32BE(text.length);
  const head = Buffer.concat([magic, length, salt, nonce]);
  const cipher = createCipheriv("aes-256-gcm", await keyOf(passphrase, salt), nonce, { authTagLength: tagBytes }).setAAD(head);
  return Buffer.concat([head, cipher.update(text), cipher.final(), cipher.getAuthTag()]);
}

/** `where`: the file name for messages. @throws HandoverFailed */
export async function decrypt(encrypted: Buffer, passphrase: string, where: string): Promise<string> {
  const problem = formProblem(encrypted, where);
  if (problem) throw new HandoverFailed(problem);
  const head = encrypted.subarray(0, headBytes);
  const salt = head.subarray(magic.length + lengthBytes, magic.length + lengthBytes + saltBytes);
  const decipher = createDecipheriv("aes-256-gcm", await keyOf(passphrase, salt), head.subarray(-nonceBytes), { authTagLength: tagBytes })
    .setAAD(head)
    .setAuthTag(encrypted.subarray(-tagBytes));
  const text = decipher.update(encrypted.subarray(headBytes, -tagBytes));
  try {
    decipher.final();
  } catch {
    // Node's error is "unable to authenticate data" for either cause.
    throw new HandoverFailed({
      where,
      what: "cannot be decrypted: the passphrase is wrong, or the file was modified",
      fix: "Use the passphrase that encrypted it, or copy the file again.",
    });
  }
  return text.toString();
}

/** Checks that need no passphrase. */
function formProblem(encrypted: Buffer, where: string): Problem | null {
  const line = encrypted.subarray(0, magic.length).toString("latin1");
  const [, version] = new RegExp(`^${word}([0-9]+)`).exec(encrypted.subarray(0, 32).toString("latin1")) ?? [];
  if (version === undefined)
    return {
      where,
      what: "is not a cluster bundle",
      got: encrypted.length === 0 ? "an empty file" : `a file that begins with ${JSON.stringify(line.slice(0, word.length))}`,
      allowed: "a file written by honest-paas handover",
      fix: "Pass the path of the bundle file.",
    };
  if (version !== number)
    return {
      where,
      what: "was written by a newer honest-paas",
      got: `format ${version}`,
      allowed: `format ${number}`,
      fix: "Use the version of honest-paas that wrote it, or a newer one.",
    };
  const whole = encrypted.length >= headBytes ? headBytes + encrypted.readUInt32BE(magic.length) + tagBytes : headBytes + tagBytes;
  if (encrypted.length === whole) return null;
  return {
    where,
    what: encrypted.length < whole ? "is truncated" : "has trailing data",
    got: `${encrypted.length} bytes`,
    allowed: `${encrypted.length >= headBytes ? "" : "at least "}${whole} bytes`,
    fix: "Copy the file again in binary mode.",
  };
}
