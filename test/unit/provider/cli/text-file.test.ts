import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import type { Io } from "../../../../provider/cli/command.js";
import { main } from "../../../../provider/cli/main.js";
import { targetFrom } from "../../../../provider/cli/snapshot/target-flags.js";
import { createAuthorities } from "../../../../provider/clients/pki/create.js";

const cwd = mkdtempSync(join(tmpdir(), "honest-text-"));
afterAll(() => rmSync(cwd, { recursive: true }));

describe("--ca", () => {
  const { cert, key } = createAuthorities("demo", 24, 0).ca;
  const env = { HONEST_PAAS_S3_ACCESS_KEY_ID: "a", HONEST_PAAS_S3_SECRET_ACCESS_KEY: "b" };
  function read(content: string | Buffer, file = "ca.pem"): unknown {
    writeFileSync(join(cwd, "ca.pem"), content);
    const flags = { ca: [file], endpoint: ["https://s3.example.com"], bucket: ["etcd"] };
    return targetFrom(flags, { cwd, env } as unknown as Io, { state: null, folder: cwd, cluster: null })?.s3.ca;
  }

  it.each([
    ["UTF-16 with CRLF", Buffer.from(`\ufeff${cert.replaceAll("\n", "\r\n")}`, "utf16le")],
    ["a comment in Latin-1", Buffer.from(`# Zürich\n${cert}`, "latin1")],
    ["a key beside the certificate", key + cert],
  ])("takes a file with %s", (_, content) => expect(read(content)).toBe(cert));

  it.each([
    [Buffer.from(cert.split("-----")[2] ?? "", "base64"), /^--ca ca.pem is binary DER/],
    [key, /^--ca ca.pem contains a private key/],
    [Buffer.alloc(2 ** 21), /is larger than the limit of 1 MiB/],
  ])("refuses a file with its cause: %#", (content, cause) => expect(() => read(content)).toThrow(cause));

  it("names a file that does not exist", () => expect(() => read("", "other.pem")).toThrow("--ca other.pem cannot be read: ENOENT."));
});

it("does not repeat a huge argument in an error", async () => {
  const lines: string[] = [];
  const io = { say: (line: string) => lines.push(line), signal: new AbortController().signal } as unknown as Io;
  expect(await main([], ["x".repeat(100_000)], io, "1")).toBe(1);
  expect(lines.join()).toMatch(/^error: Unknown command .{100,400} to list the commands\.$/);
});
