import { expect, it } from "vitest";
import { catalogueNames, findRelease, keptAddonVersion, resolveAddon } from "../../../../constructs/spec/addon-catalogue.js";
import { supportedVersions } from "../../../../constructs/spec/version.js";
import { componentRecipe } from "../../../../provider/clients/mirror/component-recipes.js";

it.each(supportedVersions)("has a default of every entry for Kubernetes %s", (kubernetes) => {
  expect(catalogueNames.filter((name) => !findRelease(name, undefined, kubernetes).ok)).toEqual([]);
});

it.each(["metrics-server", "local-path", "velero"])("can build the images of %s from source", (name) => {
  const found = findRelease(name, undefined, "1.36.3");
  expect(found.ok && Object.values(found.release.images).filter((image) => !componentRecipe(image))).toEqual([]);
});

it("takes another patch, with or without v, from a mirror", () => {
  expect(findRelease("calico", "v3.32.4", "1.36.3", "https://mirror.example/")).toMatchObject({
    release: {
      version: "3.32.4",
      charts: [{ repository: "https://mirror.example/docs.tigera.io/calico/charts", version: "v3.32.4" }, { name: "tigera-operator" }],
      images: { node: "quay.io/calico/node:v3.32.4" },
    },
  });
});

it.each([
  ["constructor", undefined, "is not in the addon catalogue. Allowed: calico, "],
  ["velero", "1.17.0", "Allowed: 1.18.3, or another patch"],
  ["velero", "1.18", 'version "1.18" of velero'],
  ["cilium", undefined, 'kubernetes_network_config.cni to "cilium"'],
])("refuses the addon %s %s", (name, version, message) => {
  expect(resolveAddon(name, version, "1.36.3")).toMatchObject({ ok: false, message: expect.stringContaining(message) });
});

it.each([
  ["is the default at first", null, "0.8.1"],
  ["stays within a minor version", { version: "0.8.0", kubernetes: "1.36.1" }, "0.8.0"],
  ["moves with the minor version", { version: "0.8.0", kubernetes: "1.35.8" }, "0.8.1"],
  ["never goes back", { version: "0.8.7", kubernetes: "1.35.8" }, "0.8.7"],
])("a version that is not set %s", (_, kept, version) => {
  expect(keptAddonVersion("metrics-server", "1.36.3", kept)).toBe(version);
});
