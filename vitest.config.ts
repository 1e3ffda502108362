import { readdirSync, readFileSync } from "node:fs";
import { availableParallelism } from "node:os";
import { defineConfig } from "vitest/config";

const project = (name: string, include: string | string[], extra: object = {}) => ({
  test: { name, include: [include].flat(), setupFiles: ["test/support/harness/setup.ts"], ...extra },
});

const unitTests = "test/unit/**/*.test.ts";
const unit = {
  setupFiles: ["test/support/harness/setup.ts", "test/support/harness/closed-world.ts"],
  // against hangs only: CI compiles beside them
  testTimeout: 60_000,
  hookTimeout: 60_000,
};
const changesProcess = /\bvi\s*\.(mock|doMock|stubEnv|stubGlobal|spyOn|useFakeTimers)\(|\bprocess\.(env\.\w+|argv) =\s/;
/** Each of these gets a process of its own. The others share workers, because loading the libraries would take as long as the tests. */
const isolatedUnitTests = readdirSync(new URL("test/unit", import.meta.url), { recursive: true, encoding: "utf8" })
  .map((path) => `test/unit/${path}`)
  .filter((path) => path.endsWith(".test.ts") && changesProcess.test(readFileSync(new URL(path, import.meta.url), "utf8")));

const openStackTests = "test/acceptance/openstack/**/*.test.ts";
const openStackCloudTests = "test/e2e/openstack/*.test.ts";
const browserTests = "test/acceptance/service/console.test.ts";
const longTests = "test/{e2e,acceptance}/**/*.long.test.ts";
/** Part of npm test: one file each for the protocol, the constructs and the managed resources, with real Terraform and no Docker. */
const smokeTests = ["protocol/lifecycle", "constructs/local-stack", "composite/rename"].map((name) => `test/acceptance/${name}.test.ts`);
const earlierRuns = { globalSetup: ["test/support/harness/earlier-runs.ts"] };
const realCluster = { ...earlierRuns, testTimeout: 600_000, hookTimeout: 900_000, fileParallelism: false };

export default defineConfig({
  // the package under its own name, as the examples import it
  resolve: { alias: { "honest-paas": new URL("constructs/index.ts", import.meta.url).pathname } },
  test: {
    // a forgotten .only must not pass for the whole suite
    allowOnly: false,
    // vitest's default leaves one core unused, which is half of a small machine
    maxWorkers: availableParallelism(),
    projects: [
      { extends: true, ...project("unit", unitTests, { ...unit, isolate: false, exclude: isolatedUnitTests }) },
      { extends: true, ...project("unit-isolated", isolatedUnitTests, unit) },
      { extends: true, ...project("smoke", smokeTests, { testTimeout: 300_000, hookTimeout: 300_000 }) },
      // one at a time: two cores, and terraform itself is parallel
      {
        extends: true,
        ...project("acceptance", "test/acceptance/**/*.test.ts", {
          ...earlierRuns,
          // against hangs only: CI runs real clusters beside them
          testTimeout: 300_000,
          hookTimeout: 300_000,
          fileParallelism: false,
          exclude: [longTests, openStackTests, browserTests, ...smokeTests],
        }),
      },
      // not beside Docker: Chromium drops the connections that it is opening whenever a network interface comes or goes
      { extends: true, ...project("browser", browserTests, { testTimeout: 300_000, hookTimeout: 300_000 }) },
      // against a real OpenStack on this computer, which is installed and started when it is not there (test/openstack)
      {
        extends: true,
        ...project("openstack", openStackTests, {
          testTimeout: 600_000,
          hookTimeout: 600_000,
          fileParallelism: false,
          exclude: [longTests],
        }),
      },
      { extends: true, ...project("e2e", "test/e2e/**/*.test.ts", { ...realCluster, exclude: [longTests, openStackCloudTests] }) },
      // inside the network of an OpenStack that boots machines: npm run e2e:openstack
      {
        extends: true,
        ...project("openstack-cloud", openStackCloudTests, { testTimeout: 3_600_000, hookTimeout: 900_000, fileParallelism: false }),
      },
      // too slow for .ci/run: npm run e2e:long, or a shard of .ci/long
      { extends: true, ...project("long", longTests, realCluster) },
    ],
  },
});
