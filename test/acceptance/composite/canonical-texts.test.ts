// A managed cluster that version 0.1.0 created from texts that are now rewritten or refused.
import { afterAll, expect, it, vi } from "vitest";
import { flat } from "../boot/fixture.js";
import { managed } from "./fixture.js";

/** Version 0.1.0 differs in that it takes the content of a part as it is. */
const kit = vi.hoisted(() => ({ old: true }));
vi.mock("../../../constructs/spec/content/user-data.js", async (original) => {
  const real = await original<typeof import("../../../constructs/spec/content/user-data.js")>();
  return {
    ...real,
    canonicalContent: (content: string) => (kit.old ? content : real.canonicalContent(content)),
    partFault: (...args: Parameters<typeof real.partFault>) => (kit.old ? undefined : real.partFault(...args)),
    specPartFault: (...args: Parameters<typeof real.partFault>) => (kit.old ? undefined : real.specPartFault(...args)),
  };
});

const m = await managed();
afterAll(() => m.close());

const group = (content_type: string, content: string) => ({
  scaling_config: { desired_size: 1 },
  user_data_parts: { own: { content_type, content } },
});
const want = (ending: string, cloudConfig: string) =>
  m.want({
    groups: {
      windows: group("text/x-shellscript", `#!/bin/sh${ending}echo hello${ending}`),
      tab: group("text/cloud-config", `#cloud-config\n${cloudConfig}\n`),
    },
  });
const idsIn = (pool: string) => [...m.cloud.cluster.machines.living].filter(([, { name }]) => name.includes(`-${pool}-`)).map(([id]) => id);

it("keeps the machine whose script has CRLF, and replaces the one whose cloud-config is corrected", async () => {
  want("\r\n", "packages:\t[jq]");
  await m.w.init();
  await m.w.apply();
  const windows = idsIn("windows");
  const tab = idsIn("tab");
  expect([windows.length, tab.length]).toEqual([1, 1]);

  kit.old = false;
  expect(flat((await m.w.attempt(["validate", "-no-color"])).stderr)).toMatch(/is not YAML that cloud-init can read: line 2: a tab/);
  want("\r\n", "packages: [jq]");
  await m.w.apply();
  expect(idsIn("windows")).toEqual(windows);
  expect(idsIn("tab")).not.toEqual(tab);
  want("\n", "packages: [jq]");
  await m.w.expectEmptyPlan();
});
