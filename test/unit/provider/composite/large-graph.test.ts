// Operation counts of the managed resources' graph code: ten times the objects may cost about ten times as much, not a hundred.
import { appendFileSync, mkdtempSync, readFileSync, rmSync, statSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { type Change, operations } from "../../../../provider/composite/change.js";
import { type Instance, InventoryWriter } from "../../../../provider/composite/instance.js";
import { deleteCheckpoint, readCheckpoint } from "../../../../provider/composite/state/checkpoint.js";
import { checkpointWriter } from "../../../../provider/composite/state/checkpoint-writer.js";
import { walk } from "../../../../provider/composite/walk.js";

const instance = (id: string, dependencies: readonly string[] = []): Instance => ({
  type: "thing",
  schema_version: 0,
  private: {},
  dependencies,
  attributes: { id, user_data: "x".repeat(200) },
});
const upTo = (count: number): readonly number[] => Array.from({ length: count }, (_, n) => n);

/** How much more often `property` is read with 300 items than with 30. */
async function growthOfReads(
  run: (count: number, counted: <T extends object>(item: T, property: keyof T) => T) => unknown,
): Promise<number> {
  const readsWith = async (count: number): Promise<number> => {
    let reads = 0;
    await run(count, (item, property) => {
      const get = () => {
        reads += 1;
        return item[property];
      };
      return Object.defineProperty({ ...item }, property, { get });
    });
    return reads;
  };
  return (await readsWith(300)) / (await readsWith(30));
}

describe("a large graph", () => {
  it("is walked without rescanning the waiting steps", async () => {
    const growth = await growthOfReads((count, counted) => {
      const steps = upTo(count).map((n) => counted({ id: `s${n}`, after: [`s${n - 1}`], run: async () => n }, "after"));
      return walk(steps, { good: () => true });
    });
    expect(growth).toBeLessThan(12);
  });

  it("is ordered without comparing every pair of changes", async () => {
    const growth = await growthOfReads((count, counted) => {
      const changes = upTo(count).map((n): Change => {
        const dependencies = [`o${n - 1}`];
        const prior = counted(instance(`id${n}`, dependencies), "dependencies");
        const change = { name: `o${n}`, type: "thing", action: "replace", prior, dependencies, createFirst: true, deposed: false } as const;
        return { ...change, resource: null, planned: {}, destroyPrivate: null };
      });
      return operations(changes);
    });
    expect(growth).toBeLessThan(12);
  });

  it("keeps its list of IDs current without reading every object again", async () => {
    const growth = await growthOfReads((count, counted) => {
      const writer = new InventoryWriter({});
      for (const n of upTo(count)) {
        expect(writer.ids("thing")).toHaveLength(n);
        writer.set(`o${n}`, counted(instance(`id${n % 7}`), "attributes"));
      }
      writer.set("o0", null);
      writer.depose("o1");
      writer.set("o1", instance("new"));
      expect([...writer.ids("thing")].sort()).toEqual([...new InventoryWriter(writer.inventory()).ids("thing")].sort());
    });
    expect(growth).toBeLessThan(12);
  });
});

describe("the checkpoint of a long apply", () => {
  let folder = "";
  const file = (): string => join(folder, "unsaved.json");
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "hp-checkpoint-"));
  });
  afterEach(() => rmSync(folder, { recursive: true, force: true }));

  function open(count: number) {
    const written = { objects: 0 };
    const checkpoint = checkpointWriter(folder, new AbortController().signal, (objects) => {
      written.objects += Object.keys(objects).length;
      return { serial: 2, lineage: "ours", account: null, objects };
    });
    const before = Object.fromEntries(upTo(count).map((n) => [`old${n}`, { current: instance(`old${n}`), deposed: [] }]));
    return { written, writer: new InventoryWriter(before, checkpoint.keep) };
  }
  const saved = () => readCheckpoint(file())?.stored.objects;

  it("writes each object a few times, and holds the whole inventory after every step", () => {
    const { writer, written } = open(0);
    for (const n of upTo(40)) {
      writer.set(`o${n}`, instance(`id${n}`));
      expect(saved()).toEqual(writer.inventory());
    }
    expect(written.objects).toBeLessThan(3 * 40);
    expect(statSync(file()).mode & 0o777).toBe(0o600);
  });

  it("records deletions, deposed objects and what a refresh saw", () => {
    const { writer } = open(20);
    writer.set("old0", null);
    writer.set("old1", null);
    writer.seen("old2", null);
    writer.seen("old3", instance("changed"));
    writer.depose("old4");
    expect(readFileSync(file(), "utf8").trimEnd().split("\n")).toHaveLength(3);
    expect(saved()).toEqual(writer.inventory());
  });

  it("ignores a last line that a kill cut off, but not a damaged line before it", () => {
    const { writer } = open(20);
    writer.set("a", instance("a"));
    writer.set("b", instance("b"));
    appendFileSync(file(), '{"serial":2,"objects":{"c":{"curr');
    expect(saved()).toEqual(writer.inventory());
    appendFileSync(file(), '\n{"serial":2,"objects":{}}\n');
    expect(saved).toThrow(SyntaxError);
  });

  it("is written whole again if the file has been removed", () => {
    const { writer } = open(20);
    writer.set("a", instance("a"));
    deleteCheckpoint(folder);
    writer.set("b", instance("b"));
    expect(saved()).toEqual(writer.inventory());
  });
});
