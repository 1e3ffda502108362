// Through the downloader, which is one of the dispatcher's users.
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { afterEach, beforeEach, expect, it } from "vitest";
import { createFetcher } from "../../../../../provider/clients/mirror/fetcher.js";
import { type LoopbackProxy, loopbackProxy } from "../../../../support/programs/loopback-proxy.js";

const server = createServer((request, response) => response.end(request.headers.host));
let proxy: LoopbackProxy;
let port: number;

beforeEach(async () => {
  proxy = await loopbackProxy();
  await once(server.listen(0, "127.0.0.1"), "listening");
  port = (server.address() as AddressInfo).port;
});
afterEach(async () => {
  server.close();
  await proxy.close();
});

async function download(host: string, env: Record<string, string>, connectMs = 30_000): Promise<string> {
  const fetcher = createFetcher({ signal: new AbortController().signal, retryMs: 1, connectMs }, env);
  try {
    return (await fetcher.getText(`http://${host}:${port}/`)).text;
  } finally {
    await fetcher.close();
  }
}

it.each([
  ["http", "CONNECT"],
  ["socks5", "SOCKS"],
])("goes through a proxy of the scheme %s", async (scheme, verb) => {
  expect(await download("files.test", { HTTP_PROXY: `${scheme}://${proxy.address}` })).toBe(`files.test:${port}`);
  expect(proxy.requests).toEqual([`${verb} files.test:${port}`]);
});

it("connects to loopback directly", async () => {
  expect(await download("127.0.0.1", { HTTP_PROXY: proxy.address })).toBe(`127.0.0.1:${port}`);
  expect(proxy.requests).toEqual([]);
});

it("names a proxy that does not respond", async () => {
  proxy.stalled = true;
  await expect(download("files.test", { HTTP_PROXY: proxy.address }, 20)).rejects.toThrow(`proxy http://${proxy.address} did not connect`);
});
