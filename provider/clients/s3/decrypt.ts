// Decrypts the files that node agents upload (docs/decisions/0011-snapshots.md): verifies the MAC of the whole file, then decrypts with
// AES-256-CTR.
import { createDecipheriv, createHmac, pbkdf2, timingSafeEqual } from "node:crypto";
import { createReadStream } from "node:fs";
import { open, stat } from "node:fs/promises";
import { promisify } from "node:util";

const derive = promisify(pbkdf2);
const magic = Buffer.from("HPSEAL1\n");
const saltBytes = 16;
const macBytes = 32;
const rounds = 600_000;
const headBytes = magic.length + saltBytes;

/** The file failed authentication, and nothing was decrypted. */
export class DecryptionFailed extends Error {}

interface Keys {
  readonly key: Buffer;
  readonly iv: Buffer;
  readonly mac: Buffer;
}

async function keysOf(passphrase: string, salt: Buffer): Promise<Keys> {
  // The nodes got the passphrase through Terraform, which stores text in NFC.
  const derived = await derive(passphrase.normalize("NFC"), salt, rounds, 80, "sha256");
  // Agents encrypt with openssl, which runs its own key derivation on the text that it is given.
  const text = derived.subarray(0, 48).toString("hex");
  const inner = await derive(text, Buffer.alloc(0), 1, 48, "sha256");
  return { key: inner.subarray(0, 32), iv: inner.subarray(32), mac: derived.subarray(48) };
}

/** Streams the plaintext of an encrypted file, after verifying its MAC. */
export async function* decryptChunks(path: string, passphrase: string): AsyncGenerator<Buffer> {
  const { size } = await stat(path);
  const body = size - macBytes;
  const file = await open(path);
  const head = Buffer.alloc(headBytes);
  const tag = Buffer.alloc(macBytes);
  try {
    await file.read(head, 0, headBytes, 0);
    if (body >= headBytes) await file.read(tag, 0, macBytes, body);
  } finally {
    await file.close();
  }
  if (body < headBytes || !head.subarray(0, magic.length).equals(magic))
    throw new DecryptionFailed("the file is truncated or was not encrypted by honest-paas");
  const { key, iv, mac } = await keysOf(passphrase, head.subarray(magic.length));
  const hmac = createHmac("sha256", mac);
  for await (const chunk of createReadStream(path, { end: body - 1 })) hmac.update(chunk as Buffer);
  if (!timingSafeEqual(hmac.digest(), tag))
    throw new DecryptionFailed("decryption failed: the passphrase is wrong, or the file was modified or truncated");
  const cipher = createDecipheriv("aes-256-ctr", key, iv);
  if (body === headBytes) return;
  for await (const chunk of createReadStream(path, { start: headBytes, end: body - 1 })) yield cipher.update(chunk as Buffer);
}

/** Decrypts a small file into a string. */
export async function decryptText(path: string, passphrase: string): Promise<string> {
  const chunks: Buffer[] = [];
  for await (const chunk of decryptChunks(path, passphrase)) chunks.push(chunk);
  return Buffer.concat(chunks).toString();
}
