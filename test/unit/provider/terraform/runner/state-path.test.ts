import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { localStatePath, stateFiles } from "../../../../../provider/terraform/runner/state-path.js";

let folder = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "hp-path-"));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));
const backend = (block: object): void => writeFileSync(join(folder, "cdk.tf.json"), JSON.stringify({ terraform: { backend: block } }));

it("reads the path of a local backend, absolute or below the stack", () => {
  backend({ local: { path: "/elsewhere/terraform.demo.tfstate" } });
  expect(localStatePath(folder)).toBe("/elsewhere/terraform.demo.tfstate");
  backend({ local: { path: "../x.tfstate" } });
  expect(localStatePath(folder)).toBe(join(folder, "..", "x.tfstate"));
  backend({ local: {} });
  expect(localStatePath(folder)).toBe(join(folder, "terraform.tfstate"));
});

it("takes terraform's own default without a backend, and nothing for a remote one", () => {
  expect(localStatePath(folder)).toBe(join(folder, "terraform.tfstate"));
  backend({ s3: { bucket: "b" } });
  expect(localStatePath(folder)).toBeUndefined();
});

it("knows where the state of a workspace lies", () => {
  backend({ local: { path: "/elsewhere/x.tfstate" } });
  expect(localStatePath(folder, "prod")).toBe(join(folder, "terraform.tfstate.d", "prod", "terraform.tfstate"));
  backend({ local: { workspace_dir: "/spaces" } });
  expect(localStatePath(folder, "prod")).toBe("/spaces/prod/terraform.tfstate");
});

it("lists the files behind a state from what terraform init recorded", () => {
  const record = join(folder, ".terraform/terraform.tfstate");
  const selected = join(folder, ".terraform/environment");
  const local = (path: string) => ({ local: true, files: [record, selected, join(folder, path)] });
  expect(stateFiles(folder, {})).toEqual(local("terraform.tfstate"));
  mkdirSync(join(folder, ".terraform"));
  writeFileSync(record, JSON.stringify({ backend: { type: "local", config: { path: "../x.tfstate", workspace_dir: null } } }));
  expect(stateFiles(folder, {})).toEqual(local("../x.tfstate"));
  expect(stateFiles(folder, { TF_WORKSPACE: "prod" })).toEqual(local("terraform.tfstate.d/prod/terraform.tfstate"));
  for (const text of [JSON.stringify({ backend: { type: "s3", config: {} } }), "{"]) {
    writeFileSync(record, text);
    expect(stateFiles(folder, {})).toEqual({ local: false, files: [record, selected] });
  }
});
