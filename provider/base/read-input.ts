// Reads a file that the user names. A wrong path can be a disk image or a device that never ends, so each kind of file has a limit.
import { closeSync, fstatSync, openSync, readSync } from "node:fs";
import { UserError } from "./user-error.js";

/** In MiB. A state or bundle is parsed from one string, and Node's strings end just below 512 MiB. */
export const fileLimits = {
  certificates: 1,
  credentials: 1,
  passphrase: 1,
  version: 1,
  fleet: 4,
  service: 16,
  kubeconfig: 16,
  manifest: 16,
  configuration: 64,
  state: 500,
} as const;

const chunkBytes = 1 << 16;

/** `path` may be a file descriptor. @throws UserError if the file is too large, and the errors of node:fs */
export function readInput(path: string | number, kind: keyof typeof fileLimits, name = path === 0 ? "Standard input" : path): Buffer {
  const most = fileLimits[kind] * 2 ** 20;
  const tooLarge = () => new UserError(`${name} is larger than the limit of ${fileLimits[kind]} MiB.`);
  const file = typeof path === "number" ? path : openSync(path, "r");
  try {
    if (fstatSync(file).size > most) throw tooLarge();
    const chunk = Buffer.alloc(chunkBytes);
    const chunks = [] as Buffer[];
    let total = 0;
    for (let read = readSync(file, chunk); read > 0; read = readSync(file, chunk)) {
      total += read;
      if (total > most) throw tooLarge();
      chunks.push(Buffer.from(chunk.subarray(0, read)));
    }
    return Buffer.concat(chunks);
  } finally {
    if (file !== path) closeSync(file);
  }
}

/** As `readInput`, but every failure is a UserError that names the file as `what`. */
export function readNamedInput(path: string | number, kind: keyof typeof fileLimits, what: string): Buffer {
  try {
    return readInput(path, kind, what);
  } catch (cause) {
    if (cause instanceof UserError) throw cause;
    throw new UserError(`${what} cannot be read: ${(cause as NodeJS.ErrnoException).code ?? String(cause)}.`);
  }
}
