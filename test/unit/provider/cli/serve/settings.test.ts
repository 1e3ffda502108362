import { expect, it, vi } from "vitest";
import { readFlags } from "../../../../../provider/cli/parse.js";
import { serveCommands } from "../../../../../provider/cli/serve/command.js";
import { serveSettings, storeLocation } from "../../../../../provider/cli/serve/settings.js";

const io = { env: { HOME: "/home/u" }, cwd: "/here", say: vi.fn() };
const settings = (words: string) => serveSettings(readFlags(serveCommands[0]?.flags ?? [], words.split(" ").filter(Boolean)), io);
const external = "--database-url postgresql://db/x --key-file keys";

it("listens on loopback by default, and keeps root's data where PostgreSQL's user can reach it", () => {
  expect(settings("")).toMatchObject({ address: { host: "127.0.0.1", port: 8420 }, api: { authenticator: { port: 8421 } } });
  expect([1_000, 0].map((uid) => storeLocation({}, io, uid))).toMatchObject([
    { folder: "/home/u/.local/share/honest-paas" },
    { folder: "/var/lib/honest-paas" },
  ]);
});

it("lets a runner offer its health and metrics without TLS", () => {
  expect(settings(`${external} --role runner --listen [::]:9 --lease 2m`)).toMatchObject({ api: null, runner: { leaseSeconds: 120 } });
});

it.each([
  ["--listen 0.0.0.0:8420", /Add --tls-cert and --tls-key, or --behind-proxy/],
  ["--listen host", /Allowed: HOST:PORT/],
  ["--listen 0", /needs a fixed port/],
  ["--role api", /needs --database-url/],
  ["--role boss", /Allowed: api, runner, all/],
  ["--database-url postgresql://db/x", /needs --key-file/],
  ["--database-url mysql://u:hunter2@db", /^The database URL is invalid: [^2]*$/],
  ["--authenticator-url http://a.example.org", /Allowed: https:/],
  ["--tls-key k", /--tls-cert is required/],
])("refuses %s", (words, message) => {
  expect(() => settings(words)).toThrow(message);
});

it("names the parameters of a database URL that have no effect", () => {
  settings("--database-url postgresql://db/x?sslmode=require&sslcrl=a&channel_binding=require --key-file keys");
  expect(io.say).toHaveBeenCalledWith("warning: these parameters of the database URL have no effect: sslcrl, channel_binding.");
});
