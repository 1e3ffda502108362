import { expect, it } from "vitest";
import { parse } from "../../../../../constructs/spec/parse.js";
import { wordProblem } from "../../../../../constructs/spec/problem.js";

const parsed = (addons: object) => parse({ name: "demo", version: "1.36.3", iaas: { preview: {} }, addons });
const chart = { repository: "https://charts.example.com", name: "app", version: "1.0.0" };

it.each([
  [{}, 'addons.app: "app" is not in the addon catalogue'],
  [{ catalogue_name: "cilium" }, "is a pod network"],
  [{ catalogue_name: "metrics-server", addon_version: "9.9.9" }, "addons.app.addon_version: version"],
  [{ manifest: "a", chart }, "addons.app.chart: cannot be combined with manifest"],
  [{ manifest: "a", sensitive_values: "a: secret" }, "addons.app.sensitive_values: has no effect on a manifest"],
  [{ chart, addon_version: "1.0.0" }, "addons.app.addon_version: is for the catalogue"],
  [{ chart: { ...chart, version: "^1.0" } }, "not a range"],
  [{ chart: { name: "app", version: "1.0.0" } }, "addons.app.chart.repository: is required"],
  [{ chart: { ...chart, repository: "https://me:secret@example.com" } }, "contains credentials"],
  [{ chart: { path: "app", password: "secret" } }, "has no effect with chart.path"],
  [{ source: { url: "example.com/a?secret", sha256: "a".repeat(64) } }, "addons.app.source.url: is not a URL"],
  [{ chart, depends_on: ["other"] }, "is not an addon of the cluster"],
  [{ chart, depends_on: ["app"] }, "leads back to this addon"],
  [{ chart, timeouts: { create: "soon" } }, "addons.app.timeouts.create: is not a duration"],
])("refuses %j", (app, message) => {
  const text = (parsed({ app }).problems ?? []).map(wordProblem).join("\n");
  expect(text).toContain(message);
  expect(text).not.toContain("secret");
});

it("accepts ordinary spellings, and leaves a chart's version and the values as they are", () => {
  const digest = "AB".repeat(32);
  const app = {
    chart: { ...chart, version: "v1.36.0", digest: `sha256:${digest}` },
    configuration_values: "  a: 1\n",
    resolve_conflicts_on_update: "preserve",
  };
  expect(parsed({ app }).spec?.addons.app).toMatchObject({
    configuration_values: "  a: 1\n",
    resolve_conflicts_on_update: "PRESERVE",
    chart: { version: "v1.36.0", digest: digest.toLowerCase() },
  });
});
