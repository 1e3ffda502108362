import { describe, expect, it, vi } from "vitest";
import { decrypt, encrypt } from "../../../../../provider/composite/handover/encryption.js";
import { HandoverFailed } from "../../../../../provider/composite/handover/problem.js";

// a key takes its time and its memory on purpose
vi.setConfig({ testTimeout: 60_000 });

const passphrase = "sixteen letters and more";
const plain = JSON.stringify({ cluster: "prod", key: "Ключ" });
const whole = await encrypt(plain, passphrase);

describe("an encrypted bundle", () => {
  it("opens with its passphrase, and shows nothing of what is in it", async () => {
    expect(await decrypt(whole, passphrase, "prod.bundle")).toBe(plain);
    expect(whole.toString("latin1")).not.toContain("prod");
    expect(await encrypt(plain, passphrase)).not.toEqual(whole);
  });

  const changed = (at: number): Buffer => {
    const copy = Buffer.from(whole);
    copy[at] = (copy[at] ?? 0) ^ 1;
    return copy;
  };
  it.each([
    ["another passphrase", whole, "sixteen letters and less", "the passphrase is wrong"],
    ["a changed byte in the middle", changed(whole.length - 30), passphrase, "the file was modified"],
    ["a changed salt", changed(20), passphrase, "the file was modified"],
    ["cut off in the text", whole.subarray(0, -5), passphrase, "is truncated"],
    ["cut off in the head", whole.subarray(0, 20), passphrase, "is truncated"],
    ["something behind its end", Buffer.concat([whole, Buffer.from("x")]), passphrase, "has trailing data"],
    ["an empty file", Buffer.alloc(0), passphrase, "an empty file"],
    ["a foreign file", Buffer.from("HPSEAL1\nwhatever"), passphrase, "is not a cluster bundle"],
    ["a newer form", Buffer.concat([Buffer.from("HPBUNDLE12\n"), whole.subarray(10)]), passphrase, "was written by a newer honest-paas"],
  ])("%s is refused with the reason", async (_, bytes, given, words) => {
    const refused = await decrypt(bytes, given, "prod.bundle").catch((cause: unknown) => cause);
    expect(refused).toBeInstanceOf(HandoverFailed);
    expect((refused as Error).message).toContain("prod.bundle: ");
    expect((refused as Error).message).toContain(words);
  });
});
