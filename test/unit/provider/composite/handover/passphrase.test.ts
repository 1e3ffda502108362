import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { passphraseFrom } from "../../../../../provider/composite/handover/passphrase.js";

const folder = mkdtempSync(join(tmpdir(), "hp-passphrase-"));
afterAll(() => rmSync(folder, { recursive: true }));
const file = join(folder, "passphrase");
writeFileSync(file, "the first line of it\nnot this\n");
const text = "HONEST_PAAS_BUNDLE_PASSPHRASE";
const path = "HONEST_PAAS_BUNDLE_PASSPHRASE_FILE";

it("comes from the environment or from the first line of a file", () => {
  expect(passphraseFrom({ [text]: "sixteen letters and more" })).toBe("sixteen letters and more");
  expect(passphraseFrom({ [path]: file })).toBe("the first line of it");
});

it.each([
  ["none", {}, "is not set"],
  ["an empty one", { [text]: "" }, "is not set"],
  ["two", { [text]: "sixteen letters and more", [path]: file }, "are both set"],
  ["a short one", { [text]: "secret" }, "6 characters; allowed: at least 16 characters"],
  ["no file", { [path]: join(folder, "none") }, "ENOENT"],
])("%s is refused", (_, env, words) => {
  expect(() => passphraseFrom(env)).toThrow(words);
  // not even a short one is shown
  expect(() => passphraseFrom(env)).not.toThrow("secret");
});
