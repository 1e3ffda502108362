import { describe, expect, it } from "vitest";
import { defaultAddonVersion } from "../../../../../../constructs/spec/addon-catalogue.js";
import { valueAt } from "../../../../../../constructs/spec/deferred.js";
import type { KubeObject } from "../../../../../../provider/clients/kube/object.js";
import { catalogueObjects } from "../../../../../../provider/cluster/addons/catalogue/objects.js";

type Values = Readonly<Record<string, unknown>>;
const objectsOf = (name: string, values: Values): readonly KubeObject[] =>
  catalogueObjects(name, { addonName: name, version: defaultAddonVersion(name, "1.36.3") ?? "", namespace: "own", values });
const at = (objects: readonly KubeObject[], kind: string, path: string): unknown =>
  valueAt(
    objects.find((object) => object.kind === kind),
    path.split("."),
  );

describe("values", () => {
  it("are taken in either case, and as HCL or YAML writes them", () => {
    const objects = objectsOf("metrics-server", { replicas: "2", node_selector: { fast: true }, args: ["--x=$(HOME)"], affinity: null });
    expect(at(objects, "Deployment", "spec")).toMatchObject({ replicas: 2, template: { spec: { nodeSelector: { fast: "true" } } } });
    expect(at(objects, "Deployment", "spec.template.spec.containers.0.args")).toContain("--x=$$(HOME)");
  });

  it.each([
    ["metrics-server", { replica: 2 }, 'Value "replica" of addon metrics-server is unknown. Allowed: affinity, args, image'],
    ["metrics-server", { toString: 2 }, "is unknown"],
    ["metrics-server", { replicas: 0 }, "Allowed: a whole number from 1"],
    ["metrics-server", { image: { tag: "v1" } }, "Allowed: a string"],
    ["metrics-server", { nodeSelector: {}, node_selector: {} }, "is set twice"],
    ["local-path", { path: "/" }, "an absolute path"],
    ["local-path", { reclaimPolicy: "Recycle" }, "Allowed: Delete, Retain"],
    ["velero", {}, "target.s3.endpoint of addon velero is required"],
  ])("of %s are refused: %j", (name, values, message) => {
    expect(() => objectsOf(name, values)).toThrow(message);
  });
});

it("shares GPUs only with more than one time slice", () => {
  const config = (timeSlicing: number) =>
    JSON.parse(String(Object.values(at(objectsOf("nvidia-device-plugin", { timeSlicing }), "ConfigMap", "data") ?? {})));
  expect(config(1)).toEqual({ version: "v1" });
  expect(config(4).sharing).toEqual({ timeSlicing: { resources: [{ name: "nvidia.com/gpu", replicas: 4 }] } });
});

describe("Velero", () => {
  const velero = (s3: Values = {}, passphrase = "canary-of-the-passphrase", more: Values = {}) => {
    const given = { endpoint: "https://s3.example.com/", bucket: "b", access_key_id: "canary-id", secret_access_key: "canary-key", ...s3 };
    return objectsOf("velero", { target: { s3: given, passphrase }, ...more });
  };

  it("has its credentials only in Secrets", () => {
    const objects = velero({ session_token: "canary-token" });
    expect(JSON.stringify(objects)).not.toContain("canary");
    const texts = objects
      .filter(({ kind }) => kind === "Secret")
      .flatMap(({ data }) => Object.values(data as Record<string, string>).map(atob));
    expect(texts).toEqual([
      "canary-of-the-passphrase",
      "[default]\naws_access_key_id = canary-id\naws_secret_access_key = canary-key\naws_session_token = canary-token\n",
    ]);
  });

  it("names no Secret without keys", () => {
    expect(at(velero({ access_key_id: null, secret_access_key: null }), "BackupStorageLocation", "spec")).not.toHaveProperty("credential");
  });

  it.each([
    ["secretAccessKey of addon velero is required", () => velero({ secret_access_key: null })],
    ["has a line break", () => velero({ secret_access_key: "canary\nrole_arn = x" })],
    ["has 6 characters", () => velero({}, "canary")],
    ["without a path", () => velero({ endpoint: "https://canary@s3.example.com/b" })],
    ["a cron expression", () => velero({}, undefined, { schedule: "6h" })],
    ["cannot be combined with readOnly", () => velero({}, undefined, { schedule: "@daily", read_only: true })],
  ])("says %s, and repeats no value", (message, build) => {
    expect(build).toThrow(message);
    expect(build).not.toThrow("canary");
  });
});
