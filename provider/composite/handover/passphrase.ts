// Reads a bundle's passphrase from the environment or a file. Never from an argument, which other processes can see.

import type { Environment } from "../../base/environment.js";
import { readInput } from "../../base/read-input.js";
import { UserError } from "../../base/user-error.js";
import { shortestPassphrase } from "./encryption.js";
import { HandoverFailed } from "./problem.js";

export const passphraseVariable = "HONEST_PAAS_BUNDLE_PASSPHRASE";
export const passphraseFileVariable = "HONEST_PAAS_BUNDLE_PASSPHRASE_FILE";

/** @throws HandoverFailed if the passphrase is missing, set twice, unreadable or too short */
export function passphraseFrom(env: Environment): string {
  const given = env[passphraseVariable] || undefined;
  const file = env[passphraseFileVariable] || undefined;
  const how = `Set ${passphraseVariable}, or set ${passphraseFileVariable} to a file with the passphrase on its first line.`;
  if (given === undefined && file === undefined)
    throw new HandoverFailed({ where: passphraseVariable, what: "is not set, and the bundle needs a passphrase", fix: how });
  if (given !== undefined && file !== undefined)
    throw new HandoverFailed({ where: passphraseVariable, what: `and ${passphraseFileVariable} are both set`, fix: "Unset one of them." });
  const passphrase = given ?? firstLine(file ?? "");
  if (passphrase.length < shortestPassphrase)
    throw new HandoverFailed({
      where: given === undefined ? passphraseFileVariable : passphraseVariable,
      what: "is too short",
      got: `${passphrase.length} characters`,
      allowed: `at least ${shortestPassphrase} characters`,
      fix: "Use a longer passphrase, for example from openssl rand -base64 24.",
    });
  return passphrase;
}

function firstLine(path: string): string {
  try {
    return readInput(path, "passphrase").toString().split(/\r?\n/)[0] ?? "";
  } catch (cause) {
    if (cause instanceof UserError) throw cause;
    throw new HandoverFailed({
      where: passphraseFileVariable,
      what: `points to ${path}, which cannot be read: ${(cause as NodeJS.ErrnoException).code ?? String(cause)}`,
      fix: "Set it to a readable file.",
    });
  }
}
