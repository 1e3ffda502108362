// The agent's own S3 client, seal and layout against a real S3 server, and the tool that reads what it has left there.
import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import type { S3Place } from "../../../provider/clients/s3/s3.js";
import { storedSnapshots } from "../../../provider/clients/s3/target.js";
import { verifySnapshot } from "../../../provider/clients/s3/verify.js";
import { run } from "../../support/clusters/demo-project.js";
import { type S3Server, s3Program, startS3 } from "../../support/programs/s3-server.js";

const agent = resolve(import.meta.dirname, "../../../cloud-init/honest_agent");
const cli = resolve(import.meta.dirname, "../../../dist/cli/honest-paas.js");
const passphrase = "correct horse battery";
const { missing, path } = await s3Program(() => undefined);
let s3: S3Server;

/** What an agent's process does with one snapshot; the file is no database, which only etcdutl would mind. */
const send = (name: string, over: object = {}, more: { readonly size?: number; readonly cutAtPart?: number } = {}) =>
  run("python3", ["-c", script], { input: JSON.stringify({ agent, name, size: 3_000_001, target: { ...target(), ...over }, ...more }) });
const script = `
import json, os, sys, tempfile
task = json.load(sys.stdin)
sys.path[:0] = [task["agent"], os.path.dirname(task["agent"])]
import s3, s3_multipart, snapshots, target
# the smallest part that S3 takes
s3_multipart.THRESHOLD = s3_multipart.PART_SIZE = 5 << 20
s3_multipart.RETRY_SECONDS = (0,)
call, calls = s3.Bucket.call, []
def half_of(body):
    yield next(body)
    raise OSError("the connection is cut")
def watched(bucket, method, key="", query=None, body=None, *rest):
    calls.append(method)
    cut = (query or {}).get("partNumber") == str(task.get("cutAtPart"))
    return call(bucket, method, key, query, half_of(body) if cut else body, *rest)
s3.Bucket.call = watched
scratch = tempfile.TemporaryDirectory()
folder = scratch.name
file = os.path.join(folder, task["name"] + ".db")
with open(file, "wb") as f:
    f.write(os.urandom(task["size"]))
proof = {"name": task["name"], "cluster_uid": "u", "number": 0, "node": "a", "version": "1.36.3", "etcd_version": "3.6.16"}
proof.update(size=task["size"], sha256=snapshots.sha256(file), revision=7, keys=5)
doc = {"cluster": {"name": "demo", "uid": "u"}, "node": {"name": "a"}, "pki": {"ca_key": "KEY"}}
try:
    outcome = target.send(task["target"], doc, proof, folder=folder)
except s3.S3Error as cause:
    outcome = {"error": str(cause), "status": cause.status, "code": cause.code}
outcome["calls"] = " ".join(calls)
if "cutAtPart" in task:
    keys = {"access_key": task["target"]["access_key_id"], "secret_key": task["target"]["secret_access_key"]}
    uploads = s3.Bucket({**task["target"], **keys}).document("ListMultipartUploadsResult", "GET", "", {"uploads": ""})
    outcome["unfinished"] = len(uploads.findall("{*}Upload"))
print(json.dumps(outcome))
`;
const target = () => ({
  endpoint: s3.endpoint,
  bucket: s3.bucket,
  prefix: "clusters/",
  region: "us-east-1",
  ca: null,
  keep: 2,
  access_key_id: s3.accessKeyId,
  secret_access_key: s3.secretAccessKey,
  passphrase,
});
const place = (): S3Place => ({
  endpoint: s3.endpoint,
  bucket: s3.bucket,
  region: "us-east-1",
  accessKeyId: s3.accessKeyId,
  secretAccessKey: s3.secretAccessKey,
  ca: null,
});
const outcome = async (sending: ReturnType<typeof send>): Promise<Record<string, unknown>> => {
  const done = await sending;
  if (done.code !== 0) throw new Error(done.stderr);
  return JSON.parse(done.stdout) as Record<string, unknown>;
};

describe.skipIf(missing)("a real S3 server", () => {
  beforeAll(async () => {
    s3 = await startS3(path);
  });
  afterAll(() => s3?.close());

  it("takes what an agent sends, and keeps as many as it is told", async () => {
    for (const hour of ["10", "11", "12"])
      expect(await outcome(send(`20261130T${hour}0000Z`))).toMatchObject({ id: `20261130T${hour}0000Z-a`, problem: null });
    const stored = await storedSnapshots(place(), "clusters/", new AbortController().signal);
    expect(stored.map(({ id }) => id)).toEqual(["20261130T110000Z-a", "20261130T120000Z-a"]);
    expect((await readdir(join(s3.folder, "clusters/demo/u/20261130T120000Z-a"))).sort()).toEqual([
      "etcd.sealed",
      "manifest.json",
      "set.sealed",
    ]);
  });

  it("returns them to the CLI, which decrypts and verifies them without a cluster", async () => {
    const env = {
      HONEST_PAAS_S3_ACCESS_KEY_ID: s3.accessKeyId,
      HONEST_PAAS_S3_SECRET_ACCESS_KEY: s3.secretAccessKey,
      HONEST_PAAS_PASSPHRASE: passphrase,
      // no etcdutl: what was sent is no database
      HONEST_PAAS_CACHE: "/nowhere",
    };
    const flags = ["--endpoint", s3.endpoint, "--bucket", s3.bucket, "--prefix", "clusters"];
    const listed = await run(process.execPath, [cli, "snapshot", "list", ...flags, "--json"], { env });
    expect(listed.code, listed.stderr).toBe(0);
    expect(JSON.parse(listed.stdout)).toMatchObject({ snapshots: [{ id: "20261130T120000Z-a", keys: 5 }, {}] });
    const verified = await run(process.execPath, [cli, "snapshot", "verify", ...flags], { env });
    expect(verified.code, verified.stderr).toBe(0);
    expect(verified.stdout).toContain("20261130T120000Z-a is good: 5 keys at revision 7");
    const wrong = await run(process.execPath, [cli, "snapshot", "verify", ...flags], {
      env: { ...env, HONEST_PAAS_PASSPHRASE: "x".repeat(16) },
    });
    expect(wrong.code).toBe(1);
    expect(wrong.stderr).toContain("the passphrase is the likely cause");
  });

  it("takes a large snapshot in parts, which verifies as a whole", async () => {
    const sent = await outcome(send("20261130T140000Z", { prefix: "large/" }, { size: 11_000_000 }));
    expect(sent).toMatchObject({ problem: null, calls: "POST PUT PUT PUT POST PUT PUT GET" });
    const { signal } = new AbortController();
    const folder = await mkdtemp(join(tmpdir(), "verified-"));
    onTestFinished(() => rm(folder, { recursive: true }));
    const stored = await storedSnapshots(place(), "large/", signal);
    const verified = await Promise.all(
      stored.map((one) => verifySnapshot(place(), one, { passphrase, folder, signal, log: () => undefined })),
    );
    expect(verified.map(({ proof }) => proof.size)).toEqual([11_000_000]);
  });

  it("holds no parts of an upload that was cut half-way", async () => {
    const sent = await outcome(send("20261130T150000Z", { prefix: "cut/" }, { size: 11_000_000, cutAtPart: 2 }));
    expect(sent).toMatchObject({
      error: expect.stringContaining("the connection is cut"),
      calls: "POST PUT PUT PUT DELETE",
      unfinished: 0,
    });
    expect(await storedSnapshots(place(), "cut/", new AbortController().signal)).toEqual([]);
  });

  it.each([
    ["another secret", { secret_access_key: "x" }, 403, "SignatureDoesNotMatch", "the secret access key is wrong"],
    ["another key", { access_key_id: "x" }, 404, "XAdminUserNotFound", "does not know the access key id"],
    ["another bucket", { bucket: "nowhere" }, 404, "NoSuchBucket", "create the bucket, or correct"],
  ])("rejects %s with a message that names the fix", async (_, over, status, code, words) => {
    const said = await outcome(send("20261130T130000Z", over));
    expect(said).toMatchObject({ status, code });
    expect(said.error).toContain(words);
  });
});
