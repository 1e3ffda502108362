import { generateKeyPairSync } from "node:crypto";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { issueClient } from "../../../../../provider/clients/pki/issue.js";
import { type RotationMaterial, rotationSet } from "../../../../../provider/clients/pki/rotation.js";
import { honestPki } from "../../../../../provider/resources/pki/resource.js";
import { createNewCas } from "../../../../../provider/resources/pki/rotation.js";
import { proposePlan } from "../../../../../provider/terraform/framework/plan.js";
import type { ObjectValue } from "../../../../../provider/terraform/framework/value.js";
import { testContext } from "../../../../support/fixtures/context.js";
import { kubeadmPki, openssl } from "../../../../support/fixtures/kubeadm-pki.js";
import { partial } from "../../../../support/fixtures/values.js";
import { testClock } from "../../../../support/harness/clock.js";

const folder = kubeadmPki();
afterAll(() => rmSync(folder, { recursive: true, force: true }));
const read = (name: string): string => readFileSync(join(folder, name), "utf8");

async function plan(config: ObjectValue, prior: ObjectValue | null = null, now = Date.now()) {
  const proposed = proposePlan(honestPki.schema, config, prior);
  const answer = await honestPki.plan?.({ prior, config, proposed, private: {} }, testContext({ clock: testClock(now) }));
  return { planned: answer?.planned as ObjectValue, errors: (answer?.diagnostics ?? []).map(({ detail }) => detail) };
}
async function create(config: ObjectValue): Promise<ObjectValue> {
  const { planned } = await plan(config);
  return (await honestPki.create({ prior: null, planned, config, private: {} }, testContext({ clock: testClock(Date.now()) }))).state ?? {};
}

/** What openssl says of a new client certificate and its chain. */
async function verified(caCert: string, caKey: string): Promise<string> {
  const { cert } = await issueClient({ caCert, caKey, commonName: "test", organizations: [], minutes: 5 });
  writeFileSync(join(folder, "leaf.crt"), cert);
  return openssl(folder, "verify", "-CAfile", "ca.crt", "-untrusted", "leaf.crt", "leaf.crt").trim();
}

const config = { cluster: "demo", import_folder: folder };

it("takes over the keys, and can never bootstrap with them", async () => {
  const state = await create(config);
  expect(state).toMatchObject({ born: true, ticket_not_after: "1970-01-01T00:00:00Z", etcd_ca_cert: read("etcd/ca.crt") });
  expect([state.ca_cert, state.client_ca_cert]).toEqual([read("ca.crt"), read("ca.crt")]);
  expect(await verified(String(state.client_ca_cert), String(state.client_ca_key))).toBe("leaf.crt: OK");
});

it("keeps them when the folder is gone from the disk or from the configuration", async () => {
  const state = await create(config);
  for (const import_folder of ["/does/not/exist", null])
    expect(await plan({ ...config, import_folder }, state)).toEqual({ planned: { ...state, import_folder }, errors: [] });
});

it("publishes an RSA service account key", async () => {
  const { jwks, openid_configuration } = await create({ ...config, issuer_url: "https://id.example.com" });
  expect(JSON.parse(String(jwks)).keys).toMatchObject([{ kty: "RSA", alg: "RS256", e: "AQAB" }]);
  expect(JSON.parse(String(openid_configuration)).id_token_signing_alg_values_supported).toContain("RS256");
});

it("rotates to EC keys, whose certificates a node with only the RSA CA accepts", async () => {
  const { next } = createNewCas(partial(await create(config)), { number: 1, state: "create" }, 24);
  const material = JSON.parse(String(next)) as RotationMaterial;
  const { chain, key } = rotationSet(material, "promote").authorities.client_ca;
  expect(await verified(material.fresh.client_ca.cert + chain, key ?? "")).toBe("leaf.crt: OK");
});

describe("refuses", () => {
  it("to import into a cluster that has its own CAs", async () =>
    expect((await plan(config, await create({ cluster: "demo" }))).errors).toEqual([expect.stringContaining("already has its own CAs")]));

  it("encryption, with which the API server could not read the existing Secrets", async () =>
    expect((await plan({ ...config, encryption: { number: 0, state: "retire" } })).errors).toEqual([
      expect.stringMatching(/^encryption is set/),
    ]));

  it("an expired CA", async () =>
    expect((await plan(config, null, Date.now() + 3700 * 86_400_000)).errors).toEqual([expect.stringContaining("ca.crt expired on")]));

  const ecKey = (namedCurve: string): string =>
    generateKeyPairSync("ec", { namedCurve }).privateKey.export({ type: "pkcs8", format: "pem" }).toString();
  it.each([
    ["etcd/ca.key", null, "etcd/ca.key does not exist"],
    ["ca.key", ecKey("P-256"), "ca.key is not the key of"],
    ["sa.key", ecKey("P-384"), 'sa.key is a key of type "ec secp384r1"'],
    ["ca.key", read("ca.key").slice(0, 400), "ca.key is truncated"],
    ["ca.crt", read("ca.crt") + read("etcd/ca.crt"), "ca.crt has several certificates"],
  ])("a bad %s at plan time (%#)", async (name, text, message) => {
    const copy = mkdtempSync(`${folder}-`);
    cpSync(folder, copy, { recursive: true });
    if (text === null) rmSync(join(copy, name));
    else writeFileSync(join(copy, name), text);
    const { errors } = await plan({ ...config, import_folder: copy });
    rmSync(copy, { recursive: true });
    expect(errors).toEqual([expect.stringContaining(message)]);
    expect(errors.join()).not.toContain("PRIVATE KEY");
  });
});
