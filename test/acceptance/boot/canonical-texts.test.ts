// Machines that version 0.1.0 created from a script and a CA with CRLF, under Terraform and the current provider.
import { gunzipSync } from "node:zlib";
import { afterAll, expect, it, vi } from "vitest";
import { revisionOf } from "../../../constructs/blueprint/machine-spec.js";
import { createAuthorities } from "../../../provider/clients/pki/create.js";
import { ownDesiredRevision } from "../../../provider/cluster/lifecycle/rollout/roster.js";
import { healthy } from "../../support/fixtures/facts.js";
import { bootStates, changes, fixture, stack, three } from "./fixture.js";

/** Version 0.1.0 differs in that it hashes and renders every text as it is written. */
const kit = vi.hoisted(() => ({ old: true }));
vi.mock("../../../constructs/blueprint/machine-texts.js", async (original) => {
  const real = await original<typeof import("../../../constructs/blueprint/machine-texts.js")>();
  const withCanonicalTexts: typeof real.withCanonicalTexts = (spec) => (kit.old ? spec : real.withCanonicalTexts(spec));
  return { withCanonicalTexts };
});

const f = await fixture(null);
afterAll(() => f.w.close());

const { cert } = createAuthorities("mirror", 24, 0).ca;
const script = "#!/bin/sh\necho hello\n";
const specs = (ending: string, epoch: number) =>
  three({
    template_epoch: epoch,
    mirror_ca: cert.replaceAll("\n", ending),
    user_data_parts: { "a.sh": { content_type: "text/x-shellscript", content: script.replaceAll("\n", ending) } },
  });
const write = (ending: string, epoch: number) => f.w.write({ "main.tf.json": stack(specs(ending, epoch)) });

/** Applies, lets the Nodes report their revisions, and returns the machines that were replaced. */
async function apply(): Promise<readonly string[]> {
  const { stdout } = await f.w.apply();
  const states = Object.values(await bootStates(f.w));
  const nodes = Object.fromEntries(states.map((state) => [(state.spec as { name: string }).name, { release: String(state.release) }]));
  f.cluster.facts = healthy({ nodes }, Object.keys(nodes));
  return [...stdout.matchAll(/terraform_data\.(\w) must be replaced/g)].map((found) => String(found[1]));
}

it("keeps them through an upgrade and a change of line endings, and finishes their rolling update", async () => {
  write("\r\n", 1);
  await f.w.init();
  await apply();
  write("\r\n", 2);
  expect(await apply()).toEqual(["a"]);

  kit.old = false;
  write("\n", 2);
  expect(await apply()).toEqual(["b"]);
  expect(await apply()).toEqual(["c"]);
  expect(changes((await f.w.plan()).json)).toEqual({});
  write("\r\n", 2);
  await f.w.expectEmptyPlan();

  const states = Object.values(await bootStates(f.w));
  const canonical = Object.values(specs("\n", 2)).map(revisionOf);
  expect(states.map(({ release }, n) => release === canonical[n])).toEqual([false, true, true]);
  expect(states.map(ownDesiredRevision)).toEqual(states.map(({ release }) => release));
  const userData = gunzipSync(Buffer.from(String(states[2]?.user_data), "base64")).toString();
  expect([userData.includes(script), userData.includes(JSON.stringify(cert))]).toEqual([true, true]);
});
