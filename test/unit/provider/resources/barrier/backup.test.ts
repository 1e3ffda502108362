import { describe, expect, it } from "vitest";
import { backupKeys, backupPolicy, backupProblems } from "../../../../../provider/resources/barrier/backup.js";
import { honestBarrier } from "../../../../../provider/resources/barrier/resource.js";
import { type ObjectValue, unknown } from "../../../../../provider/terraform/framework/value.js";
import { partial, problemsOf } from "../../../../support/fixtures/values.js";

const s3 = { endpoint: "https://s3.example.com/", bucket: "etcd", access_key_id: "id", secret_access_key: "secret" };
const to = (over: ObjectValue = {}, more: ObjectValue = {}): ObjectValue => ({
  backup: { target: { s3: { ...s3, ...over }, passphrase: "correct horse battery", ...more } },
});

describe("the agents' backup policy", () => {
  it("has defaults when nothing is said: snapshots on the disk alone", () => {
    const wanted = { every_seconds: 21_600, keep: 8, drill_seconds: 86_400, target: null };
    for (const value of [{}, { backup: null }, { backup: {} }, { backup: { schedule: null } }])
      expect(backupPolicy(partial(value))).toEqual(wanted);
    expect(backupKeys(partial({}))).toBeUndefined();
  });

  it("has no keys in it; those go apart", () => {
    const value = to({ prefix: "eu" }, { keep: 5 });
    expect(backupPolicy(partial(value)).target).toEqual({
      endpoint: "https://s3.example.com",
      bucket: "etcd",
      prefix: "eu/",
      region: "us-east-1",
      ca: null,
      keep: 5,
    });
    expect(backupKeys(partial(value))).toEqual({ access_key_id: "id", secret_access_key: "secret", passphrase: "correct horse battery" });
  });

  it("has a session token only in the Secret", () => {
    expect(backupKeys(partial(to({ session_token: "token" })))).toMatchObject({ access_key_id: "id", session_token: "token" });
    expect(backupPolicy(partial(to({ session_token: "token" })))).toEqual(backupPolicy(partial(to())));
  });

  it("has only the passphrase in the Secret with an instance profile", () => {
    const value = to({ access_key_id: null, secret_access_key: null, instance_profile: true });
    expect(backupProblems(partial(value))).toEqual([]);
    expect(backupPolicy(partial(value)).target?.instance_profile).toBe(true);
    expect(backupKeys(partial(value))).toEqual({ passphrase: "correct horse battery" });
  });

  it("is byte for byte the same when neither is used", () => {
    const told = (value: ObjectValue) => JSON.stringify([backupPolicy(partial(value)), backupKeys(partial(value))]);
    expect(told(to({ session_token: null, instance_profile: false }))).toBe(told(to()));
  });

  it("off is zero seconds", () => {
    expect(backupPolicy(partial({ backup: { schedule: "off", drill_every: "off" } }))).toMatchObject({
      every_seconds: 0,
      drill_seconds: 0,
    });
  });
});

describe("what is wrong with it", () => {
  it.each<[string, ObjectValue, readonly string[], string]>([
    ["too often", { backup: { schedule: "30s" } }, ["backup", "schedule"], 'is "30s"; it must be 1m to 168h, or "off".'],
    ["no duration", { backup: { schedule: "daily" } }, ["backup", "schedule"], 'is "daily"'],
    ["of no length", { backup: { drill_every: "0h" } }, ["backup", "drill_every"], 'must be 1m to 720h, or "off".'],
    ["nothing kept", { backup: { keep: 0 } }, ["backup", "keep"], "is 0; it must be a whole number from 1 to 100."],
    ["nothing kept there", to({}, { keep: 1.5 }), ["backup", "target", "keep"], "is 1.5;"],
    ["no URL", to({ endpoint: "s3.example.com" }), ["backup", "target", "s3", "endpoint"], "Use an http or https URL"],
    ["a prefix", to({ prefix: "/a" }), ["backup", "target", "s3", "prefix"], "do not start with one"],
    ["a short passphrase", to({}, { passphrase: "hunter2" }), ["backup", "target", "passphrase"], "must be at least 16 characters long."],
    ["a missing key", to({ access_key_id: null }), ["backup", "target", "s3", "access_key_id"], "is required"],
    ["an empty token", to({ session_token: "" }), ["backup", "target", "s3", "session_token"], "is empty"],
    [
      "a key beside the instance profile",
      to({ instance_profile: true, access_key_id: null, secret_access_key: "hunter2" }),
      ["backup", "target", "s3", "secret_access_key"],
      "cannot be combined with instance_profile",
    ],
    ["an empty key", to({ secret_access_key: "" }), ["backup", "target", "s3", "secret_access_key"], "is empty"],
  ])("%s", async (_, config, path, words) => {
    const [problem, ...others] = await problemsOf(honestBarrier, config);
    expect(problem?.code).toBe("invalid-backup");
    expect(others).toEqual([]);
    expect(problem?.path).toEqual(path);
    expect(problem?.detail).toContain(words);
    expect(JSON.stringify(problem)).not.toContain("hunter2");
  });

  it("is nothing while it is not known", () => {
    const target = { s3: { ...s3, endpoint: unknown, secret_access_key: unknown }, passphrase: unknown };
    expect(backupProblems(partial({ backup: { schedule: unknown, keep: unknown, target } }))).toEqual([]);
    expect(backupProblems(partial(to({ access_key_id: null, instance_profile: unknown })))).toEqual([]);
    expect(backupProblems({ backup: unknown })).toEqual([]);
  });
});
