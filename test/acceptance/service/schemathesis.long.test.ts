// Schemathesis generates valid and invalid requests from the OpenAPI document, and sends them to this test's own service on loopback.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { declare } from "../../../provider/service/tenancy/operator.js";
import { run } from "../../support/clusters/demo-project.js";
import { billing, generous, patient } from "../../support/service/console-data.js";
import { type Lab, startLab } from "../../support/service/lab.js";
import { allRoutes, v1Client } from "../../support/service/v1.js";

let lab: Lab;
beforeAll(async () => {
  lab = await startLab();
});
afterAll(() => lab?.close());

const examples = process.env.HONEST_FUZZ_EXAMPLES ?? "50";

/** Parameters name what exists, so that requests get past a 404. Those that would end the test's own access name something else. */
const configuration = (plan: unknown): string => `
[parameters]
"path.project" = "web"
"path.cluster" = "shop"
"path.plan" = "${plan}"
"path.shard" = "default"
"query.timeout" = 0

[checks.ignored_auth]
# It takes the 429 after twenty wrong keys for a failure. roles.test.ts calls every route without credentials.
enabled = false

[checks.positive_data_acceptance]
# A schema cannot say which versions, zones or names a project has.
expected-statuses = ["2xx", "400", "404", "409", "422", "429"]

[checks.negative_data_rejection]
expected-statuses = ["400", "404", "413", "415"]

[[operations]]
include-operation-id = ["DeleteCluster", "DetachCluster"]
parameters = { "path.cluster" = "spare" }

[[operations]]
include-operation-id = ["PutServiceAccount", "DeleteServiceAccount"]
parameters = { "path.name" = "developer" }

[[operations]]
include-operation-id = ["RevokeAccessKey"]
parameters = { "path.id" = "HPAKNONE" }

[[operations]]
include-operation-id = ["DescribeNodeGroup", "UpdateNodeGroup"]
parameters = { "path.name" = "workers" }

[[operations]]
include-operation-id = ["DescribeAddon", "UpdateAddon"]
parameters = { "path.name" = "metrics-server" }
`;

it.each(["coverage", "fuzzing"])("answers each request of the %s phase as its OpenAPI document says", async (phase) => {
  await declare(lab.db, lab.vault, { billing }, {});
  const [{ keys }, service] = await Promise.all([lab.project(`${phase}/web`, generous), lab.start(...patient)]);
  const api = v1Client(service.url, keys.admin);
  await api.call("POST /projects/web/clusters", { name: "shop", node_groups: { workers: {} }, addons: { "metrics-server": {} } });
  await api.call("POST /projects/web/clusters", { name: "spare" });
  await api.reaches("ACTIVE", "/projects/web/clusters/shop");
  const file = join(lab.root, "schemathesis.toml");
  const report = join(lab.root, "junit.xml");
  writeFileSync(file, configuration((await api.call("POST /projects/web/plans", { name: "shop" })).id));

  const { code, stdout, stderr } = await run(process.execPath, [
    ...["test/tools/python.mjs", "schemathesis.cli", "--config-file", file, "run", `${service.url}/api/v1/openapi.json`],
    ...["--header", `Authorization: Bearer ${keys.admin.id}:${keys.admin.secret}`, "--phases", phase],
    ...["--max-examples", examples, "--generation-database", "none", "--no-shrink", "--continue-on-failure", "--request-timeout", "120"],
    ...["--suppress-health-check", "all", "--report", "junit", "--report-junit-path", report],
  ]);
  console.log(stdout);
  expect(
    service
      .log()
      .split("\n")
      .filter((line) => line.includes('"status":500')),
  ).toEqual([]);
  expect(code, stderr).toBe(0);
  expect(readFileSync(report, "utf8").match(/<testcase /g)).toHaveLength(allRoutes.length);
  expect((await api.call("GET /self")).name).toBe("admin");
  await service.end();
});
