// Every way to give a running cluster new CAs, under a real Terraform and over a fake cluster.
import { afterEach, expect, it, onTestFinished, vi } from "vitest";
import type { Workspace } from "../../support/programs/terraform.js";
import { managed } from "../composite/fixture.js";
import { fixture, type Json } from "../membership/fixture.js";

afterEach(() => vi.unstubAllEnvs());

async function expectRefusal(w: Workspace, cause: string, args: readonly string[] = []): Promise<void> {
  const { code, stderr } = await w.attempt(["plan", "-no-color", "-input=false", ...args]);
  const words = stderr.replace(/\s+/g, " ");
  expect([code, words]).toEqual([1, expect.stringContaining("Code: ca-replacement-refused")]);
  expect(words).toContain(cause);
}

/** What another construct ID does: every resource gets another address. */
const withOtherAddresses = (json: Json): void => {
  Object.assign(json, JSON.parse(JSON.stringify(json).replaceAll(/\bdemo_(?=\w+_[0-9A-F]{8})/g, "other_")));
};

it("refuses new CAs for a cluster of constructs, whatever the cause, and still destroys it", async () => {
  const f = await fixture();
  onTestFinished(() => f.close());
  const { w } = f;
  f.want({ workers: 1 });
  await w.apply();
  const pki = (await w.resources()).find(({ type }) => type === "honest_pki")?.address ?? "";

  // No refresh has recorded the bootstrap yet.
  await expectRefusal(w, "uid is not that of the honest_pki", ["-refresh=false", `-replace=${pki}`]);
  await expectRefusal(w, "named by -replace", [`-replace=${pki}`]);
  await expectRefusal(w, "named by -replace", [`-replace=${pki}`, `-target=${pki}`]);

  f.want({ workers: 1, props: { name: "other" } });
  await expectRefusal(w, 'Set cluster back to "demo"');
  f.want({ workers: 1, edit: withOtherAddresses });
  await expectRefusal(w, "at another address");
  f.want({ workers: 1, props: { name: "other" }, edit: withOtherAddresses });
  await expectRefusal(w, "at another address");

  f.want({ workers: 1, props: { name: "other" } });
  vi.stubEnv("HONEST_PAAS_REPLACE_CLUSTER", "demo");
  const { json } = await w.plan();
  expect(json.resource_changes?.find(({ address }) => address === pki)?.change.actions).toContain("delete");
  vi.unstubAllEnvs();

  f.want({ workers: 1 });
  await w.expectEmptyPlan();
  const state = (await w.run(["state", "pull"])).stdout;
  await w.run(["state", "rm", pki]);
  await expectRefusal(w, "restore the state");
  w.write({ "saved.json": state });
  await w.run(["state", "push", "-force", "saved.json"]);

  await w.run(["taint", pki]);
  await expectRefusal(w, "terraform untaint");
  await w.destroy(["-refresh=false"]);
  expect(await w.resources()).toEqual([]);
});

it("refuses new CAs for an honest_cluster, whatever the cause, and still destroys it", async () => {
  const m = await managed();
  onTestFinished(() => m.close());
  const { w } = m;
  const address = "honest_cluster.this";
  m.want({});
  await w.apply();
  await expectRefusal(w, "named by -replace", [`-replace=${address}`]);

  m.want({ cluster: { name: "other" } });
  await expectRefusal(w, 'Set name back to "demo"');
  vi.stubEnv("HONEST_PAAS_REPLACE_CLUSTER", "demo");
  expect((await w.plan()).json.resource_changes?.[0]?.change.actions).toEqual(["delete", "create"]);
  vi.unstubAllEnvs();

  m.want({});
  await w.run(["state", "mv", address, "honest_cluster.before"]);
  await expectRefusal(w, "add moved blocks");
  w.write({ "moved.tf.json": { moved: [{ from: "honest_cluster.before", to: address }] } });
  await w.apply();
  await w.expectEmptyPlan();

  await w.run(["taint", address]);
  await expectRefusal(w, "terraform untaint");
  await w.run(["untaint", address]);
  await w.destroy();
  expect(m.machines()).toEqual([]);
});
