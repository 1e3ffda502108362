// The runner's use of real Terraform: backend, guard, environment and escaping. terraform_data stands in for the cluster's resources.
import { mkdirSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { hclBlock } from "../../../constructs/iaas/hcl.js";
import type { Job } from "../../../provider/service/core/reconcile.js";
import { stateEntries } from "../../../provider/service/core/state.js";
import type { RunStorage } from "../../../provider/service/run/port.js";
import { terraformRun } from "../../../provider/service/run/terraform.js";

const folder = mkdtempSync(join(tmpdir(), "hp-service-run-"));
const plugins = join(folder, "plugins");
mkdirSync(plugins);
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const run = terraformRun({ program: "terraform", plugins, folder, env: { ...process.env, PGPASSWORD: "of the runner" } });

function cluster(checkpoints: Record<string, string> = {}) {
  let state: string | null = null;
  const storage: RunStorage = {
    readState: async () => state,
    writeState: async (text) => {
      state = text;
    },
    readCheckpoints: async () => new Map(Object.entries(checkpoints)),
    writeCheckpoints: async () => undefined,
  };
  return {
    state: () => stateEntries(state),
    apply: (configuration: string, job: Partial<Job> = {}, more: Partial<RunStorage> = {}) =>
      run(
        { configuration, destroy: false, targets: null, deletions: [], ...job },
        {
          storage: { ...storage, ...more },
          credentials: { TOKEN: "of the project" },
          signal: new AbortController().signal,
          progress: () => {},
        },
      ),
  };
}

const data = (name: string, values: Record<string, unknown> = {}): string => hclBlock(`resource "terraform_data" "${name}"`, values);
const running = (command: string): string => `resource "terraform_data" "a" {\n${hclBlock('provisioner "local-exec"', { command })}}\n`;

it("keeps a tenant's text as text, in values and in keys", async () => {
  const pieces = ["${", "$${", "%{", "%%{", "$", "%", "}", '"', "\\", "\n", "\r", "\u2028", "for", "null", 'file("x")', "😀"];
  const texts = pieces.flatMap((a) => pieces.flatMap((b) => pieces.map((c) => a + b + c))).concat(pieces);
  const input = Object.fromEntries(texts.map((text) => [text, text]));
  const one = cluster();
  expect((await one.apply(data("a", { input }))).errors).toEqual([]);
  expect(one.state().get("terraform_data.a")?.attributes.input).toMatchObject({ value: input });
});

it("applies a reviewed plan, and none that would create more", async () => {
  const one = cluster();
  const { changes: approved } = await one.apply(data("a"), { planOnly: true });
  expect([approved?.map(({ address }) => address), one.state().size]).toEqual([["terraform_data.a"], 0]);
  const refused = await one.apply(data("a") + data("b"), { approved });
  expect(refused).toMatchObject({
    applied: false,
    errors: [{ code: "stale-plan", message: expect.stringContaining("create terraform_data.b") }],
  });
  expect((await one.apply(data("a"), { approved })).completed).toEqual(["terraform_data.a"]);
});

it("applies no plan that deletes or replaces what no request named", async () => {
  const one = cluster();
  await one.apply(data("a") + data("b"));
  const refused = await one.apply(data("a", { triggers_replace: 1 }));
  expect(refused.applied).toBe(false);
  expect(refused.errors.map(({ address, code }) => `${code} ${address}`).sort()).toEqual([
    "plan-refused terraform_data.a",
    "plan-refused terraform_data.b",
  ]);
  expect(await one.apply(data("a"), { deletions: ["terraform_data.b"] })).toEqual({
    applied: true,
    errors: [],
    completed: ["terraform_data.b"],
  });
  expect([...one.state().keys()]).toEqual(["terraform_data.a"]);
});

it("names the resource that failed, and continues it instead of replacing it", async () => {
  const one = cluster();
  expect(await one.apply(running("false"))).toMatchObject({ applied: true, errors: [{ address: "terraform_data.a" }] });
  const { id } = one.state().get("terraform_data.a")?.attributes ?? {};
  expect((await one.apply(running("false"))).errors).toEqual([]);
  expect(one.state().get("terraform_data.a")).toMatchObject({ tainted: false, attributes: { id } });
});

it("restores the checkpoints, passes only the project's credentials, and leaves nothing on the disk", async () => {
  const command = '[ "$(cat .terraform/honest-paas/x/journal)" = kept ] && [ "$TOKEN" = "of the project" ] && [ -z "$PGPASSWORD" ]';
  expect((await cluster({ "x/journal": "kept" }).apply(running(command))).errors).toEqual([]);
  expect(readdirSync(folder)).toEqual(["plugins"]);
});

it("rejects, and does not fail the request, when the state cannot be written", async () => {
  await expect(cluster().apply(data("a"), {}, { writeState: () => Promise.reject(new Error("lease lost")) })).rejects.toThrow("lease lost");
});
