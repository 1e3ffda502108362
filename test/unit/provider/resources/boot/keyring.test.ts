import { createHash } from "node:crypto";
import { expect, it } from "vitest";
import { type MachineSpec, revisionOf } from "../../../../../constructs/blueprint/machine-spec.js";
import { createAuthorities } from "../../../../../provider/clients/pki/create.js";
import { render } from "../../../../../provider/resources/boot/render.js";
import { honestBoot } from "../../../../../provider/resources/boot/resource.js";
import { largestInputs } from "../../../../../provider/resources/boot/sample.js";
import { proposePlan } from "../../../../../provider/terraform/framework/plan.js";
import { type ObjectValue, unknown, type Value } from "../../../../../provider/terraform/framework/value.js";
import { testContext } from "../../../../support/fixtures/context.js";
import { healthy } from "../../../../support/fixtures/facts.js";
import { partial } from "../../../../support/fixtures/values.js";
import { members, pkiText, spec } from "../../cluster/lifecycle/boot/inputs.js";

const name = "demo-cp-a";
const secret = (n: number): string => createHash("sha256").update(`${n}`).digest("base64");
const keyring = (last: number, retired: number): string =>
  JSON.stringify({ encryption: { keys: last ? { 0: secret(0), 1: secret(1) } : { 0: secret(0) }, retired, restore: 0 } });

function config(number: number, state: "create" | "promote" | "retire", keys: Value, more: Partial<MachineSpec> = {}): ObjectValue {
  const wanted = spec({ name, api_server: { encryption: { number, state } }, ...more });
  return {
    spec: wanted as unknown as ObjectValue,
    members: [name],
    roster: { [name]: revisionOf(wanted) },
    late: { endpoint_address: "10.98.0.10", address: "10.98.0.11", etcd_disk: "honest-disk-1", pki: pkiText, keyring: keys, members },
    encoding: "plain",
    user_data_limit: 99_999,
  };
}

/** `running`: the revision that the machine's Node reports. */
async function plan(wanted: ObjectValue, prior: ObjectValue | null, running = prior?.release) {
  const held = { facts: healthy({ nodes: { [name]: { release: String(running) } } }, [name]) };
  const proposed = proposePlan(honestBoot.schema, wanted, prior);
  const answer = await honestBoot.plan?.({ prior, config: wanted, proposed, private: held }, testContext());
  return {
    planned: answer?.planned as ObjectValue,
    said: (answer?.diagnostics ?? []).map(({ code, detail }) => `${code} ${detail}`).join(),
  };
}

async function created(wanted: ObjectValue): Promise<ObjectValue> {
  const { planned } = await plan(wanted, null);
  return (await honestBoot.create({ prior: null, planned, config: wanted, private: {} }, testContext())).state ?? {};
}

it("replaces the machine only after an apply has recorded the new key", async () => {
  const before = await created(config(0, "retire", keyring(0, 0)));
  const first = await plan(config(1, "create", unknown), before);
  expect([first.planned.user_data, first.planned.pending_count]).toEqual([before.user_data, 1]);
  expect(first.said).toMatch(/^boot-documents-pending/);
  const wanted = config(1, "create", keyring(1, 0));
  const second = await plan(wanted, (await plan(wanted, before)).planned);
  expect(second.planned.user_data).toContain(secret(1));
});

it("drops the old key only after an apply has rewritten the Secrets", async () => {
  const before = await created(config(1, "promote", keyring(1, 0)));
  expect((await plan(config(1, "retire", unknown), before)).planned.user_data).toBe(before.user_data);
  expect((await plan(config(1, "retire", keyring(1, 0)), before)).said).toMatch(/^invalid-keyring/);
});

it("refuses promote while the machine does not run create", async () => {
  const before = await created(config(1, "create", keyring(1, 0)));
  const promote = config(1, "promote", keyring(1, 0));
  expect((await plan(promote, before)).planned.release).not.toBe(before.release);
  expect((await plan(promote, before, "r-older")).said).toMatch(/^key-rotation-refused .*has not finished its rolling update/);
  expect((await plan(promote, { ...before, pending_count: 1 })).said).toMatch(/^key-rotation-refused/);
});

it("refuses to replace an encryption configuration of the user's", async () => {
  const own = { api_server: null, component_flags: { "kube-apiserver.encryption-provider-config": "/etc/ssl/certs/keys.yaml" } };
  const before = await created(config(0, "retire", null, own));
  expect((await plan(config(1, "create", unknown), before)).said).toMatch(/^key-rotation-refused .*First decrypt them/);
});

it("refuses a restore in the apply that creates a key", async () => {
  const before = await created(config(0, "retire", keyring(0, 0)));
  const restore_source = { url: "https://example.com/a", not_after: new Date(Date.now() + 60_000).toISOString() };
  const wanted = { ...config(1, "create", unknown, { restore: { number: 1, sha256: "a".repeat(64) } }), restore_source };
  expect((await plan(wanted, before)).said).toMatch(/^key-rotation-refused .*being restored/);
});

it("fits AWS's user-data with everything on, five nodes, a restore and a thousand rotations", () => {
  const issuer = "https://oidc.example.com/clusters/production";
  const api_server = {
    oidc: true,
    audit: { level: "request_response", max_size_mib: 100, keep: 5 },
    encryption: { number: 1000, state: "promote" },
    service_account: { number: 1000, state: "promote" },
    token_webhook: { url: "https://auth.example.com/authenticate/production", ca: createAuthorities("webhook", 48, 0).ca.cert },
    flags: {
      "service-account-issuer": [issuer, "https://kubernetes.default.svc.cluster.local"],
      "service-account-jwks-uri": [`${issuer}/jwks`],
    },
  } as const;
  const { spec: largest, late, restore } = largestInputs(spec({ api_server }));
  const value = { spec: largest as unknown as ObjectValue, encoding: "gzip_base64", user_data_limit: 16_384 };
  expect([Object.keys(late.members).length, Object.keys(JSON.parse(late.keyring ?? "").encryption.keys).length]).toEqual([5, 32]);
  expect(render(partial(value), partial(late), false, restore).bytes).toBeLessThan(16_384 - 2048);
});
