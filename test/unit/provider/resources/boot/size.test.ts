// User-data keeps 4 KB of the smallest limit free in every combination, and the first plan checks the largest document.

import { createHash, randomBytes } from "node:crypto";
import { gunzipSync } from "node:zlib";
import { describe, expect, it } from "vitest";
import type { MachineSpec } from "../../../../../constructs/blueprint/machine-spec.js";
import { spareBytes } from "../../../../../provider/cluster/lifecycle/boot/user-data.js";
import { inputProblems, render, stageOutput } from "../../../../../provider/resources/boot/render.js";
import { largestInputs, sampleLate } from "../../../../../provider/resources/boot/sample.js";
import { type ObjectValue, unknown } from "../../../../../provider/terraform/framework/value.js";
import { partial } from "../../../../support/fixtures/values.js";
import { spec } from "../../cluster/lifecycle/boot/inputs.js";

const ec2 = { encoding: "gzip_base64", user_data_limit: 16_384 };
/** As long as a certificate of an RSA-4096 CA, and less compressible. */
const ca = `-----BEGIN CERTIFICATE-----\n${randomBytes(1420).toString("base64").replace(/.{64}/g, "$&\n")}\n-----END CERTIFICATE-----\n`;
const mirror = { mirror_binaries: "https://mirror.corp.example.com/honest", mirror_images: "https://mirror.corp.example.com" };
const mirrors = { "no mirror": {}, "a mirror": mirror, "a mirror with an RSA-4096 CA": { ...mirror, mirror_ca: ca } };
const cluster = "a-production-cluster-with-a-long-name-01";
const named = (role: MachineSpec["role"], over: Partial<MachineSpec> = {}): MachineSpec =>
  spec({ cluster, role, name: `${cluster}-cp-a`, endpoint_name: `api.${cluster}.honest.internal`, ...over });
const bootOf = (of: MachineSpec, cloud: ObjectValue = ec2): ObjectValue => ({
  spec: of as unknown as ObjectValue,
  late: unknown,
  ...cloud,
});
const textOf = (packed: unknown): string => gunzipSync(Buffer.from(String(packed), "base64")).toString();
const rendered = (of: MachineSpec, cloud?: ObjectValue) => render(partial(bootOf(of, cloud)), partial(sampleLate(of)), false);

describe.each(Object.entries(mirrors))("with %s", (_name, settings) => {
  const cases = [1, 3, 5].flatMap((members) =>
    [0, 1].flatMap((rotation) => [false, true].map((restores) => ({ members, rotation, restores }))),
  );
  it.each(cases)("a control plane node has room to spare: %j", ({ members, rotation, restores }) => {
    const plain = named("control-plane", { ...settings, authorities: rotation });
    const largest = largestInputs(plain);
    const late = sampleLate(plain, members) as unknown as ObjectValue;
    const { bytes } = render(partial(bootOf(restores ? largest.spec : plain)), partial(late), false, restores ? largest.restore : null);
    expect(bytes + spareBytes).toBeLessThanOrEqual(16_384);
  });

  it.each([named("worker", settings), spec({ role: "worker", cert_names: [], component_flags: {}, ...settings })])(
    "a worker has room to spare: $name",
    (worker) => expect(rendered(worker).bytes + spareBytes).toBeLessThanOrEqual(16_384),
  );
});

it("pins a delivered boot stage by its digest, which the plan knows before any key exists", () => {
  const stage = textOf(stageOutput(partial(bootOf(named("control-plane")))));
  const userData = textOf(rendered(named("control-plane")).text);
  expect(userData).toContain(`"boot_stage_sha256":"${createHash("sha256").update(stage).digest("hex")}"`);
  expect(stage).toContain("kubeadm.k8s.io/v1beta4");
  expect(userData).not.toContain("kubeadm.k8s.io/v1beta4");
});

it.each([
  ["OpenStack", { encoding: "gzip_base64", user_data_limit: 49_149 }],
  ["Hetzner", { encoding: "gzip_base64_text", user_data_limit: 32_768 }],
])("keeps the whole boot stage in the user-data on %s", (_cloud, cloud) => {
  expect(stageOutput(partial(bootOf(named("control-plane"), cloud)))).toBe("");
  const { text, bytes } = rendered(named("control-plane"), cloud);
  expect(textOf(text)).toContain("kubeadm.k8s.io/v1beta4");
  expect(bytes + spareBytes).toBeLessThanOrEqual(cloud.user_data_limit);
});

const withPart = (role: MachineSpec["role"], bytes: number): MachineSpec =>
  named(role, {
    user_data_parts: { "a.sh": { content_type: "text/x-shellscript", content: `#!/bin/sh\n#${randomBytes(bytes).toString("base64")}` } },
  });

it("still takes the largest part of the user's that a worker of the first version had room for", () => {
  expect(inputProblems(partial(bootOf(withPart("worker", 7_700))))).toEqual([]);
});

it("refuses at the first plan what fits today and would not on the day of a restore", () => {
  const fitting = withPart("control-plane", 7_200);
  expect(rendered(fitting).bytes).toBeLessThanOrEqual(16_384);
  expect(inputProblems(partial(bootOf(fitting)))).toMatchObject([
    { summary: "User-data is too large", detail: expect.stringMatching(/would be \d+ bytes in a restore of five.*at most 16384/) },
  ]);
});
