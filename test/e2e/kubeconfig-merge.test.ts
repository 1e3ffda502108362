// kubeconfig --merge, judged by the real kubectl. It needs no cluster, but only this tier runs after the mirror is built.
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { awkwardTexts } from "../support/fixtures/awkward-text.js";
import { forms, mergeInto } from "../support/fixtures/kubeconfig-forms.js";
import { kubectlFolder } from "../support/programs/kubectl.js";

type View = Readonly<Record<"clusters" | "users" | "contexts", readonly { readonly name: string }[] | null>>;

const dir = mkdtempSync(join(tmpdir(), "honest-merge-"));
afterAll(() => rmSync(dir, { recursive: true, force: true }));

async function view(file: string): Promise<View> {
  const args = ["--kubeconfig", file, "config", "view", "--raw", "-o", "json"];
  return JSON.parse(execFileSync(join(await kubectlFolder(), "kubectl"), args, { encoding: "utf8" })) as View;
}

it.each(Object.entries(forms))("kubectl reads the old entries unchanged, and the new ones: %s", async (name, content) => {
  const file = join(dir, name);
  writeFileSync(file, content);
  const before = await view(file);
  // "on" is a boolean in YAML 1.1; the second merge adds, changes and removes keys
  mergeInto(file, { cluster: "on", embed: true, serverName: "api.invalid" });
  mergeInto(file, { cluster: "on", endpoint: "https://moved.invalid" });
  const after = await view(file);
  const added = {
    clusters: { name: "on", cluster: { server: "https://moved.invalid", "certificate-authority-data": btoa("CA") } },
    users: { name: "admin@on", user: { exec: expect.objectContaining({ command: "node" }) } },
    contexts: { name: "on", context: { cluster: "on", user: "admin@on" } },
  };
  for (const list of ["clusters", "users", "contexts"] as const) {
    expect(after[list]).toContainEqual(added[list]);
    expect(after[list]?.filter((entry) => entry.name !== added[list].name)).toEqual(before[list] ?? []);
  }
  expect(after).toMatchObject({ "current-context": "on" });
});

it.each(["kubectl's own", "JSON"])("kubectl reads generated text unchanged: %s", async (form) => {
  const file = join(dir, `text in ${form}`);
  writeFileSync(file, forms[form] ?? "");
  const env = awkwardTexts(500).map((value) => ({ name: "A", value }));
  mergeInto(file, { env });
  expect((await view(file)).users?.find(({ name }) => name === "admin@demo")).toMatchObject({ user: { exec: { env } } });
});
