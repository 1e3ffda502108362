import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { ref, type VendorResource } from "../../../../../constructs/iaas/resource.js";
import { evaluateCluster } from "../../../../../provider/composite/evaluate.js";
import { checkpointFolder } from "../../../../../provider/composite/state/paths.js";
import type { Managed } from "../../../../../provider/resources/composite/outcome-attributes.js";
import { type ManagedDefinition, managedResource } from "../../../../../provider/resources/composite/resource.js";
import { error } from "../../../../../provider/terraform/framework/diagnostic.js";
import type { Resource } from "../../../../../provider/terraform/framework/resource.js";
import { type ObjectValue, unknown } from "../../../../../provider/terraform/framework/value.js";
import { fakeVendor } from "../../../../support/fakes/clouds/in-memory.js";
import { specOf } from "../../../../support/fixtures/blueprint.js";
import { testContext } from "../../../../support/fixtures/context.js";

const thing = (name: string, needs: readonly string[] = []): VendorResource => ({
  type: "thing",
  name,
  args: { name, value: "v", fixed: "f", needs: needs.map((other) => ref(other, "id")) },
});

describe("a managed resource", () => {
  let folder = "";
  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), "hp-managed-"));
    process.env.TF_DATA_DIR = folder;
  });
  afterEach(() => {
    delete process.env.TF_DATA_DIR;
    rmSync(folder, { recursive: true, force: true });
  });

  const log = (): string => join(folder, "demo.log");
  const coming = (): ObjectValue => ({
    name: "demo",
    blocks: unknown,
    steps: unknown,
    pending: unknown,
    status: unknown,
    versions: unknown,
    inventory: unknown,
    log: log(),
    endpoint: unknown,
  });
  const open = (
    resources: readonly VendorResource[] = [thing("net"), thing("machine", ["net"])],
    over: Partial<ManagedDefinition<Managed>> = {},
  ) => {
    const cloud = fakeVendor();
    const definition: ManagedDefinition<Managed & { endpoint?: string }> = {
      name: "honest_thing",
      schema: { version: 0, description: "Things.", attributes: {} },
      cost: () => null,
      normalize: (value) => value,
      version: () => null,
      inputs: [],
      problems: () => [],
      plan: async ({ proposed }) => ({ planned: proposed }),
      evaluate: () => ({
        wanted: { ...evaluateCluster(specOf()), resources, members: [], outside: () => undefined, known: true, key: "demo" },
        computed: (writer) => ({ endpoint: writer.names().join() }),
      }),
      key: ({ name }) => String(name),
      owner: () => ({ cluster: "demo", iaas: specOf().iaas, group: null }),
      spec: () => null,
      protection: () => [],
      ...over,
    };
    const resource: Resource = managedResource(definition, () => () => cloud);
    const update = resource.update ?? (() => expect.fail("it has no update"));
    const create = (planned = coming()) => resource.create({ prior: null, planned, config: planned, private: {} }, testContext());
    const change = (prior: ObjectValue, planned = coming()) => update({ prior, planned, config: planned, private: {} }, testContext());
    const remove = (prior: ObjectValue) => resource.delete({ prior, private: {} }, testContext());
    return { cloud, create, change, remove };
  };
  const namesIn = (state: ObjectValue | null): readonly string[] =>
    Object.keys((JSON.parse(String(state?.inventory)) as { objects: object }).objects);

  it("is created, reports its objects and is destroyed completely", async () => {
    const { cloud, create, remove } = open();
    const { state, diagnostics } = await create();
    expect(diagnostics).toEqual([]);
    expect(state).toMatchObject({ status: "ACTIVE", pending: [], endpoint: "machine,net" });
    const gone = await remove(state ?? {});
    expect(gone).toEqual({ state: null, diagnostics: [] });
    expect(cloud.objects.size).toBe(0);
  });

  it("reports the type of a deleted object, if the plan could not list the objects", async () => {
    const resources = [thing("net"), thing("machine", ["net"])];
    const { create, change } = open(resources);
    const { state } = await create();
    const gone = resources.pop();
    expect((await change(state ?? {})).state?.blocks).toContainEqual({ name: "machine", type: gone?.type, action: "delete" });
  });

  it("keeps the objects of a failed create and explains how to continue", async () => {
    const { cloud, create } = open();
    cloud.failing.add("create machine");
    const { state, diagnostics = [] } = await create();
    expect(namesIn(state)).toEqual(["net"]);
    expect(state).toMatchObject({ status: "FAILED", endpoint: "net" });
    expect(diagnostics.at(-1)?.summary).toBe("honest_thing demo was only partly created");
    expect(diagnostics.at(-1)?.detail).toContain("terraform untaint");
  });

  it("is nothing when nothing of it was made", async () => {
    const { cloud, create } = open();
    cloud.failing.add("create net");
    expect((await create()).state).toBeNull();
  });

  it("stores all created objects in the state when the checkpoint cannot be written", async () => {
    const { cloud, create } = open([thing("net"), thing("disk"), thing("machine", ["net"])]);
    // as a full disk: no file can be made there
    const notes = checkpointFolder({ cluster: "demo", iaas: specOf().iaas, group: null });
    mkdirSync(join(notes, "unsaved.json.next"), { recursive: true });
    const { state, diagnostics = [] } = await create();
    expect(namesIn(state)).toEqual(["disk", "net"]);
    expect([...cloud.objects.values()].map(({ name }) => name).sort()).toEqual(["disk", "net"]);
    expect(diagnostics.map(({ summary }) => summary)).toContain("Cannot write the apply checkpoint");
  });

  it("ends so when a step has a bug, too", async () => {
    const { cloud, create } = open([thing("net"), thing("machine", ["net"])]);
    const { apply } = cloud;
    cloud.apply = (ask) => (ask.name === "machine" ? Promise.reject(new TypeError("of nobody")) : apply(ask));
    const { state, diagnostics = [] } = await create();
    expect(namesIn(state)).toEqual(["net"]);
    expect(diagnostics[0]).toMatchObject({ code: "provider-bug", detail: expect.stringContaining("of nobody") });
  });

  it("is what it was after a failed update, but for what was reached", async () => {
    const { cloud, create } = open();
    const { state: prior } = await create();
    const wider = open([thing("net"), thing("disk"), thing("machine", ["net"])]);
    for (const [id, object] of cloud.objects) wider.cloud.objects.set(id, object);
    wider.cloud.failing.add("create disk");
    const { state, diagnostics = [] } = await wider.change(prior ?? {}, { ...coming(), tags: "new" });
    expect(diagnostics.map(({ detail }) => detail)).toEqual(["create disk"]);
    expect(state).toEqual({ ...prior, status: "FAILED", inventory: expect.any(String) });
  });

  it("does nothing when nothing was planned", async () => {
    const { cloud, create, change } = open();
    const { state } = await create();
    cloud.calls.length = 0;
    const planned = { ...state, timeouts: { update: "2m" } };
    expect(await change(state ?? {}, planned)).toEqual({ state: planned });
    expect(cloud.calls).toEqual([]);
  });

  it("is not destroyed while it is protected", async () => {
    const { cloud, create, remove } = open(undefined, {
      protection: () => [error("deletion-protected", "It is protected", "Say so first.")],
    });
    const { state } = await create();
    const left = await remove(state ?? {});
    expect(left).toEqual({ state, diagnostics: [expect.objectContaining({ summary: "It is protected" })] });
    expect(cloud.objects.size).toBe(2);
  });
});
