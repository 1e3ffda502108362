import { expect, it } from "vitest";
import type { KubeObject } from "../../../../../../provider/clients/kube/object.js";
import type { CoreInput } from "../../../../../../provider/cluster/components/parts.js";
import { hasUnknownPart, partFingerprints, partsToInstall } from "../../../../../../provider/resources/barrier/parts/evaluate.js";
import type { SystemPart } from "../../../../../../provider/resources/barrier/parts/part.js";
import { type ObjectValue, unknown } from "../../../../../../provider/terraform/framework/value.js";
import { testContext } from "../../../../../support/fixtures/context.js";
import { partial } from "../../../../../support/fixtures/values.js";

const part: SystemPart = {
  name: "sample",
  stage: "after-nodes",
  attributes: { token: { type: "string", optional: true, description: "A credential." } },
  reads: ["size"],
  objects: ({ barrier }) => [
    { apiVersion: "v1", kind: "Secret", metadata: { name: "sample" }, stringData: { token: barrier.token } },
    { apiVersion: "apps/v1", kind: "Deployment", metadata: { name: "sample" }, spec: { replicas: barrier.size, template: { spec: {} } } },
  ],
};
const core = {} as CoreInput;
const digested = async (barrier: ObjectValue) => JSON.stringify(await partFingerprints([part], barrier, core, testContext()));
const objectsOf = async (barrier: ObjectValue) => (await partsToInstall([part], partial(barrier), core, testContext()))[0]?.objects;

it("has no objects and adds nothing to the digest while it is off", async () => {
  expect(await digested({ size: 1 })).toBe("[]");
  expect(await objectsOf({ size: 1, token: null })).toBeNull();
});

it("is in the digest without its Secrets' data", async () => {
  expect(await digested({ token: "one", size: 1 })).toBe(await digested({ token: "two", size: 1 }));
  expect(await digested({ token: "one", size: 1 })).not.toBe(await digested({ token: "one", size: 2 }));
});

it("restarts its pods when a Secret changes, by a hash that differs between clusters", async () => {
  const workload = async (token: string, seed: string) =>
    JSON.stringify(((await objectsOf({ token, size: 1, token_seed: seed })) as readonly KubeObject[])[1]);
  const all = await Promise.all([workload("one", "a"), workload("one", "a"), workload("two", "a"), workload("one", "b")]);
  expect(new Set(all).size).toBe(3);
});

it("is unknown through what it reads only while it is on", () => {
  expect(hasUnknownPart([part], { size: unknown })).toBe(false);
  expect(hasUnknownPart([part], { size: unknown, token: "one" })).toBe(true);
  expect(hasUnknownPart([part], { token: unknown })).toBe(true);
});
