import { createHash } from "node:crypto";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runInNewContext } from "node:vm";
import { afterAll, afterEach, beforeEach, describe, expect, it } from "vitest";
import { fromCamel } from "../../../../../constructs/spec/casing.js";
import { parse } from "../../../../../constructs/spec/parse.js";
import { UserError } from "../../../../../provider/base/user-error.js";
import type { FlagValues, Io } from "../../../../../provider/cli/command.js";
import { snapshotRestore } from "../../../../../provider/cli/snapshot/restore.js";
import { nextNumber } from "../../../../../provider/cluster/backup/restore.js";
import { type FakeS3, fakeS3, putSnapshot, sha256 } from "../../../../support/fakes/clouds/s3.js";

const folder = mkdtempSync(join(tmpdir(), "honest-restore-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function run(flags: Readonly<Record<string, string>>, env: Io["env"] = {}): Promise<{ out: string; said: string }> {
  let out = "";
  let said = "";
  const io: Io = {
    out: (text) => {
      out += text;
    },
    say: (line) => {
      said += line;
    },
    env,
    cwd: folder,
    signal: AbortSignal.timeout(5_000),
    terminal: false,
  };
  const values: FlagValues = Object.fromEntries(Object.entries(flags).map(([name, value]) => [name, [value]]));
  expect(await snapshotRestore.run(values, io)).toBe(0);
  return { out, said };
}

describe("of a file", () => {
  it.each([
    ["plain", "bolt", false],
    ["sealed", "HPSEAL1\nsalt", true],
  ])("%s: prints the restore block and warns about data loss", async (name, text, sealed) => {
    writeFileSync(join(folder, name), text);
    const { out, said } = await run({ file: name, url: "http://10.0.0.1/s.db", number: "2", hours: "1" });
    expect(out).toMatch(/^restore: \{\n {2}number: 2,\n/);
    expect(out).toContain(`sha256: "${createHash("sha256").update(text).digest("hex")}"`);
    expect(out).toContain('url: "http://10.0.0.1/s.db"');
    expect(out.includes("passphrase: process.env.HONEST_PAAS_PASSPHRASE")).toBe(sealed);
    expect(out).toMatch(/notAfter: "\d{4}-\d\d-\d\dT\d\d:\d\d:\d\dZ"/);
    // It is TypeScript without types, for the constructs' props.
    const props = runInNewContext(`({ ${out} })`, { process: { env: { HONEST_PAAS_PASSPHRASE: "a passphrase of some length" } } });
    const input = fromCamel(JSON.parse(JSON.stringify(props))) as object;
    expect(parse({ name: "demo", version: "1.36.3", iaas: { local: {} }, ...input }).problems).toBeUndefined();
    expect(said).toContain("Everything that was written to the cluster after this snapshot is lost");
  });
});

it("adds the date of an unencrypted file to the URL, from the newest agent report in it", async () => {
  const report = (at: string) => `{"at": "${at}", "members": [{"answers": true}]}`;
  // the second one spans two chunks of the read stream
  const text = `${report("2026-11-30T11:59:45Z")}${" ".repeat(65_536 - 80)}${report("2026-11-30T12:00:00Z")} {"at": "2030-01-01T00:00:00Z"}`;
  writeFileSync(join(folder, "dated"), text);
  const { out, said } = await run({ file: "dated", url: "http://10.0.0.1/s.db", number: "1" });
  expect(out).toContain('url: "http://10.0.0.1/s.db#20261130T120000Z"');
  expect(said).toContain("dated 2026-11-30T12:00:00Z)");
});

it.each([
  [{ file: "s.db" }, "--file"],
  [{ url: "http://10.0.0.1/s.db" }, "--url"],
  [{ file: "s.db", url: "http://10.0.0.1/s.db" }, "--file and --url"],
])("refuses to choose between a snapshot at the target and %j", async (more, words) => {
  const asked = run({ id: "20261130T120000Z-demo-cp-a", number: "2", ...more });
  await expect(asked).rejects.toThrow(UserError);
  await expect(asked).rejects.toThrow(`--id cannot be combined with ${words}. Pass --id for a snapshot at the target`);
});

describe("of a target", () => {
  const id = "20261130T120000Z-demo-cp-a";
  const keys = { HONEST_PAAS_S3_ACCESS_KEY_ID: "id", HONEST_PAAS_S3_SECRET_ACCESS_KEY: "secret" };
  let s3: FakeS3;
  beforeEach(async () => {
    s3 = await fakeS3("b");
  });
  afterEach(() => s3.close());
  const flags = () => ({ endpoint: s3.endpoint, bucket: "b", prefix: "clusters", number: "2", hours: "1" });

  it("prints a presigned URL, the checksum and the passphrase variable", async () => {
    putSnapshot(s3, "clusters/demo/u/", id, "correct horse battery");
    putSnapshot(s3, "clusters/demo/u/", "20261130T180000Z-demo-cp-a", "correct horse battery");
    const { out, said } = await run({ ...flags(), id }, keys);
    const sealed = s3.objects.get(`clusters/demo/u/${id}/etcd.sealed`) as Buffer;
    expect(out).toContain(`sha256: "${sha256(sealed)}"`);
    expect(out).toContain("passphrase: process.env.HONEST_PAAS_PASSPHRASE");
    const url = new URL(/url: "(.*)"/.exec(out)?.[1] ?? "");
    expect(url.pathname).toBe(`/b/clusters/demo/u/${id}/etcd.sealed`);
    expect(url.searchParams.get("X-Amz-Expires")).toBe("3600");
    expect(Buffer.from(await (await fetch(url)).arrayBuffer())).toEqual(sealed);
    expect(said).toContain("the snapshot of 20261130T120000Z (Kubernetes 1.36.3, revision 7, 5 keys)");
  });

  it("accepts a CA for the target", async () => {
    putSnapshot(s3, "clusters/demo/u/", id, "correct horse battery");
    writeFileSync(join(folder, "ca.pem"), "");
    expect((await run({ ...flags(), id, ca: "ca.pem" }, keys)).out).toContain("number: 2");
  });

  it.each([
    [
      "is not there",
      () => undefined,
      `Snapshot "${id}" not found in bucket b under clusters/. Run "honest-paas snapshot list" to see the IDs.`,
    ],
    [
      "cannot be used",
      () => void s3.objects.set(`clusters/${id}/manifest.json`, Buffer.from('{"format":2}')),
      `${id}: its manifest has format 2; this version of honest-paas reads format 1. Use another snapshot.`,
    ],
  ])("refuses one that %s", async (_, prepare, words) => {
    prepare();
    await expect(run({ ...flags(), id }, keys)).rejects.toThrow(words);
  });
});

it.each([
  [{ number: "1" }, /No snapshot specified\. Pass --file FILE and --url URL/],
  [{ number: "1", file: "none", url: "http://a/b" }, /--file none cannot be read/],
  [{ number: "1", file: "none", url: "ftp://a/b" }, /--url is "ftp:\/\/a\/b"/],
  [{ number: "0", file: "none", url: "http://a/b" }, /--number is "0"/],
  [{ number: "1", hours: "169", file: "none", url: "http://a/b" }, /--hours is "169"/],
  [{ number: "1", id: "i", endpoint: "https://s3" }, /--endpoint and --bucket must be used together/],
  [{ number: "1", id: "i", endpoint: "s3", bucket: "b" }, /--endpoint is "s3"/],
  [{ number: "1", id: "i", endpoint: "https://s3", bucket: "b" }, /Missing S3 credentials/],
] as const)("refuses %j", async (flags, words) => {
  const failed = await run(flags as unknown as Readonly<Record<string, string>>).catch((cause: unknown) => cause);
  expect(failed).toBeInstanceOf(UserError);
  expect((failed as Error).message).toMatch(words);
});

it("increments the machines' highest restore number", () => {
  const boot = (etcd_number: number | null) => ({ type: "honest_boot", instances: [{ attributes: { etcd_number } }] });
  expect(nextNumber({ resources: [] } as never)).toBe(1);
  expect(nextNumber({ resources: [boot(null), boot(2), boot(1), { type: "honest_pki", instances: [{ attributes: {} }] }] } as never)).toBe(
    3,
  );
});
