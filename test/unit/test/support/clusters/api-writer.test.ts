import { describe, expect, it } from "vitest";
import type { KubeClient } from "../../../../../provider/clients/kube/client.js";
import type { KubeObject } from "../../../../../provider/clients/kube/object.js";
import { failed, type Outcome, ok } from "../../../../../provider/clients/kube/outcome.js";
import { startWriter, type Writer, type Written } from "../../../../support/clusters/api-writer.js";

/** An API with one object, as etcd keeps it: a write on another version than the current one is refused. */
class OneObject {
  held: KubeObject | undefined;
  /** Takes the next write and loses the answer. */
  mute = false;
  away = false;
  private version = 0;

  readonly client: Pick<KubeClient, "get" | "create" | "replace"> = {
    get: async () => (this.away ? this.silence() : ok(this.held)),
    create: async (object) => (this.held ? this.conflict() : this.put(object)),
    replace: async (object) =>
      object.metadata.resourceVersion === this.held?.metadata.resourceVersion ? this.put(object) : this.conflict(),
  };
  private readonly silence = () => failed({ kind: "unreachable", message: "nobody answers" });
  private readonly conflict = () => failed({ kind: "status", status: 409, reason: "Conflict", message: "changed meanwhile" });
  private put(object: KubeObject): Outcome<KubeObject> {
    if (this.away) return this.silence();
    this.version += 1;
    this.held = { ...object, metadata: { ...object.metadata, resourceVersion: String(this.version) } };
    if (!this.mute) return ok(this.held);
    this.mute = false;
    return this.silence();
  }
}

async function until(writer: Writer, number: number): Promise<void> {
  while (writer.confirmed() < number) await new Promise((wake) => setTimeout(wake, 1));
}
async function during(api: OneObject, fault: (writer: Writer) => void | Promise<void>): Promise<Written> {
  const writer = startWriter(api.client, "w", 1);
  await until(writer, 10);
  await fault(writer);
  return writer.stop();
}

describe("the writer", () => {
  it("finds nothing lost in an API that keeps what it confirms", async () => {
    const said = await during(new OneObject(), (writer) => until(writer, 20));
    expect(said).toMatchObject({ lost: [], failures: 0, failedTwice: 0 });
    expect(said.writes).toBeGreaterThan(20);
  });

  it("finds that the API went back in time, once", async () => {
    const api = new OneObject();
    const said = await during(api, async (writer) => {
      const old = api.held;
      const then = writer.confirmed();
      await until(writer, then + 5);
      api.held = old;
      await until(writer, then + 15);
    });
    expect(said.lost).toHaveLength(1);
    expect(said.lost[0]?.found).toBeLessThan(said.lost[0]?.confirmed ?? 0);
  });

  it("finds that the key is gone", async () => {
    const api = new OneObject();
    const said = await during(api, async (writer) => {
      const then = writer.confirmed();
      api.held = undefined;
      await until(writer, then + 5);
    });
    expect(said.lost).toEqual([{ confirmed: expect.any(Number), found: null }]);
  });

  it("finds also the last write, which no other follows", async () => {
    const api = new OneObject();
    const writer = startWriter(api.client, "w", 1);
    await until(writer, 10);
    const stopped = writer.stop();
    // what the loop still does comes before this, the last look after it
    const held = api.client.get;
    api.client.get = async (...args) => {
      api.held = undefined;
      return held(...args);
    };
    expect((await stopped).lost.length).toBeGreaterThan(0);
  });

  it("takes a write whose answer was lost for a failure and not for a loss", async () => {
    const api = new OneObject();
    const said = await during(api, async (writer) => {
      api.mute = true;
      await until(writer, writer.confirmed() + 5);
    });
    expect(said).toMatchObject({ lost: [], failures: 1, failedTwice: 0, reasons: ["nobody answers"] });
  });

  it("goes on from where another one stopped, so that the past is seen between them too", async () => {
    const api = new OneObject();
    await during(api, () => undefined);
    const old = api.held;
    const second = await during(api, () => {
      api.held = old;
    });
    expect(second.lost).toHaveLength(1);
  });

  it("does not pass over a key that cannot be read at the end", async () => {
    const api = new OneObject();
    const said = await during(api, () => {
      api.away = true;
    });
    expect(said.lost).toEqual([{ confirmed: expect.any(Number), found: "nobody answers" }]);
  });
});
