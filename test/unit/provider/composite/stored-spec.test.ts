import { expect, it } from "vitest";
import { createAuthorities } from "../../../../provider/clients/pki/create.js";
import { parseSpec, problemDiagnostics } from "../../../../provider/composite/input.js";
import { parseStoredSpec } from "../../../../provider/composite/stored-spec.js";

const { cert, key } = createAuthorities("demo", 24, 0).ca;
const stored = {
  name: "demo",
  version: "1.36.3",
  iaas: { local: {} },
  mirror: { images: "https://mirror.example.com", ca: cert + key },
  upgrade_policy: { maintenance_window: { hour: 1, duration_hours: 2, timezone: "BST" } },
  control_plane: { user_data_parts: { a: { content_type: "text/cloud-config", content: "#cloud-config\na: [" } } },
};

it("opens a stored spec whose texts are refused in a configuration", () => {
  expect(parseSpec(stored).problems).toHaveLength(3);
  expect(parseStoredSpec(stored).spec).toMatchObject({ name: "demo", mirror: { images: "https://mirror.example.com", ca: null } });
  expect(parseStoredSpec({ ...stored, name: "?" }).problems?.map(({ code }) => code)).toEqual(["name.invalid"]);
});

it("gives the error about a private key no path, whose source Terraform would print", () => {
  const paths = problemDiagnostics(parseSpec(stored).problems ?? []).map(({ path }) => path?.[0]);
  expect(paths).toEqual([undefined, "upgrade_policy", "control_plane"]);
});
