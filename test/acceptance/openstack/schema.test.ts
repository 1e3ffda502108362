import { expect, it } from "vitest";
import { pinnedOpenStack } from "../../support/openstack/provider.js";
import { extractSchema, schemaFile } from "../../support/programs/schema-extract.js";

it("the fake providers have the schema of the pinned OpenStack provider", async () => {
  await expect(await extractSchema("openstack", pinnedOpenStack)).toMatchFileSnapshot(schemaFile("openstack"));
});
