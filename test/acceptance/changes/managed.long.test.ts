// Every sample change that the local cloud supports, planned by a real Terraform for honest_cluster and honest_node_group.
import { afterAll, beforeAll, expect, it } from "vitest";
import type { Json } from "../../../provider/base/json.js";
import type { Block } from "../../../provider/composite/forecast.js";
import { effectOf, fields, lossesIn, samplesOf, trialOf } from "../../support/spec-changes/matrix.js";
import { type Managed, managed } from "../composite/fixture.js";

// Samples with a cluster of their own would each need an apply.
const trials = [...fields.keys()]
  .flatMap((field) => samplesOf(field, "local").map((sample) => trialOf(field, sample, "local", 1)))
  .flatMap((trial) => (typeof trial === "string" || trial.sample.given || trial.field === "iaas" ? [] : [trial]));

let m: Managed;

function want({ node_groups, iaas, ...cluster }: Json): void {
  const { local } = iaas as { readonly local: object };
  m.want({ cluster: { ...cluster, iaas: { local: { published_port: m.port, ...local } } }, groups: node_groups as Record<string, object> });
}

beforeAll(async () => {
  m = await managed();
  want(trials[0]?.inputs.before ?? {});
  await m.w.apply();
}, 300_000);
afterAll(() => m.close());

it.each(trials.map((trial) => [trial.field, trial] as const))("%s has its documented effect", async (field, trial) => {
  want(trial.inputs.after);
  const effect = effectOf(trial);
  const { exitCode, text, json } = await m.w.plan([], { expectFail: true });
  if (effect === "replace" && !field.startsWith("node_groups."))
    return expect(text).toMatch(/Code: (invalid-configuration|ca-replacement-refused)/);
  expect(exitCode, text).not.toBe(1);
  const changes = (json.resource_changes ?? []).map(({ change }) => change).filter(({ actions }) => actions.join() !== "no-op");
  expect(changes.some(({ actions }) => actions.includes("delete"))).toBe(effect === "replace");
  if (effect === "replace") return;
  const blocks = changes.flatMap(({ after }) => (after?.blocks ?? []) as readonly Block[]);
  const { machines, others } = lossesIn(blocks, trial.sample);
  expect({ others, rolls: machines.length > 0 }).toEqual({ others: [], rolls: effect === "roll" });
});
