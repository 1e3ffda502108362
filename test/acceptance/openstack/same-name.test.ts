// Two states with one cluster name, from the constructs. No machine boots (fixture.ts).
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { expectStatesApart, expectUntaggedKept } from "../../support/checks/two-states.js";
import { openStage, type Stage } from "./fixture.js";

let s: Stage;

beforeAll(async () => {
  s = await openStage();
  // Without tags, a server of an earlier release has no metadata at all.
  s.want({ props: { tags: {}, controlPlane: { replicas: 1, zones: ["a"], instanceType: "m1.small", image: s.image } } });
});
afterAll(async () => {
  if (!s) return;
  await s.w.attempt(["destroy", "-no-color", "-auto-approve", "-input=false"]);
  await s.close();
});

it("leaves the objects of an earlier release as they are, and recognizes them from a second state", async () => {
  await expectUntaggedKept(s.w, "cdk.tf.json", JSON.parse(readFileSync(join(s.w.dir, "cdk.tf.json"), "utf8")) as object);
  await s.w.destroy();
});

it("names the state in new objects, and refuses a second one", async () => {
  await s.w.apply();
  const id = ((await s.server("demo-cp-a")).metadata as Record<string, string>)["honest-paas:state"];
  expect(id).toMatch(/^[0-9a-f]{16}$/);
  const volumes = await s.member.list("volumev3", "/volumes/detail", "volumes");
  expect(volumes.map(({ description }) => description)).toEqual([`honest-paas:state=${id}`]);
  await expectStatesApart(s.w);
});
