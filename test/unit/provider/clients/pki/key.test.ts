import { spawnSync } from "node:child_process";
import { expect, it } from "vitest";
import { openWorld } from "../../../../support/harness/open-world.js";

// A deadlock of the main thread ends no test of its own process.
openWorld("processes");

it("writes new keys while garbage is collected, and does not hang", () => {
  // each key is written until the young generation is full: the collection that ends its making then falls into the writing
  const script = `
    import { newKeyPair, privateKeyPem } from ${JSON.stringify(new URL("../../../../../provider/clients/pki/key.ts", import.meta.url).href)};
    for (let n = 0; n < 40; n++) {
      const { privateKey } = newKeyPair();
      for (let again = 0; again < 500; again++) privateKeyPem(privateKey);
    }`;
  const flags = ["--max-semi-space-size=1", "--import", "tsx", "--input-type=module"];
  const done = spawnSync(process.execPath, [...flags, "-e", script], { encoding: "utf8", timeout: 50_000, killSignal: "SIGKILL" });
  expect({ status: done.status, signal: done.signal }, done.stderr).toEqual({ status: 0, signal: null });
});
