// kubeconfig --merge on disk: which files count, kubectl's lock, and errors that name the file.
import { chmodSync, mkdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { homedir } from "node:os";
import { delimiter, dirname, isAbsolute, join, sep } from "node:path";
import { decodeText } from "../../base/encoding.js";
import type { Environment } from "../../base/environment.js";
import { readInput } from "../../base/read-input.js";
import { UserError } from "../../base/user-error.js";
import { type ConfigFile, mergeKubeconfig, parseKubeconfig } from "./merge.js";
import { DamagedFileError, overwrite } from "./overwrite.js";
import type { Kubeconfig } from "./render.js";
import { valueAt } from "./yaml-edit.js";

/** Locates the user's kubeconfig files. */
export interface KubeconfigLocation {
  readonly env: Environment;
  readonly cwd: string;
}

export interface MergeResult {
  readonly path: string;
  /** Whether group and other permissions were removed because the file now holds a private key. */
  readonly madePrivate: boolean;
  /** The existing entries that changed, such as `user "admin@demo"`. */
  readonly updated: readonly string[];
}

/** kubectl's rule: the files of KUBECONFIG, else ~/.kube/config. */
function kubeconfigPaths({ env, cwd }: KubeconfigLocation): readonly [string, ...string[]] {
  const listed = (env.KUBECONFIG ?? "").split(delimiter).filter((path) => path !== "");
  // not resolve(): it would drop "link/.." without following the link
  const [target = join(env.HOME ?? homedir(), ".kube", "config"), ...others] = listed.map((p) => (isAbsolute(p) ? p : cwd + sep + p));
  return [target, ...others];
}

/** Undefined for a bug, which is shown with its stack. */
function reasonOf(cause: unknown): string | undefined {
  if (cause instanceof UserError) return cause.message;
  return cause instanceof Error && "syscall" in cause ? `${cause.message}.` : undefined;
}

function readOther(path: string): readonly ConfigFile[] {
  try {
    if (!statSync(path, { throwIfNoEntry: false })?.isFile()) return [];
    return [{ path, yaml: parseKubeconfig(decodeText(readInput(path, "kubeconfig")).text) }];
  } catch (cause) {
    const reason = reasonOf(cause);
    throw reason === undefined ? cause : new UserError(`${path} in KUBECONFIG cannot be checked for entries of the same names: ${reason}`);
  }
}

/** kubectl takes the same lock before it writes. */
function withLock<T>(path: string, action: () => T): T {
  const lock = `${path}.lock`;
  try {
    writeFileSync(lock, "", { flag: "wx", mode: 0o600 });
  } catch (cause) {
    if ((cause as NodeJS.ErrnoException).code !== "EEXIST") throw cause;
    throw new UserError(`it is locked by ${lock}. Try again, or delete that file if no kubectl is running.`);
  }
  try {
    return action();
  } finally {
    rmSync(lock, { force: true });
  }
}

function mergeLocked(path: string, others: readonly string[], added: Kubeconfig, stack: string): MergeResult {
  const stats = statSync(path, { throwIfNoEntry: false });
  const before = stats ? readInput(path, "kubeconfig") : Buffer.alloc(0);
  const { text, encode } = decodeText(before);
  const merged = mergeKubeconfig({ path, yaml: parseKubeconfig(text) }, others.flatMap(readOther), added, stack);
  const after = encode(merged.text);
  const holdsKey = valueAt(added.users, [0, "user", "client-key-data"]) !== undefined;
  const madePrivate = stats !== undefined && holdsKey && (stats.mode & 0o077) !== 0;
  if (madePrivate) chmodSync(path, stats.mode & 0o700);
  if (!stats) writeFileSync(path, "", { flag: "a", mode: 0o600 });
  if (!after.equals(before)) overwrite(path, before, after);
  return { path, madePrivate, updated: merged.updated };
}

/** Merges `added`, the kubeconfig of a cluster of the stack in folder `stack`, into the user's file. */
export function mergeIntoUserKubeconfig(added: Kubeconfig, stack: string, location: KubeconfigLocation): MergeResult {
  const [path, ...others] = kubeconfigPaths(location);
  try {
    if (statSync(path, { throwIfNoEntry: false })?.isFile() === false)
      throw new UserError("it is not a regular file. Set KUBECONFIG to a file.");
    mkdirSync(dirname(path), { recursive: true });
    return withLock(path, () => mergeLocked(path, others, added, stack));
  } catch (cause) {
    const reason = cause instanceof DamagedFileError ? undefined : reasonOf(cause);
    throw reason === undefined ? cause : new UserError(`Cannot merge into ${path}: ${reason} The file is unchanged.`);
  }
}
