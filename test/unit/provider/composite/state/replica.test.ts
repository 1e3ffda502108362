import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, expect, it, vi } from "vitest";
import { type CheckpointChanges, createReplica } from "../../../../../provider/composite/state/replica.js";

const root = mkdtempSync(join(tmpdir(), "hp-replica-"));
afterEach(() => {
  vi.unstubAllGlobals();
  rmSync(root, { recursive: true, force: true });
});

function endpoint(...statuses: readonly number[]) {
  const bodies: CheckpointChanges[] = [];
  vi.stubGlobal("fetch", async (_url: string, { body }: { body: string }) => {
    bodies.push(JSON.parse(body) as CheckpointChanges);
    return new Response(null, { status: statuses[bodies.length - 1] ?? 204 });
  });
  mkdirSync(join(root, "prod"), { recursive: true });
  const write = (name: string, text: string): void => writeFileSync(join(root, "prod", name), text);
  return { bodies, write, replicate: createReplica("http://127.0.0.1/secret", root) };
}

it("sends everything first, then only what changed, and no locks", async () => {
  const { bodies, write, replicate } = endpoint();
  for (const name of ["journal", "unsaved.json", "run", "journal.lock"]) write(name, "a\n");
  await replicate();
  write("unsaved.json", "a\nb\n");
  rmSync(join(root, "prod/journal"));
  await Promise.all([replicate(), replicate()]);
  await replicate();
  expect(bodies[0]?.files.map(({ path }) => path).sort()).toEqual(["prod/journal", "prod/unsaved.json"]);
  const changes = [
    { path: "prod/journal", offset: 0, text: null },
    { path: "prod/unsaved.json", offset: 2, text: "b\n" },
  ];
  expect(bodies.slice(1)).toEqual([
    { complete: false, files: changes },
    { complete: false, files: [] },
  ]);
});

it("fails without showing the URL when the endpoint refuses, and then sends everything again", async () => {
  const { bodies, write, replicate } = endpoint(204, 409);
  write("journal", "a\n");
  await replicate();
  const failure = await replicate().catch((cause: unknown) => cause);
  expect(failure).toMatchObject({ diagnosticCode: "checkpoint-copy-failed" });
  expect(JSON.stringify(failure) + String(failure)).not.toContain("secret");
  await replicate();
  expect(bodies[2]).toEqual({ complete: true, files: [{ path: "prod/journal", offset: 0, text: "a\n" }] });
});
