import { TerraformStack, Testing } from "cdktf";
import { expect, it } from "vitest";
import { asStored } from "../../../../constructs/cdktf/stored-text.js";
import { HonestProvider } from "../../../../constructs/index.js";
import { synth } from "../../../support/fixtures/synth.js";

it("changes text as Terraform will, and warns without quoting it", () => {
  const { value, warnings } = asStored({ tags: { "e\u0301": "\ufeffa" }, secrets: ["hidden\ud83d"] });
  expect(value).toEqual({ tags: { é: "a" }, secrets: ["hidden\ufffd"] });
  expect(warnings.map(({ message }) => message)).toEqual([expect.stringContaining("NFC"), expect.stringContaining("U+D83D")]);
  expect(JSON.stringify(warnings)).not.toContain("hidden");
});

it.each([
  [{ a: "1\u0600" }, /tags\.a: has U\+0600 at its end/],
  [{ é: "1", "e\u0301": "2" }, /is the same key as another/],
])("refuses the tags %j, which Terraform cannot read", (tags, message) => {
  expect(() => synth("preview", { tags })).toThrow(message);
});

it.each([
  ["/tmp/${x}/%{y}", "/tmp/$${x}/%%{y}"],
  ["${path.root}/cache/${var.name}", "${path.root}/cache/${var.name}"],
])("writes the provider's cacheDir %s as %s", (cacheDir, written) => {
  const stack = new TerraformStack(Testing.app(), "s");
  new HonestProvider(stack, "honest", { cacheDir, install: false });
  expect(JSON.parse(Testing.synth(stack)).provider.honest).toMatchObject([{ cache_dir: written }]);
});

it("refuses a node group whose name cannot be a construct ID", () => {
  expect(() => synth("local", {}, { constructor: { scalingConfig: { desiredSize: 1 } } })).toThrow(/nodeGroups.constructor: is a property/);
});
