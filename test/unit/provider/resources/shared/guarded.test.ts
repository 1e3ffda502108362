import { describe, expect, it } from "vitest";
import { createAuthorities } from "../../../../../provider/clients/pki/create.js";
import { loadProvider } from "../../../../../provider/provider.js";
import { accessFrom } from "../../../../../provider/resources/shared/access.js";
import { type ObjectValue, Unknown } from "../../../../../provider/terraform/framework/value.js";
import { testContext } from "../../../../support/fixtures/context.js";
import { partial } from "../../../../support/fixtures/values.js";

const provider = await loadProvider();
const all = [...provider.resources, ...provider.ephemeralResources];
const validate = async (type: string, config: ObjectValue) =>
  (await all.find(({ name }) => name === type)?.validate?.({ config }, testContext())) ?? [];
const details = async (type: string, config: ObjectValue) => (await validate(type, config)).map(({ detail }) => detail).join("\n");
const { cert, key } = createAuthorities("demo", 24, 0).ca;

describe("sizes", () => {
  it.each(all.map(({ name }) => name))("are limited in %s, without a path whose source Terraform would print", async (type) => {
    expect(await validate(type, { name: "x".repeat(1e6) })).toEqual([
      {
        severity: "error",
        code: "limit-exceeded",
        summary: "Input is too large",
        detail: "name: has 1,000,000 characters (allowed: at most 4,096). See docs/reference/limits.md.",
      },
    ]);
  });

  it("leave room for what the resources pass to each other, and for unknown values", async () => {
    const long = "x".repeat(100_000);
    expect(await details("honest_node", { boot_stage: long, vm_id: new Unknown(new Uint8Array(1)) })).toBe("");
    expect(await details("honest_node_group", { cluster: { spec: long, trust: long }, name: new Unknown() })).toBe("");
  });
});

describe("content", () => {
  const part = (content_type: string, content: string) => ({ spec: { user_data_parts: { a: { content_type, content } } } });

  it.each<[string, ObjectValue, RegExp]>([
    ["honest_boot", { spec: { mirror_ca: key } }, /^spec.mirror_ca: contains a private key/],
    ["honest_boot", { spec: { cert_names: ["a", "b:6443"] } }, /^spec.cert_names.1: is not a host name/],
    ["honest_boot", { window: { timezone: "BST" } }, /^window.timezone: is an abbreviation/],
    ["honest_boot", { window: { timezone: "+05:37" } }, /^window.timezone: is an offset/],
    ["honest_boot", part("text/cloud-config", "a: [b\r\n"), /^spec.user_data_parts.a.content: is not YAML/],
    ["honest_boot", part("text/x-shellscript", "echo"), /has no shebang line/],
    ["honest_boot", part("text/plain", "--==honest-paas=="), /MIME boundary/],
    ["honest_barrier", { backup: { target: { s3: { ca: "ca.pem" } } } }, /^backup.target.s3.ca: is a file path/],
    ["honest_node", { access: { ca_bundle: cert.slice(0, 99) } }, /^access.ca_bundle: is truncated/],
    ["honest_kubeconfig", { access: { client_ca_key: cert } }, /^access.client_ca_key: .* no private key/],
    ["honest_pki", { server_name: "https://a" }, /^server_name: is not a host name/],
  ])("is checked in %s: %#", async (type, config, cause) => expect(await details(type, config)).toMatch(cause));

  it.each([
    part("text/cloud-config", "packages: [jq]\r\n"),
    part("text/jinja2", "## template: jinja\n#cloud-config\na: {{ b }}\n"),
    part("text/x-shellscript", "\ufeff#!/bin/sh\r\n"),
    { spec: { mirror_ca: "" } },
  ])("that cloud-init runs is accepted in honest_boot: %#", async (config) => expect(await details("honest_boot", config)).toBe(""));

  it("of access is canonical when it is used", () => {
    const saved = (pem: string) => `\ufeff${pem.replaceAll("\n", "\r\n")}`;
    const access = { endpoint: "https://a", ca_bundle: saved(cert), client_ca_cert: saved(cert), client_ca_key: saved(key) };
    const used = accessFrom(partial({ access }));
    expect([used.ca_bundle, used.client_ca_cert, used.client_ca_key === key]).toEqual([cert, cert, true]);
  });
});
