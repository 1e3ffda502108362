// Changes to honest_pki of a bootstrapped cluster, under a real terraform.
import { expect, it, onTestFinished } from "vitest";
import { honestPki } from "../../../provider/resources/pki/resource.js";
import type { Resource } from "../../../provider/terraform/framework/resource.js";
import { workspace } from "../../support/programs/terraform.js";

const bootstrapped: Resource = {
  ...honestPki,
  read: ({ state, private: held }, context) => honestPki.read({ state: { ...state, born: true }, private: held }, context),
};

it("keeps the CAs for another ticket_minutes, refuses another ca_hours, and destroys", async () => {
  const schema = { version: 0, description: "Test.", attributes: {} };
  const w = await workspace({ provider: { version: "0.1.0", schema, resources: [bootstrapped], dataSources: [], ephemeralResources: [] } });
  onTestFinished(() => w.close());
  const configure = (args: object): void =>
    w.write({
      "main.tf.json": {
        terraform: { required_providers: { honest: { source: "honest-paas/honest" } } },
        resource: { honest_pki: { demo: { cluster: "demo", ...args } } },
      },
    });
  configure({});
  await w.apply();
  const [before] = await w.resources();

  configure({ ticket_minutes: 4320 });
  await w.apply();
  expect((await w.resources())[0]?.values).toEqual({ ...before?.values, born: true, ticket_minutes: 4320 });

  configure({ ca_hours: 9000 });
  expect((await w.attempt(["plan", "-no-color"])).stderr).toContain("Cannot replace the certificate authorities");

  configure({});
  await w.destroy();
  expect(await w.resources()).toEqual([]);
});
