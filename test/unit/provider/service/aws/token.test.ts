import { AwsV4Signer } from "aws4fetch";
import { expect, it } from "vitest";
import { verifyToken } from "../../../../../provider/service/aws/token.js";
import type { KnownKey } from "../../../../../provider/service/tenancy/keys.js";

const key = { id: "HPAKTEST", secret: "made up", sessionToken: undefined, expiresAt: null } as KnownKey;
const signedAt = Date.parse("2026-01-02T03:04:05Z");
const verifier = (minutes = 0) => ({ region: "us-east-1", now: () => signedAt + minutes * 60_000, findKey: async () => key });

async function token(query = "Action=GetCallerIdentity&X-Amz-Expires=60", headers: object = { "x-k8s-aws-id": "prod" }, suffix = "") {
  const { url } = await new AwsV4Signer({
    url: `https://sts.example.org/?Version=2011-06-15&${query}`,
    headers: { ...headers },
    signQuery: true,
    datetime: "20260102T030405Z",
    accessKeyId: key.id,
    secretAccessKey: key.secret,
    service: "sts",
    region: "us-east-1",
  }).sign();
  return `k8s-aws-v1.${Buffer.from(url.href + suffix).toString("base64url")}`;
}

it.each([60, 0])("is valid for 15 minutes with X-Amz-Expires=%i", async (expires) => {
  const signed = await token(`Action=GetCallerIdentity&X-Amz-Expires=${expires}`);
  expect(await verifyToken(signed, "prod", verifier(14))).toBe(key);
  await expect(verifyToken(signed, "prod", verifier(16))).rejects.toThrow("Signature expired");
});

it.each([
  ["another cluster's", () => token(undefined, { "x-k8s-aws-id": "other" }), "does not match"],
  ["one without a cluster", () => token(undefined, {}), "does not cover the cluster's name"],
  ["one for another action", () => token("Action=AssumeRole&X-Amz-Expires=60"), "must presign GetCallerIdentity"],
  ["a repeated parameter", () => token(undefined, undefined, "&Action=AssumeRole"), "unknown or repeated"],
  ["a service account's", async () => "eyJhbGciOi.x.y", "must start with"],
  ["a long one", async () => `k8s-aws-v1.${"a".repeat(5_000)}`, "at most 4096"],
])("refuses %s", async (_what, make, message) => {
  await expect(verifyToken(await make(), "prod", verifier())).rejects.toThrow(message);
});
