import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, it, vi } from "vitest";
import { DecryptionFailed, decryptText } from "../../../../../provider/clients/s3/decrypt.js";
import { seal } from "../../../../support/fixtures/encrypted-snapshot.js";
import { scratch } from "../mirror/fixture.js";

// key derivation is slow on purpose
vi.setConfig({ testTimeout: 90_000 });
/** Made by cloud-init/honest_agent/sealed.py, that is by openssl. */
const made = Buffer.from(
  "SFBTRUFMMQqzSGDenJYI2cJ4+yXZBWfkA0Y5twOLrMcN4oYDIR2DSig8DFif3qaB5FFJw3S9S6UU0fiY/zNmuwvsXuclOgRfZMU4w2Dy",
  "base64",
);
const passphrase = "correct horse battery";
const opened = async (data: Buffer, key = passphrase): Promise<string> => {
  const path = join(await scratch(), "sealed");
  await writeFile(path, data);
  return decryptText(path, key);
};

it("decrypts a file that an agent encrypted", async () => {
  expect(await opened(made)).toBe('{"format":1,"id":"x"}\n');
});

it("decrypts a large file and an empty one", async () => {
  const text = "0123456789".repeat(50_000);
  expect((await opened(seal(Buffer.from(text), passphrase))) === text).toBe(true);
  expect(await opened(seal(Buffer.alloc(0), passphrase))).toBe("");
});

const flipped = (at: number): Buffer => Buffer.from(made.map((byte, n) => (n === at ? byte ^ 1 : byte)));
it.each<[string, Buffer, string, RegExp]>([
  ["another passphrase", made, "another passphrase", /the passphrase is wrong, or the file was modified/],
  ["a bit of the salt", flipped(10), passphrase, /the passphrase is wrong/],
  ["a bit of the content", flipped(30), passphrase, /the passphrase is wrong/],
  ["the last byte gone", made.subarray(0, -1), passphrase, /the passphrase is wrong/],
  ["nearly all gone", made.subarray(0, 30), passphrase, /truncated or was not encrypted by honest-paas/],
  ["empty", Buffer.alloc(0), passphrase, /not encrypted by honest-paas/],
  ["something else", Buffer.from("SQLite format 3".padEnd(200)), passphrase, /not encrypted by honest-paas/],
])("refuses to decrypt: %s", async (_, data, key, words) => {
  const failed = await opened(data, key).then(
    () => undefined,
    (cause: unknown) => cause,
  );
  expect(failed).toBeInstanceOf(DecryptionFailed);
  expect((failed as Error).message).toMatch(words);
});
