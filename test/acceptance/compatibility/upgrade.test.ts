// An upgrade of honest-paas alone replaces no machine: today's constructs and provider on states of the last release.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { filled, mapTexts } from "../../support/fixtures/kept-state.js";
import type { PlanJson } from "../../support/programs/terraform.js";
import { blocks } from "../composite/fixture.js";
import { readGolden, thisCheckout } from "./checkout.js";
import { objectsOfType, type Recording, stackKinds, startStack, type TestStack } from "./stacks.js";

/** Everything but updates in place, for resources and for the objects inside managed resources. */
function disruptions(plan: PlanJson): readonly string[] {
  const resources = (plan.resource_changes ?? []).map(({ address, change }) => `${change.actions.join()} ${address}`);
  return [...resources, ...blocks(plan)].filter((change) => !/^(no-op|read|update) /.test(change));
}

/** A revision that waits for its turn shows in `pending`. */
const machinesIn = (state: unknown) => ({
  boots: objectsOfType(state, "honest_boot").map(({ release, user_data, pending }) => ({ release, user_data, pending })),
  ids: objectsOfType(state, "honest_local_machine").map(({ id }) => id),
});

async function restore({ port, cloud, terraform }: TestStack, recording: Recording): Promise<unknown> {
  const text = JSON.stringify(recording.state).replace(new RegExp(`(?<=:)${recording.port}\\b`, "g"), String(port));
  const state = filled(JSON.parse(text), "demo");
  writeFileSync(join(terraform.dir, "terraform.tfstate"), JSON.stringify(state));
  const pki = JSON.parse(String(objectsOfType(state, "honest_pki")[0]?.bundle)) as Readonly<Record<string, string>>;
  const pair = (name: string) => ({ cert: pki[`${name}_cert`] ?? "", key: pki[`${name}_key`] ?? "" });
  const { cluster, objects } = cloud;
  for (const [id, type] of recording.objects) objects.set(id, type);
  cluster.machines.found(recording.machines.filter(({ role }) => role === "control-plane").map(({ name }) => name));
  for (const machine of recording.machines) cluster.start({ ...machine, authority: pair("ca").cert }).joined = true;
  const marker = { collection: "api/v1/configmaps", apiVersion: "v1", kind: "ConfigMap", namespace: "kube-system", name: "honest-paas" };
  cluster.store.put(marker, { metadata: {}, data: recording.marker });
  await cluster.serve({ ca: pair("ca"), clientCa: pair("client_ca"), port });
  return state;
}

describe.each(stackKinds)("a released %s stack", (kind) => {
  const recording = JSON.parse(readGolden(`state-${kind}.json`)) as Recording;
  let stack: TestStack;
  let released: unknown;

  beforeAll(async () => {
    stack = await startStack(thisCheckout, kind);
    released = await restore(stack, recording);
  });
  afterAll(() => stack.close());

  it("is kept without keys, in Terraform's base64 private state too", () => {
    const texts: string[] = [];
    mapTexts(recording, (text) => {
      texts.push(text, Buffer.from(text, "base64").toString("latin1"));
      return text;
    });
    expect(texts.filter((text) => /-----BEGIN|LS0tLS1CRUdJTi|H4sI/.test(text))).toEqual([]);
  });

  it("plans only updates in place while the API is unreachable", async () => {
    stack.cloud.cluster.reachable = false;
    try {
      const { json, text } = await stack.terraform.plan();
      expect(disruptions(json), text).toEqual([]);
    } finally {
      stack.cloud.cluster.reachable = true;
    }
  });

  it("keeps its machines, revisions and user-data through an apply, with nothing left to do", async () => {
    const { json, text } = await stack.terraform.plan();
    expect(disruptions(json), text).toEqual([]);
    await stack.terraform.apply();
    const upgraded: unknown = JSON.parse(readFileSync(join(stack.terraform.dir, "terraform.tfstate"), "utf8"));
    expect(machinesIn(released).ids).toHaveLength(5);
    expect(machinesIn(upgraded)).toEqual(machinesIn(released));
    await stack.terraform.expectEmptyPlan();
  });

  it("does replace a worker when its spec changes", async () => {
    await stack.configure({ "kubelet.max-pods": "50" });
    const { json, text } = await stack.terraform.plan();
    expect(disruptions(json), text).toContainEqual(expect.stringMatching(/workers.*machine/));
  });
});
