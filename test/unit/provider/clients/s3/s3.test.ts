import { randomBytes } from "node:crypto";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import {
  getChunks,
  getText,
  listKeys,
  objectUrl,
  presignUrl,
  S3Failed,
  type S3Place,
  signedHeaders,
} from "../../../../../provider/clients/s3/s3.js";
import { type FakeS3, fakeS3 } from "../../../../support/fakes/clouds/s3.js";

let s3: FakeS3;
let place: S3Place;
const signal = new AbortController().signal;
beforeEach(async () => {
  s3 = await fakeS3("b");
  place = { endpoint: s3.endpoint, bucket: "b", region: "r", accessKeyId: "id", secretAccessKey: "secret", ca: null };
});
afterEach(() => s3.close());

it.each([
  ["/test.txt", { range: "bytes=0-9" }, "f0e8bdb87c964420e857bd35b5d6ed310bd44f0170aba48dd91039c6036bdb41"],
  ["/?lifecycle", {}, "fea454ca298b7da1c68078a5d1bdbfbbe0d65c699e0f91ac7a200a0136783543"],
  ["/?max-keys=2&prefix=J", {}, "34b48302e7b5fa45bde8084f4b7868a86f0a534bc59db6670ed5711ef69dc6f7"],
])("signs %s %o as in the AWS documentation", async (path, headers, wanted) => {
  const account = { region: "us-east-1", accessKeyId: "AKIAIOSFODNN7EXAMPLE", secretAccessKey: "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY" };
  const signed = await signedHeaders(account, `https://examplebucket.s3.amazonaws.com${path}`, headers, new Date("2013-05-24T00:00:00Z"));
  expect(signed.authorization?.split("Signature=")[1]).toBe(wanted);
});

it("presigns a URL as in the AWS documentation", async () => {
  const signer = { region: "us-east-1", accessKeyId: "AKIAIOSFODNN7EXAMPLE", secretAccessKey: "wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY" };
  const url = await presignUrl("https://examplebucket.s3.amazonaws.com/test.txt", signer, 86_400, new Date("2013-05-24T00:00:00Z"));
  expect(url).toBe(
    "https://examplebucket.s3.amazonaws.com/test.txt?X-Amz-Algorithm=AWS4-HMAC-SHA256&X-Amz-Credential=AKIAIOSFODNN7EXAMPLE%2F20130524%2Fus-east-1%2Fs3%2Faws4_request&X-Amz-Date=20130524T000000Z&X-Amz-Expires=86400&X-Amz-SignedHeaders=host&X-Amz-Signature=aeeed9bbccd4d02ee5c0109b86d86835f995330da4c265957d157751f604d404",
  );
});

it("lists page by page, with names as they are", async () => {
  for (const key of ["p/a&b", "p/c", "p/d+e", "q/x"]) s3.objects.set(key, Buffer.from(""));
  s3.page = 2;
  expect(await listKeys(place, "p/", signal)).toEqual(["p/a&b", "p/c", "p/d+e"]);
  expect(s3.asked).toHaveLength(2);
});

it("lists a full page with XML entities, and keeps keys as text", async () => {
  const keys = ["007", " padded ", "a&#43;b&#x26;c", "x&amp;lt;y", ...Array.from({ length: 996 }, (_, n) => `k&amp;${n}`)];
  const entries = keys.map((key) => `<Contents><Key>${key}</Key><ETag>&quot;e&#34;</ETag></Contents>`).join("\n");
  const body = `<?xml version="1.0"?><ListBucketResult xmlns="http://s3.amazonaws.com/doc/2006-03-01/">${entries}</ListBucketResult>`;
  s3.refusal = { status: 200, code: "", body };
  const listed = await listKeys(place, "", signal);
  expect(listed).toHaveLength(1000);
  expect([...listed.slice(0, 4), listed.at(-1)]).toEqual(["007", " padded ", "a+b&c", "x&lt;y", "k&995"]);
});

it("lists an empty bucket", async () => {
  expect(await listKeys(place, "", signal)).toEqual([]);
});

it("gets an object whose key needs escaping", async () => {
  s3.objects.set("p/x y+z", Buffer.from("hello"));
  expect(await getText(place, "p/x y+z", signal)).toBe("hello");
});

it("signs a session token, in a request and in a presigned URL", async () => {
  s3.objects.set("x", Buffer.from("hello"));
  s3.token = "a/token+=";
  await expect(getText(place, "x", signal)).rejects.toThrow("InvalidToken");
  const temporary = { ...place, sessionToken: s3.token };
  expect(await getText(temporary, "x", signal)).toBe("hello");
  const now = new Date();
  const signed = async (account: S3Place) => new URL(await presignUrl(objectUrl(place, "x"), account, 60, now));
  expect(await (await fetch(await signed(temporary))).text()).toBe("hello");
  expect((await signed(temporary)).searchParams.get("X-Amz-Signature")).not.toBe((await signed(place)).searchParams.get("X-Amz-Signature"));
});

it("resumes an interrupted download where it stopped", async () => {
  const whole = randomBytes(3500);
  s3.objects.set("x", whole);
  Object.assign(s3, { cut: 1000, ranges: true });
  const chunks: Buffer[] = [];
  for await (const chunk of getChunks(place, "x", signal)) chunks.push(chunk);
  expect(Buffer.concat(chunks)).toEqual(whole);
  expect(s3.asked).toHaveLength(4);
});

it.each([
  ["https://b.s3-fips.us-east-1.amazonaws.com", "/k"],
  ["https://s3.eu-west-1.amazonaws.com", "/b/k"],
  ["https://b.s3.example.com", "/b/k"],
])("names the bucket once at %s", (endpoint, path) => {
  expect(objectUrl({ ...place, endpoint }, "k")).toBe(`${endpoint}${path}`);
});

describe("errors include the fix", () => {
  const failure = async (work: Promise<unknown>): Promise<S3Failed> => {
    const cause = await work.then(
      () => undefined,
      (error: unknown) => error,
    );
    expect(cause).toBeInstanceOf(S3Failed);
    return cause as S3Failed;
  };
  it.each([
    [403, "SignatureDoesNotMatch", "the secret access key is wrong"],
    [403, "InvalidAccessKeyId", "does not know the access key id"],
    [403, "AccessDenied", "s3:ListBucket on the bucket and s3:GetObject"],
    [403, "RequestTimeTooSkewed", "(local time "],
    [403, "QuotaExceeded", "the target is full: raise its quota"],
    [507, "InsufficientStorage", "the target is full: raise its quota"],
    [301, "PermanentRedirect", "at another endpoint or in another region"],
    [400, "AuthorizationHeaderMalformed", "correct the region"],
    [404, "NoSuchBucket", "there is no such bucket: correct its name"],
    [500, "InternalError", "said by the server"],
    [200, "InternalError", "said by the server"],
    [400, "ExpiredToken", "the temporary credentials have expired"],
    [403, "InvalidObjectState", "restore it in the bucket first"],
  ])("%d %s", async (status, code, words) => {
    s3.refusal = { status, code };
    const { message, ...seen } = await failure(listKeys(place, "", signal));
    expect(message).toContain(words);
    expect(seen).toMatchObject({ status, code });
  });

  it("a redirect names the bucket's region", async () => {
    s3.refusal = { status: 301, code: "PermanentRedirect", region: "eu-west-1" };
    expect((await failure(getText(place, "x", signal))).message).toContain("the bucket is in region eu-west-1");
  });

  it("an error response without an S3 error code", async () => {
    s3.refusal = { status: 403, code: "", body: "<html>no</html>" };
    expect((await failure(getText(place, "x", signal))).message).toMatch(/HTTP 403 Forbidden: access is denied/);
  });

  it("a server that is not S3", async () => {
    s3.refusal = { status: 200, code: "", body: "<html>welcome</html>" };
    expect((await failure(listKeys(place, "", signal))).message).toContain("did not return an S3 bucket listing: correct the endpoint");
  });

  it("a refused connection", async () => {
    const closed = { ...place, endpoint: "http://127.0.0.1:1" };
    const { status, message } = await failure(listKeys(closed, "", signal));
    expect(status).toBe(0);
    expect(message).toMatch(/^http:\/\/127\.0\.0\.1:1 is unreachable \(.*ECONNREFUSED.*\): check the endpoint/);
  });

  it("an interrupted download that cannot resume", async () => {
    s3.objects.set("x", Buffer.alloc(100_000));
    s3.cut = 1000;
    const read = async (): Promise<number> => {
      let size = 0;
      for await (const chunk of getChunks(place, "x", signal)) size += chunk.length;
      return size;
    };
    expect((await failure(read())).message).toContain("is unreachable");
  });
});
