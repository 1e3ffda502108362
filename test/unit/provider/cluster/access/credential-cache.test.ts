import * as fs from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import {
  type CacheEntry,
  cacheFolder,
  cacheKey,
  fileVersions,
  pruneCredentials,
  readCredential,
  storeCredential,
} from "../../../../../provider/cluster/access/credential-cache.js";

let home = "";
let folder = "";
let state = "";
let file = "";
let env: Record<string, string> = {};
const key = cacheKey(["demo"], {});
const entry = (over: Partial<CacheEntry> = {}): CacheEntry => ({
  stack: "/stack",
  from: 100,
  until: 200,
  sources: fileVersions([state]),
  credential: "secret\n",
  ...over,
});
const read = (at = 150): string | undefined => readCredential(env, key, () => at);

beforeEach(() => {
  home = fs.mkdtempSync(join(tmpdir(), "honest-credentials-"));
  env = { HOME: home };
  folder = join(home, ".kube/cache/honest-paas");
  state = join(home, "terraform.tfstate");
  file = join(folder, key);
  fs.writeFileSync(state, "old");
  expect(storeCredential(env, key, entry())).toBe("stored");
});
afterEach(() => {
  vi.restoreAllMocks();
  fs.rmSync(home, { recursive: true, force: true });
});

it("keeps one private file in a private folder, beside kubectl's caches", () => {
  expect(fs.readdirSync(folder)).toEqual([key]);
  expect([folder, file].map((path) => fs.statSync(path).mode & 0o777)).toEqual([0o700, 0o600]);
  expect(cacheFolder({ ...env, KUBECACHEDIR: "/elsewhere" })).toBe("/elsewhere/honest-paas");
});

it("returns an entry only in its time, also when the clock is set back", () => {
  expect([99, 100, 199, 200].map((at) => read(at))).toEqual([undefined, "secret\n", "secret\n", undefined]);
});

it("separates the states that the environment selects, and ignores other variables", () => {
  for (const name of ["TF_WORKSPACE", "TF_DATA_DIR", "TF_HTTP_ADDRESS", "AWS_PROFILE"])
    expect(cacheKey(["demo"], { [name]: "x" })).not.toBe(key);
  expect(cacheKey(["demo"], { TF_VAR_size: "1", TF_LOG: "debug", PWD: "/" })).toBe(key);
});

describe.each<[string, () => void]>([
  ["the state is rewritten", () => fs.writeFileSync(state, "newer")],
  ["the state is deleted", () => fs.rmSync(state)],
  ["the file is cut short", () => fs.truncateSync(file, 80)],
  ["the file is empty", () => fs.truncateSync(file, 0)],
  ["the credential is damaged", () => fs.writeFileSync(file, fs.readFileSync(file, "utf8").replace("secret", "secrat"))],
  ["others can read the file", () => fs.chmodSync(file, 0o644)],
  ["a folder has the file's name", () => [fs.rmSync(file), fs.mkdirSync(file)]],
  ["the file is a link", () => [fs.renameSync(file, join(home, "target")), fs.symlinkSync(join(home, "target"), file)]],
])("when %s", (_what, change) => {
  it("returns nothing, and works again after the next call", () => {
    change();
    expect(read()).toBeUndefined();
    pruneCredentials(env, undefined, () => 150);
    expect(fs.readdirSync(folder)).toEqual([]);
    expect(storeCredential(env, key, entry({ credential: "next" }))).toBe("stored");
    expect(read()).toBe("next");
  });
});

it("replaces a link instead of writing through it", () => {
  fs.rmSync(file);
  fs.symlinkSync(state, file);
  storeCredential(env, key, entry());
  expect([fs.readFileSync(state, "utf8"), read()]).toEqual(["old", "secret\n"]);
});

it.each<[string, () => void]>([
  ["is open to others", () => fs.chmodSync(folder, 0o750)],
  ["is a link", () => [fs.renameSync(folder, join(home, "target")), fs.symlinkSync(join(home, "target"), folder)]],
  ["belongs to another user", () => vi.spyOn(process as { geteuid(): number }, "geteuid").mockReturnValue(fs.statSync(folder).uid + 1)],
])("does not read, write or prune a folder that %s", (_what, change) => {
  const before = fs.readFileSync(file, "utf8");
  change();
  expect(read()).toBeUndefined();
  expect(storeCredential(env, key, entry({ credential: "next" }))).toBe("unsafe");
  pruneCredentials(env, "/stack");
  expect(fs.readFileSync(file, "utf8")).toBe(before);
});

it("does without a folder that cannot be created", () => {
  env = { HOME: state };
  expect(storeCredential(env, key, entry())).toBe("unwritable");
  expect(read()).toBeUndefined();
  expect(() => pruneCredentials(env)).not.toThrow();
});

it("prunes expired entries, those of a given stack and abandoned writes, and nothing else", () => {
  const [expired = "", other = ""] = ["expired", "other"].map((name) => cacheKey([name], {}));
  storeCredential(env, expired, entry({ stack: "/other", until: 120 }));
  storeCredential(env, other, entry({ stack: "/other", until: 200_000 }));
  for (const name of ["notes", `${key}.old.part`, `${key}.new.part`]) fs.writeFileSync(join(folder, name), "");
  storeCredential(env, key, entry({ until: 200_000 }));
  fs.utimesSync(join(folder, `${key}.old.part`), 0, 0);
  pruneCredentials(env, "/stack", () => 100_000);
  expect(fs.readdirSync(folder).sort()).toEqual([other, `${key}.new.part`, "notes"].sort());
});
