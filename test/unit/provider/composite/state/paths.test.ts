import { expect, it } from "vitest";
import { checkpointFolder, checkpointFolderOf } from "../../../../../provider/composite/state/paths.js";
import { specOf } from "../../../../support/fixtures/blueprint.js";

const env = (TF_WORKSPACE?: string) => ({ TF_DATA_DIR: "/data", TF_WORKSPACE });
const of = (cluster: string, group: string | null = null, region?: string) => ({
  cluster,
  group,
  iaas: { local: null, openstack: { region } },
});

it("gives each cluster and each group a folder of its own", () => {
  const folders = [
    checkpointFolder(of("prod"), ".", env()),
    checkpointFolder(of("prod", "eu"), ".", env()),
    checkpointFolder(of("prod-eu"), ".", env()),
    checkpointFolder(of("prod", null, "RegionTwo"), ".", env()),
    checkpointFolder(of("prod"), ".", env("staging")),
  ];
  expect(folders).toEqual([
    "/data/honest-paas/default/openstack/prod",
    "/data/honest-paas/default/openstack/prod/groups/eu",
    "/data/honest-paas/default/openstack/prod-eu",
    "/data/honest-paas/default/openstack-RegionTwo/prod",
    "/data/honest-paas/staging/openstack/prod",
  ]);
});

it("finds the same by a spec as by a state", () => {
  const spec = specOf();
  expect(checkpointFolderOf(spec)).toBe(checkpointFolder({ cluster: spec.name, iaas: { local: {} }, group: null }));
  expect(checkpointFolderOf(spec, `${spec.name}-web`)).toBe(checkpointFolder({ cluster: spec.name, iaas: { local: {} }, group: "web" }));
});
