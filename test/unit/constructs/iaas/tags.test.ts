// The spec's tags reach everything that its vendor can tag: said by the vendors' schemas, not by a list of ours.
import { describe, expect, it } from "vitest";
import { type CloudName, cloudSchema } from "../../../support/fixtures/cloud-schema.js";
import { clusterOn } from "../../../support/fixtures/cloud-specs.js";

/** What holds tags, in the words of each vendor. */
const holders = ["tags", "labels", "metadata"] as const;
const clouds: readonly CloudName[] = ["openstack", "aws", "k2", "hcloud"];
const written = (value: unknown): boolean => JSON.stringify(value ?? null).includes("team") && JSON.stringify(value).includes("payments");

describe.each(clouds)("%s", (cloud) => {
  const { resources } = cloudSchema(cloud);
  const tags = { team: "payments" };
  const variants = [{ tags }, { tags, public: true }, { tags, own: true, public: true }];

  it("tags every resource that can be tagged", () => {
    const seen = new Set<string>();
    for (const variant of variants)
      for (const { type, name, args, data } of clusterOn(cloud, variant).vendors) {
        if (data) continue;
        // of several ways one is enough: a server of OpenStack has tags and metadata
        const ways = holders.filter((one) => resources[type]?.attributes[one]?.optional);
        if (ways.length === 0) continue;
        seen.add(type);
        expect(
          ways.some((way) => written(args[way])),
          `${name} (${type}) has none of the tags in ${ways.join(" or ")}`,
        ).toBe(true);
      }
    expect(seen.size).toBeGreaterThan(4);
  });

  it("gives nothing of its own but the tags of the spec when there are none", () => {
    for (const { name, args } of clusterOn(cloud, { tags: {} }).vendors)
      for (const holder of holders) expect(written(args[holder]), name).toBe(false);
  });
});
