import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Readable, Writable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { afterAll, beforeAll, expect, it } from "vitest";
import { createHttp } from "../../../../../provider/clouds/local/http.js";
import { openWorld } from "../../../../support/harness/open-world.js";

openWorld("sockets");

const mib = 1 << 20;
const size = 12 * mib;
let sent = 0;

/** In chunks, as the Docker Engine sends an archive. */
function* archive(): Generator<Buffer> {
  for (const chunk = Buffer.alloc(8192); sent < size; sent += chunk.length) yield chunk;
}

const folder = mkdtempSync(join(tmpdir(), "honest-http-"));
const socketPath = join(folder, "engine.sock");
const engine = createServer(({ url }, response) => {
  if (url === "/archive?path=a") Readable.from(archive()).pipe(response);
  else response.writeHead(404).end(JSON.stringify({ message: "No such image" }));
});
const http = createHttp({ host: `unix://${socketPath}`, origin: "http://localhost", socketPath });

beforeAll(() => once(engine.listen(socketPath), "listening").then(() => undefined));
afterAll(async () => {
  await http.close();
  engine.close();
  rmSync(folder, { recursive: true, force: true });
});

it("does not buffer a download for a slow reader", async () => {
  let received = 0;
  let mostAhead = 0;
  const slow = new Writable({
    write(chunk: Buffer, _encoding, done) {
      received += chunk.length;
      mostAhead = Math.max(mostAhead, sent - received);
      setTimeout(done, 0);
    },
  });
  await pipeline((await http.call("/archive", { query: { path: "a" }, download: true })).stream(), slow);
  expect(received).toBe(size);
  expect(mostAhead).toBeLessThan(2 * mib);
});

it("reports the errors of a download like those of other calls", async () => {
  await expect(http.call("/missing", { download: true })).rejects.toMatchObject({ kind: "answer", status: 404 });
  await expect(http.call("/missing", { download: true, signal: AbortSignal.abort() })).rejects.toMatchObject({ kind: "stopped" });
  const gone = createHttp({ host: "gone", origin: "http://localhost", socketPath: join(folder, "gone.sock") });
  await expect(gone.call("/archive", { download: true })).rejects.toMatchObject({ kind: "unreachable" });
  await gone.close();
});
