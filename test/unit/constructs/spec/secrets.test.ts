import { expect, it } from "vitest";
import { betterKnown } from "../../../../constructs/iaas/capabilities.js";
import { local } from "../../../../constructs/iaas/local/index.js";
import { wordProblem } from "../../../../constructs/spec/problem.js";
import { specOf } from "../../../support/fixtures/blueprint.js";

const s3 = { endpoint: "https://s3.example.com", bucket: "backups", access_key_id: "id", secret_access_key: "key" };
const warningsOf = (target: object) =>
  betterKnown(specOf({ backup: { target: { passphrase: "a passphrase for tests", s3, ...target } } }), local).filter(
    ({ code }) => code === "secret.literal",
  );
const braced = (text: string): string => `\${${text}}`;

it.each([
  braced("var.key"),
  `prod-${braced("var.key")}`,
  braced('file("key.txt")'),
  braced("SECRET_KEY"),
  "var.key",
  'local.keys["prod"]',
  "data.vault_generic_secret.s3.data",
  "random_password.backup.result",
])("warns about the key %s", (text) => {
  const found = warningsOf({ s3: { ...s3, secret_access_key: text } });
  expect(found.map(({ path }) => path.join("."))).toEqual(["backup.target.s3.secret_access_key"]);
  expect(found.map(wordProblem).join()).not.toContain(text);
});

it.each(["wJalr/K7MD+bPxR", "correct.horse.battery", "variable", `a${braced("9")}$b`])("takes %s for a key", (text) => {
  expect(warningsOf({ s3: { ...s3, secret_access_key: text } })).toEqual([]);
});

it("says how to keep a passphrase that snapshots are encrypted with", () => {
  expect(warningsOf({ passphrase: braced("var.backup_passphrase") })[0]?.fix).toContain("Fn.rawString");
});
