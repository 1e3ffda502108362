import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, expect, it } from "vitest";
import { fullStateName, stateName, workspaceOf } from "../../../../../provider/terraform/runner/workspace.js";

let folder = "";
beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), "hp-workspace-"));
  mkdirSync(join(folder, "data"));
});
afterEach(() => rmSync(folder, { recursive: true, force: true }));

it("knows a workspace by terraform's rule", () => {
  expect(workspaceOf(folder, {})).toBe("default");
  writeFileSync(join(folder, "data", "environment"), "staging");
  expect(workspaceOf(folder, { TF_DATA_DIR: "data" })).toBe("staging");
  expect(workspaceOf(folder, { TF_DATA_DIR: "data", TF_WORKSPACE: "prod" })).toBe("prod");
});

it("tells states of one folder apart by where their backend keeps them, and not by who signs in there", () => {
  const env = { TF_DATA_DIR: "data" };
  const named = (config: object | null): string => {
    writeFileSync(join(folder, "data", "terraform.tfstate"), JSON.stringify({ version: 3, backend: { type: "s3", config, hash: 1 } }));
    return stateName(folder, env);
  };
  expect(stateName(folder, env)).toBe("default");
  const one = named({ bucket: "b", key: "one", access_key: "x", token: null });
  expect(one).toMatch(/^default-[0-9a-f]{8}$/);
  expect(named({ bucket: "b", key: "one", access_key: "y", token: "z" })).toBe(one);
  expect(named({ bucket: "b", key: "two" })).not.toBe(one);
  expect(named(null)).toMatch(/^default-/);
  writeFileSync(join(folder, "data", "terraform.tfstate"), JSON.stringify({ version: 3, backend: null }));
  expect(stateName(folder, env)).toBe("default");
});

it.each<[string, (place: string, secret: string) => { config?: object; env?: object }]>([
  ["http", (place, secret) => ({ env: { TF_HTTP_ADDRESS: `https://ci:${secret}@git.example/state/${place}`, TF_HTTP_PASSWORD: secret } })],
  ["pg", (place, secret) => ({ config: { conn_str: `postgres://ci:${secret}@db.example/${place}` } })],
  ["pg", (place, secret) => ({ env: { PG_CONN_STR: `host=db.example password='${secret} x' dbname=${place}` } })],
  ["s3", (place, secret) => ({ config: { key: "a", endpoints: { s3: `https://${place}.example` }, secret_key: secret } })],
  ["cloud", (place, secret) => ({ env: { TF_CLOUD_ORGANIZATION: place, TF_TOKEN_app_terraform_io: secret } })],
])("tells apart the states of a %s backend that share a checkpoint folder's name", (type, settings) => {
  const names = (place: string, secret: string) => {
    const { config = {}, env } = settings(place, secret);
    writeFileSync(join(folder, "data", "terraform.tfstate"), JSON.stringify({ backend: { type, config } }));
    const all = { ...env, TF_DATA_DIR: "data" };
    return { stored: stateName(folder, all), full: fullStateName(folder, all) };
  };
  expect(names("one", "new")).toEqual(names("one", "old"));
  expect(names("two", "old").stored).toBe(names("one", "old").stored);
  expect(names("two", "old").full).not.toBe(names("one", "old").full);
});
