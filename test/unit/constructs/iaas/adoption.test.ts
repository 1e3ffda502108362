import { expect, it } from "vitest";
import { build } from "../../../../constructs/blueprint/build.js";
import { betterKnown } from "../../../../constructs/iaas/capabilities.js";
import { mapCluster } from "../../../../constructs/iaas/map.js";
import { mappingOf } from "../../../../constructs/iaas/registry.js";
import { refsIn } from "../../../../constructs/iaas/resource.js";
import { parse } from "../../../../constructs/spec/parse.js";
import { createPki } from "../../../../provider/clients/pki/create.js";
import { specOf } from "../../../support/fixtures/blueprint.js";

const { ca } = createPki("management", 24);
const access = { endpoint: "https://10.20.0.11:6443", ca_bundle: ca.cert, client_ca_cert: ca.cert, client_ca_key: ca.key };
const shard = { name: "eu", access, gateway: { addresses: ["10.20.0.11"], cidr: "10.20.0.0/24", network_id: "management" } };
const adopt = { endpoint: "https://192.0.2.10:6443", pki_folder: "/pki", endpoint_names: ["Old.example.com"] };
const adopted = { mode: "hosted", hosted: { shard }, adopt };
const input = (controlPlane: object = {}, more: object = {}) => ({
  name: "demo",
  version: "1.36.3",
  iaas: { local: {} },
  kubernetes_network_config: { cni: "none" },
  control_plane: { ...adopted, move: { from: "adopted" }, ...controlPlane },
  ...more,
});

function resourcesOf(given: object) {
  const spec = specOf(given);
  return new Map(mapCluster(spec, build(spec), mappingOf(spec)).map((resource) => [resource.name, resource]));
}

it("imports the keys, and moves through the old endpoint once the old nodes are prepared", () => {
  const resources = resourcesOf(input());
  expect(resources.get("pki")?.args.import_folder).toBe("/pki");
  expect(resources.get("move")?.args.access).toMatchObject({ endpoint: adopt.endpoint, server_name: "kubernetes" });
  expect(refsIn(resources.get("move")?.args ?? null)).toContain("adoption");
  expect(resources.get("adoption")?.dependsOn).toContain("endpoint/balancer");
  expect(resources.get("hosted/eu/control-plane")?.dependsOn).toEqual(["adoption"]);
});

it("keeps only the old names once move is removed, and says so", () => {
  const after = { ...input(), control_plane: adopted };
  const resources = resourcesOf(after);
  expect([resources.has("adoption"), resources.get("pki")?.args.import_folder]).toEqual([false, undefined]);
  expect(resources.get("hosted/eu/control-plane")?.args.cert_names).toContain("old.example.com");
  const unused = betterKnown(specOf(after), mappingOf(specOf(after))).filter(({ code }) => code === "field.unused");
  expect(unused.map(({ path }) => path.at(-1))).toEqual(["endpoint", "pki_folder"]);
});

it.each<[object, string]>([
  [input({ adopt: { pki_folder: "/pki" } }), "control_plane.adopt.endpoint"],
  [input({ adopt: { ...adopt, endpoint: "http://192.0.2.10" } }), "control_plane.adopt.endpoint"],
  [input({ adopt: { ...adopt, endpoint_names: ["a b"] } }), "control_plane.adopt.endpoint_names.0"],
  [{ ...input(), control_plane: { adopt, move: { from: "adopted" } } }, "control_plane.mode"],
  [input({}, { kubernetes_network_config: {} }), "kubernetes_network_config.cni"],
  [input({}, { encryption_config: {} }), "encryption_config"],
])("rejects a wrong setting (%#)", (given, field) => expect(parse(given).problems?.map(({ path }) => path.join("."))).toEqual([field]));
