// What a local cluster was made of before there were clouds: its resources, their arguments and the releases of its machines.
// A new field of the spec changes none of it, or every machine of every cluster would roll. Written once, never regenerated.
import { readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { build } from "../../../../constructs/blueprint/build.js";
import type { MachineSpec } from "../../../../constructs/blueprint/machine-spec.js";
import { expandRoster } from "../../../../constructs/blueprint/roster.js";
import { mapCluster } from "../../../../constructs/iaas/map.js";
import { mappingOf } from "../../../../constructs/iaas/registry.js";
import { specOf } from "../../../support/fixtures/blueprint.js";

const golden = JSON.parse(readFileSync(new URL("golden/local.json", import.meta.url), "utf8")) as {
  readonly resources: readonly unknown[];
  readonly releases: Readonly<Record<string, string>>;
};

const spec = specOf({
  control_plane: { replicas: 3, zones: ["a", "b"] },
  node_groups: { web: { scaling_config: { desired_size: 3 }, zones: ["a", "b"] } },
  backup: {
    target: {
      s3: { endpoint: "https://s3.example.com", bucket: "backups", access_key_id: "k", secret_access_key: "s" },
      passphrase: "a-passphrase-of-some-length",
    },
  },
});
const blueprint = build(spec);

/** Arguments that came later; each changes its resource in place and no machine. */
const added = ["network_cidr", "balancer_detection_seconds", "boot_stage", "boot_stages", "worker_zones"];

it("creates the same resources with the same arguments", () => {
  const resources = JSON.stringify(mapCluster(spec, blueprint, mappingOf(spec)), function (this: { spec: MachineSpec }, key, value) {
    // A later lifecycle setting, which keeps the etcd disks when their size changes.
    if (key === "ignoreChanges" && value[0] === "size_gib") return undefined;
    return added.includes(key) ? undefined : key === "roster" ? expandRoster(value, this.spec) : value;
  });
  expect(JSON.parse(resources)).toEqual(golden.resources);
});

it("gives every machine the same revision", () => {
  const members = [...blueprint.controlPlanes, ...blueprint.groups.flatMap((group) => group.workers)];
  expect(Object.fromEntries(members.map(({ id, release }) => [id, release]))).toEqual(golden.releases);
});
