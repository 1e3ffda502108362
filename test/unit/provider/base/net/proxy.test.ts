import { expect, it } from "vitest";
import { proxyFor } from "../../../../../provider/base/net/proxy.js";

const proxyOf = (url: string, env: NodeJS.ProcessEnv) => proxyFor(new URL(url), env)?.href;
const HTTPS_PROXY = "http://proxy.test:3128/";

it.each([
  ["https://api.test", {}, undefined],
  ["https://api.test", { HTTPS_PROXY }, HTTPS_PROXY],
  ["https://api.test", { HTTPS_PROXY: "", https_proxy: "proxy.test:3128" }, HTTPS_PROXY],
  ["https://api.test", { HTTPS_PROXY, https_proxy: "http://other.test" }, HTTPS_PROXY],
  ["https://api.test", { HTTP_PROXY: HTTPS_PROXY }, undefined],
  ["http://s3.test", { HTTPS_PROXY }, undefined],
  ["http://s3.test", { http_proxy: HTTPS_PROXY }, HTTPS_PROXY],
  ["https://api.test", { HTTPS_PROXY, no_proxy: "api.test" }, undefined],
])("chooses the proxy of %s from %j", (url, env, wanted) => {
  expect(proxyOf(url, env)).toBe(wanted);
});

it.each(["localhost", "127.0.0.1", "127.8.9.10", "[::1]"])("connects directly to %s, even with an invalid proxy", (host) => {
  expect(proxyOf(`https://${host}:6443`, { HTTPS_PROXY: "ftp://x" })).toBeUndefined();
});

it.each([
  ["*", "api.example.com", true],
  ["other.test, Example.com", "api.example.com", true],
  ["example.com", "example.com", true],
  ["example.com", "notexample.com", false],
  [".example.com", "example.com", false],
  ["*.example.com", "api.example.com", true],
  ["example.com:6443", "example.com:6443", true],
  ["example.com:6443", "example.com", false],
  ["example.com:443", "example.com", true],
  ["10.0.0.0/8", "10.2.3.4:6443", true],
  ["10.0.0.0/8", "11.2.3.4", false],
  ["10.0.0.0/8", "example.com", false],
  ["10.0.0.1:6443", "10.0.0.1:6443", true],
  ["0.1", "10.0.0.1", false],
  ["fd00::/8", "[fd00::1]", true],
  ["fd00:0::1", "[fd00::1]:6443", true],
  ["[fd00::1]:443", "[fd00::1]:6443", false],
  ["10.0.0.0/99,,:443,x/8", "10.0.0.1", false],
])("NO_PROXY=%s exempts %s: %s", (NO_PROXY, host, direct) => {
  expect(proxyOf(`https://${host}`, { HTTPS_PROXY, NO_PROXY })).toBe(direct ? undefined : HTTPS_PROXY);
});

it("refuses an invalid proxy without repeating its password", () => {
  expect(() => proxyOf("https://api.test", { HTTPS_PROXY: "ftp://me:hunter2@proxy.test" })).toThrow(
    'invalid HTTPS_PROXY "ftp://***@proxy.test": use an http, https or socks5 URL',
  );
});
