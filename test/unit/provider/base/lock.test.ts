import { readdir, readFile, utimes, writeFile } from "node:fs/promises";
import { hostname } from "node:os";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { withLock } from "../../../../provider/base/lock.js";
import { never, put, scratch } from "../clients/mirror/fixture.js";

const quiet = (): void => {};

describe("withLock", () => {
  it("admits one holder at a time, and leaves no file", async () => {
    const folder = await scratch();
    const path = join(folder, "build.lock");
    let inside = 0;
    const told: string[] = [];
    const results = await Promise.all(
      [1, 2, 3].map((n) =>
        withLock(
          path,
          () => told.push(`waits ${n}`),
          never(),
          async () => {
            inside += 1;
            expect(inside).toBe(1);
            await new Promise((wake) => setTimeout(wake, 30));
            inside -= 1;
            return n;
          },
        ),
      ),
    );
    expect(results).toEqual([1, 2, 3]);
    expect(told).toHaveLength(2);
    expect(await readdir(folder)).toEqual([]);
  });

  it("is released when the work fails", async () => {
    const path = join(await scratch(), "build.lock");
    await expect(withLock(path, quiet, never(), () => Promise.reject(new Error("no")))).rejects.toThrow("no");
    expect(await withLock(path, quiet, never(), async () => "next")).toBe("next");
  });

  it("stops waiting when aborted", async () => {
    const path = join(await scratch(), "build.lock");
    await withLock(path, quiet, never(), async () => {
      await expect(withLock(path, quiet, AbortSignal.timeout(50), async () => "never")).rejects.toThrow(/timeout/i);
    });
  });

  it("is taken from a dead process without a wait, even if its PID was reused", async () => {
    const path = join(await scratch(), "build.lock");
    let own = "";
    await withLock(path, quiet, never(), async () => {
      own = await readFile(path, "utf8");
    });
    const dead = JSON.parse(own) as object;
    let waited = 0;
    for (const holder of [
      { ...dead, pid: 2 ** 22 - 1, nonce: "x" },
      { ...dead, started: "1", nonce: "x" },
    ]) {
      await writeFile(path, JSON.stringify(holder));
      await withLock(
        path,
        () => (waited += 1),
        never(),
        async () => {},
      );
    }
    expect(waited).toBe(0);
  });

  it("is taken from a process on another host only when its heartbeat has stopped", async () => {
    const path = join(await scratch(), "build.lock");
    await put(path, JSON.stringify({ pid: 1, started: "1", place: `${hostname()} pid:[1]`, nonce: "x" }));
    await expect(withLock(path, quiet, AbortSignal.timeout(300), async () => {})).rejects.toThrow(/timeout/i);
    const past = new Date(Date.now() - 60_000);
    await utimes(path, past, past);
    expect(await withLock(path, quiet, AbortSignal.abort(), async () => "taken")).toBe("taken");
  });

  it("checks the PID of a holder that recorded no start time", async () => {
    const path = join(await scratch(), "run");
    for (const started of ["", null]) {
      await writeFile(path, JSON.stringify({ pid: process.ppid, started }));
      await expect(withLock(path, quiet, AbortSignal.abort(), async () => {})).rejects.toThrow(/aborted/);
      await writeFile(path, JSON.stringify({ pid: 2 ** 22 - 1, started }));
      expect(await withLock(path, quiet, AbortSignal.abort(), async () => "taken")).toBe("taken");
    }
  });
});
