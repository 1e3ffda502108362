// Terraform prints the source of the attribute that an error points to, so only the real CLI shows what an error repeats.
import { afterAll, expect, it } from "vitest";
import { createAuthorities } from "../../../provider/clients/pki/create.js";
import { loadProvider } from "../../../provider/provider.js";
import { workspace } from "../../support/programs/terraform.js";
import { flat } from "../boot/fixture.js";

const w = await workspace({ provider: await loadProvider() });
afterAll(() => w.close());

it("refuses huge values and a private key at validate, and prints neither", async () => {
  const { key } = createAuthorities("demo", 24, 0).ca;
  const cluster = (name: string, more: string) =>
    `resource "honest_cluster" "${name}" {\n  name = "${name}"\n  version = "1.36.3"\n  iaas = { local = {} }\n${more}\n}\n`;
  w.write({
    "main.tf": [
      'terraform {\n  required_providers {\n    honest = { source = "honest-paas/honest" }\n  }\n}\n',
      cluster("large", `tags = { a = "${"x".repeat(100_000)}" }`),
      cluster("secret", `mirror = {\n  ca = <<-E\n${key}E\n}`),
      `resource "honest_pki" "large" {\n  cluster = "${"x".repeat(100_000)}"\n}\n`,
    ].join(""),
  });
  await w.init();
  const printed = flat((await w.attempt(["validate", "-no-color"])).stderr);
  expect(printed.includes(String(key.split("\n")[1]))).toBe(false);
  expect(printed.length).toBeLessThan(1500);
  expect(printed).toContain("tags.a: has 100,000 characters (allowed: at most 4,096)");
  expect(printed).toContain("cluster: has 100,000 characters");
  expect(printed).toContain("mirror.ca: contains a private key");
});
