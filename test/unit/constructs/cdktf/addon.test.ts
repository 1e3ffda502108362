import { TerraformOutput, TerraformVariable } from "cdktf";
import { expect, it } from "vitest";
import { fullSynth, type Program } from "../../../support/fixtures/full-synth.js";

const program = (iaas: object): Program => ({ props: { version: "1.36.3", iaas }, groups: { web: { scalingConfig: { desiredSize: 1 } } } });
const chart = { repository: "https://charts.example.com", name: "app", version: "1.0.0", username: "me", password: "canary" };

it("adds one resource after the barrier and changes no machine, even with a token", () => {
  const { honest_barrier: before, ...others } = fullSynth(program({ local: {} })).resource ?? {};
  const stack = fullSynth({
    ...program({ local: {} }),
    more(scope, cluster) {
      const addon = cluster?.addAddon("app", { chart, sensitiveValues: new TerraformVariable(scope, "values", {}).stringValue });
      new TerraformOutput(scope, "status", { value: addon?.resource.getStringAttribute("status") });
    },
  });
  const { honest_barrier: _, honest_addon: addons = {}, ...rest } = stack.resource ?? {};
  expect([rest, stack.data]).toEqual([others, undefined]);
  const depends_on = [`honest_barrier.${Object.keys(before ?? {})}`];
  expect(Object.values(addons)).toMatchObject([{ addon_name: "app", chart, sensitive_values: "$" + "{var.values}", depends_on }]);
  expect(stack.output?.status?.value).toContain(`honest_addon.${Object.keys(addons)}.status`);
});

it("throws at the call for a repeated name and for an invalid addon, and keeps the cluster usable", () => {
  const { resource } = fullSynth({
    ...program({ local: {} }),
    more(_, cluster) {
      cluster?.addAddon("app", { chart });
      expect(() => cluster?.addAddon("app", { chart })).toThrow("is already the name of an addon");
      expect(() => cluster?.addAddon("other", { chart, addonVersion: "1.0.0" })).toThrow("addons.other.addonVersion");
    },
  });
  expect(Object.keys(resource?.honest_addon ?? {})).toHaveLength(1);
});

it("keeps an addon's secrets out of the preview's triggers", () => {
  const { resource } = fullSynth({
    ...program({ preview: {} }),
    more: (_, cluster) => void cluster?.addAddon("app", { chart, sensitiveValues: "a: canary" }),
  });
  const triggers = JSON.stringify(Object.values(resource?.null_resource ?? {}).map((one) => one.triggers));
  expect([triggers.includes("charts.example.com"), triggers.includes("canary")]).toEqual([true, false]);
});
