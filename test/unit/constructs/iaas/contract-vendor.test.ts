// Arguments against the vendors' own schemas (test/support/schemas, names and types only), user-data against their limits.
import { describe, expect, it } from "vitest";
import { encodeUserData } from "../../../../provider/cluster/lifecycle/boot/encode.js";
import { deliveredStage, renderUserData } from "../../../../provider/cluster/lifecycle/boot/user-data.js";
import { sampleLate } from "../../../../provider/resources/boot/sample.js";
import { argumentProblems, cloudSchema, type CloudName as Vendor } from "../../../support/fixtures/cloud-schema.js";
import { clouds, clusterOn, publicControlPlanes, type Skips } from "../../../support/fixtures/cloud-specs.js";
import { cloudFixtures } from "../../../support/fixtures/clouds.js";

const noSchema: Skips = {
  local: "its resources are the kit's own, whose schema is tested with the provider",
  preview: "null_resource has one argument",
};

describe.each(clouds)("%s", (cloud) => {
  const variants =
    cloud === "local"
      ? [{}]
      : [
          {},
          { public: true },
          { own: true, public: true },
          { tags: { team: "x" } },
          { replicas: 1 as const },
          ...(cloud === "hcloud" ? [publicControlPlanes] : []),
        ];

  it.skipIf(noSchema[cloud] !== undefined)("sets only arguments of the provider's schema, all required ones, with the right types", () => {
    const schema = cloudSchema(cloud as Vendor);
    for (const variant of variants)
      for (const resource of clusterOn(cloud, variant).vendors)
        if (resource.data !== true) expect(argumentProblems(schema, resource), resource.name).toEqual([]);
  });

  it("names the cloud's Terraform provider, with a source and a version", () => {
    const { mapping, spec, vendors } = clusterOn(cloud);
    if (mapping.provider === null) return expect(vendors.every(({ type }) => type.startsWith("honest_"))).toBe(true);
    expect(mapping.provider.source).toMatch(/^[a-z0-9-]+\/[a-z0-9-]+$/);
    expect(mapping.provider.version).toMatch(/^(~>|>=) \d+\.\d+(\.\d+)?$/);
    for (const { type } of vendors) expect(type.startsWith(`${mapping.provider.type}_`), type).toBe(true);
    // Who signs in stands in the environment.
    for (const key of Object.keys(mapping.provider.args(spec))) expect(key).not.toMatch(/(key|secret|token|password)/);
    return undefined;
  });

  it("packs user-data as the cloud takes it, and within what it takes for every role", () => {
    const { mapping, blueprint, byName } = clusterOn(cloud);
    const { encoding, most, argument } = cloudFixtures[cloud].userData;
    const { userDataBytes, userDataEncoding } = mapping.limits;
    expect(userDataEncoding).toBe(encoding);
    expect(userDataBytes).toBeLessThanOrEqual(most);
    for (const { spec, machine, labels, taints, role } of [
      ...blueprint.controlPlanes,
      ...blueprint.groups.flatMap((group) => group.workers),
    ]) {
      const late = sampleLate(spec);
      const own = role === "worker" ? taints : [];
      const inputs = { spec, late, labels, taints: own, born: false };
      const { bytes, text } = renderUserData(inputs, userDataEncoding, deliveredStage(inputs, userDataEncoding, userDataBytes));
      expect(bytes, machine).toBeLessThanOrEqual(userDataBytes);
      expect(encodeUserData("x", userDataEncoding).text).toMatch(/^[A-Za-z0-9+/=]+$/);
      expect(text.length).toBeGreaterThan(1_000);
      if (argument !== null) expect(byName.get(machine)?.args, machine).toHaveProperty(`${argument}.attribute`, "user_data");
    }
  });
});
