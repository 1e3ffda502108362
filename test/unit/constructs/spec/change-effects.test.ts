// No change destroys more than the schema's `x-change` says. Each sample runs on the first cloud that supports it;
// test/acceptance/changes/clouds.long.test.ts runs it on all of them.
import { expect, it } from "vitest";
import { publicClouds } from "../../../support/fixtures/clouds.js";
import { expectDocumentedEffect, fields, samplesOf, trialOf } from "../../../support/spec-changes/matrix.js";
import { samplesOn } from "../../../support/spec-changes/samples.js";

/** These come first, because the samples were written for them. */
const preferred = ["hcloud", "openstack", "aws", "k2", "local"] as const;
const clouds = new Set([...preferred, ...publicClouds.map(({ cloud }) => cloud)]);

it("has an x-change and a sample change (test/support/spec-changes/samples.ts) for every field", () => {
  expect([...fields].filter(([, node]) => !["in place", "roll", "replace"].includes(node["x-change"] ?? ""))).toEqual([]);
  expect(Object.keys(samplesOn("aws")).sort()).toEqual([...fields.keys()].sort());
});

const samples = [...fields.keys()].flatMap((field) => samplesOf(field, "aws").map((_, n) => [field, n] as const));

it.each(samples)("%s, sample %i, has its documented effect", async (field, n) => {
  const reasons: string[] = [];
  for (const cloud of clouds) {
    const sample = samplesOf(field, cloud)[n];
    const trial = sample ? trialOf(field, sample, cloud, 1) : "no sample";
    if (typeof trial !== "string") return expectDocumentedEffect(trial, "quick");
    reasons.push(`${cloud}: ${trial}`);
  }
  expect.fail(`no cloud accepts the sample:\n${reasons.join("\n")}`);
});
