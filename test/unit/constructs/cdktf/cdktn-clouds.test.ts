// A cluster on a cloud is the same configuration whether cdktf or cdktn renders it.
import { afterAll, beforeAll, expect, it, vi } from "vitest";

const clouds = ["aws", "k2"] as const;
type Rendered = ReadonlyMap<string, object>;

/** Renders all clouds at once, because reloading the modules takes most of the time. */
async function render(framework: "cdktf" | "cdktn"): Promise<Rendered> {
  vi.resetModules();
  if (framework === "cdktn") vi.doMock("cdktf", () => import("cdktn"));
  else vi.doUnmock("cdktf");
  const { ec2Stack } = await import("../../../support/fixtures/ec2-cluster.js");
  const { TerraformStack } = await import("cdktf");
  expect(TerraformStack === ((await import("cdktn")).TerraformStack as unknown)).toBe(framework === "cdktn");
  return new Map(
    clouds.map((cloud) => {
      const { terraform, resource, provider, output } = ec2Stack(cloud);
      // "//" holds the framework's metadata, including its version
      const json = JSON.stringify({ terraform, resource, provider, output }, (key, value: unknown) => (key === "//" ? undefined : value));
      return [cloud, JSON.parse(json) as object];
    }),
  );
}

let cdktf: Rendered;
let cdktn: Rendered;
beforeAll(async () => {
  cdktf = await render("cdktf");
  cdktn = await render("cdktn");
}, 60_000);
afterAll(() => vi.doUnmock("cdktf"));

it.each(clouds)("%s is the same under cdktf and cdktn", (cloud) => {
  expect(cdktn.get(cloud)).toEqual(cdktf.get(cloud));
  expect(JSON.stringify(cdktf.get(cloud)).length).toBeGreaterThan(20_000);
});
