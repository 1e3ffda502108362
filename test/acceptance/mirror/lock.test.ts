import { spawn } from "node:child_process";
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, it } from "vitest";
import { put, scratch } from "../../unit/provider/clients/mirror/fixture.js";

it("keeps processes apart, one of which is killed while it holds it", async () => {
  const folder = await scratch();
  const counter = await put(join(folder, "counter"), "0");
  const module = join(import.meta.dirname, "../../../provider/base/lock.ts");
  const script = `
      import { readFileSync, writeFileSync } from "node:fs";
      import { withLock } from ${JSON.stringify(module)};
      const [path, counter, die] = process.argv.slice(-3);
      for (let i = 0; i < 15; i += 1)
        await withLock(path, () => {}, new AbortController().signal, async () => {
          const n = Number(readFileSync(counter, "utf8"));
          await new Promise((wake) => setTimeout(wake, 2));
          writeFileSync(counter, String(n + 1));
          if (die === "die" && i === 7) process.kill(process.pid, "SIGKILL");
        });`;
  const run = (die: string): Promise<string | number | null> =>
    new Promise((done) => {
      const argv = ["--import", "tsx", "--input-type=module", "-e", script, "--", join(folder, "l"), counter, die];
      spawn(process.execPath, argv, { stdio: "inherit", cwd: join(import.meta.dirname, "../../..") }).on("close", (code, signal) =>
        done(signal ?? code),
      );
    });
  expect(await Promise.all([run("live"), run("live"), run("die")])).toEqual([0, 0, "SIGKILL"]);
  expect(await readFile(counter, "utf8")).toBe("38");
});
