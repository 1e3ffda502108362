import { once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { afterEach, expect, it, onTestFinished } from "vitest";
import { type CheckpointChanges, createReplica } from "../../../../../provider/composite/state/replica.js";
import { openWorld } from "../../../../support/harness/open-world.js";

openWorld("sockets");

const root = mkdtempSync(join(tmpdir(), "hp-replica-"));
afterEach(() => rmSync(root, { recursive: true, force: true }));

async function endpoint(...statuses: readonly number[]) {
  const bodies: CheckpointChanges[] = [];
  const server = createServer(async (request, response) => {
    bodies.push((await json(request)) as CheckpointChanges);
    response.writeHead(statuses[bodies.length - 1] ?? 204).end();
  }).listen(0, "127.0.0.1");
  onTestFinished(() => void server.close());
  await once(server, "listening");
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/secret`;
  mkdirSync(join(root, "prod"), { recursive: true });
  const write = (name: string, text: string): void => writeFileSync(join(root, "prod", name), text);
  return { bodies, write, replicate: createReplica(url, root), server };
}

it("sends everything first, then only what changed, and no locks", async () => {
  const { bodies, write, replicate } = await endpoint();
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
  const { bodies, write, replicate } = await endpoint(204, 409);
  write("journal", "a\n");
  await replicate();
  const failure = await replicate().catch((cause: unknown) => cause);
  expect(failure).toMatchObject({ diagnosticCode: "checkpoint-copy-failed" });
  expect(JSON.stringify(failure) + String(failure)).not.toContain("secret");
  await replicate();
  expect(bodies[2]).toEqual({ complete: true, files: [{ path: "prod/journal", offset: 0, text: "a\n" }] });
});

it("names the cause when the endpoint does not answer", async () => {
  const { replicate, server } = await endpoint();
  await once(server.close(), "close");
  await expect(replicate()).rejects.toThrow("it did not answer (ECONNREFUSED)");
});
