import { expect, it } from "vitest";
import { honestAddonVersions } from "../../../../../provider/resources/addon-versions/data-source.js";
import { testContext } from "../../../../support/fixtures/context.js";

const read = (addon_name: string, kubernetes_version: string) =>
  honestAddonVersions.read({ config: { addon_name, kubernetes_version } }, testContext());

it("lists an entry in any ordinary spelling", async () => {
  expect((await read("Metrics-Server", "v1.36")).state).toEqual({
    addon_name: "Metrics-Server",
    kubernetes_version: "v1.36",
    version: "0.8.1",
    versions: ["0.8.1"],
    namespace: "kube-system",
    images: ["registry.k8s.io/metrics-server/metrics-server:v0.8.1"],
  });
});

it("names what is allowed", async () => {
  expect((await read("vpc-cni", "1.20")).diagnostics).toMatchObject([
    { path: ["addon_name"], detail: expect.stringContaining("one of calico, cilium") },
    { path: ["kubernetes_version"], detail: expect.stringContaining("1.36.3") },
  ]);
});
