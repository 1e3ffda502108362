// Parity is a law: the constructs' stack, as CDKTF writes it, against what the managed resources make of the same spec.
import { TerraformStack, Testing } from "cdktf";
import { describe, expect, it } from "vitest";
import { DataElement, Element } from "../../../../../constructs/cdktf/element.js";
import { renderArgs } from "../../../../../constructs/cdktf/render.js";
import { refsIn, type VendorResource } from "../../../../../constructs/iaas/resource.js";
import { Cluster } from "../../../../../constructs/index.js";
import { fromCamel, toCamel } from "../../../../../constructs/spec/casing.js";
import type { CloudName } from "../../../../../constructs/spec/defaults.js";
import type { NodeGroupProps } from "../../../../../constructs/spec/gen/spec.js";
import type { Json } from "../../../../../provider/base/json.js";
import { evaluateCluster, evaluateGroup, forGroups, neededByGroups } from "../../../../../provider/composite/evaluate.js";
import { dependenciesOf } from "../../../../../provider/composite/graph.js";
import { managedClouds, parseSpec } from "../../../../../provider/composite/input.js";
import type { StackJson } from "../../../../support/checks/stack-graph.js";
import { inputOf, type Want } from "../../../../support/fixtures/cloud-specs.js";

interface Case {
  readonly props: object;
  readonly groups: Readonly<Record<string, NodeGroupProps>>;
}
const least = { version: "1.36.3", iaas: { local: {} } };
const groups = {
  web: { scalingConfig: { desiredSize: 3 }, zones: ["a", "b"], labels: { tier: "web" } },
  batch: { scalingConfig: { desiredSize: 1 }, taint: [{ key: "batch", effect: "NO_SCHEDULE" as const }], version: "1.36.3" },
};

/** What the mappings differ in: blocks of the world, of the user's own network, names and tags. */
const wants: Readonly<Record<string, Want>> = {
  "three control planes, two groups": {},
  "one control plane, tags, open to a part of the world": { replicas: 1, public: true, tags: { team: "payments" } },
  "in a network of the user's own": { own: true },
};

function onCloud(cloud: CloudName, want: Want): Case {
  const { name: _, node_groups, ...input } = inputOf(cloud, want) as Readonly<Record<string, unknown>>;
  const { nodeGroups } = toCamel({ node_groups }) as { readonly nodeGroups: Case["groups"] };
  return { props: toCamel(input) as object, groups: nodeGroups };
}

const onClouds = (managedClouds as readonly CloudName[])
  .filter((cloud) => cloud !== "local")
  .flatMap((cloud) => Object.entries(wants).map(([what, want]) => [`${cloud}: ${what}`, onCloud(cloud, want)] as const));

const cases: Readonly<Record<string, Case>> = {
  ...Object.fromEntries(onClouds),
  "the plainest cluster": { props: least, groups: {} },
  "one group": { props: least, groups: { w: { scalingConfig: { desiredSize: 1 } } } },
  "an empty group": { props: least, groups: { w: { scalingConfig: { desiredSize: 0 } } } },
  "three control planes, two groups": { props: { ...least, controlPlane: { replicas: 3, zones: ["a", "b", "c"] } }, groups },
  "without protection": { props: { ...least, deletionProtection: false }, groups },
  "a window, flags, a mirror": {
    props: {
      ...least,
      upgradePolicy: { maintenanceWindow: { hour: 3, durationHours: 2 }, roll: "in_one_apply" },
      controlPlane: { componentFlags: { "kube-apiserver.audit-log-maxage": "7" } },
      mirror: { binaries: "https://mirror.example.com/bin" },
    },
    groups,
  },
  "groups of admins, a group that is repaired": {
    props: { ...least, accessConfig: { adminGroups: ["ops"] } },
    groups: { ...groups, web: { ...groups.web, nodeRepairConfig: { enabled: true, minRepairWaitTimeMins: 5 } } },
  },
  "a backup": {
    props: {
      ...least,
      backup: {
        target: {
          s3: { endpoint: "https://s3.example.com", bucket: "etcd", accessKeyId: "id", secretAccessKey: "secret" },
          passphrase: "sixteen letters and more",
        },
      },
    },
    groups,
  },
  "a CA rotation": { props: { ...least, certificates: { rotation: { number: 1, state: "promote" } } }, groups },
  "a restore": {
    props: {
      ...least,
      restore: { number: 1, sha256: "a".repeat(64), url: "https://s3.example.com/snapshot", notAfter: "2026-12-01T18:00:00Z" },
    },
    groups,
  },
};

interface Written {
  readonly address: string;
  readonly args: Readonly<Record<string, unknown>>;
}

/** What the constructs write: by path below the cluster. */
function stackOf({ props, groups }: Case): ReadonlyMap<string, Written> {
  const stack = new TerraformStack(Testing.app(), "demo");
  const cluster = new Cluster(stack, "demo", props as ConstructorParameters<typeof Cluster>[2]);
  for (const [name, group] of Object.entries(groups)) cluster.addNodeGroup(name, group);
  const { resource = {}, data = {} } = JSON.parse(Testing.synth(stack, true)) as StackJson;
  return new Map(
    stack.node.findAll().flatMap((found) => {
      if (!(found instanceof Element || found instanceof DataElement)) return [];
      const { terraformResourceType: type, friendlyUniqueId: id, address, node } = found;
      const { depends_on, provider, ...args } = (found instanceof Element ? resource : data)[type]?.[id] ?? {};
      return [[node.path.replace(/^demo\/demo\//, ""), { address, args }] as const];
    }),
  );
}

interface Managed {
  readonly cluster: readonly VendorResource[];
  /** A list for each group. */
  readonly groups: readonly (readonly VendorResource[])[];
}

function managedOf({ props, groups }: Case): Managed {
  const input = { name: "demo", ...(fromCamel(props) as Json) };
  const cluster = parseSpec(input);
  if (!cluster.spec) throw new Error(JSON.stringify(cluster.problems));
  const { node_groups } = fromCamel({ nodeGroups: groups }) as { node_groups: Readonly<Record<string, Json>> };
  const ofGroups = Object.entries(node_groups).map(([name, group]) => {
    const whole = parseSpec({ ...forGroups(input), node_groups: { [name]: group } });
    if (!whole.spec) throw new Error(JSON.stringify(whole.problems));
    return evaluateGroup(whole.spec, name).resources;
  });
  return { cluster: evaluateCluster(cluster.spec).resources, groups: ofGroups };
}

describe.each(Object.entries(cases))("%s", (_, one) => {
  const stack = stackOf(one);
  const { cluster, groups } = managedOf(one);

  it("is made of the same resources with the same arguments and lifecycles", () => {
    const addressOf = (name: string): string => String(stack.get(name)?.address);
    const managed = [...cluster, ...groups.flat()];
    // managed resources look for another state's objects themselves
    const shared = [...stack.keys()].filter((name) => !name.startsWith("name-check/"));
    expect([...new Set(managed.map(({ name }) => name))].sort()).toEqual(shared.sort());
    for (const { name, type, data, args, lifecycle = {} } of managed) {
      const triggers = (lifecycle.replaceTriggeredBy ?? []).map(({ resource, attribute }) => `${addressOf(resource)}.${attribute}`);
      const flags = {
        ...(lifecycle.createBeforeDestroy ? { create_before_destroy: true } : {}),
        ...(lifecycle.preventDestroy ? { prevent_destroy: true } : {}),
        ...(lifecycle.ignoreChanges?.length ? { ignore_changes: lifecycle.ignoreChanges } : {}),
        ...(triggers.length ? { replace_triggered_by: triggers } : {}),
      };
      const rendered = { ...renderArgs(args, addressOf), ...(Object.keys(flags).length ? { lifecycle: flags } : {}) };
      // workers of a managed group join a cluster that is handed over, each by its own membership
      const written = {
        ...stack.get(name)?.args,
        ...(name === "barrier" ? { workers: {}, worker_zones: undefined, name_check: undefined } : {}),
      };
      expect(JSON.parse(JSON.stringify(rendered)), name).toEqual(written);
      expect(addressOf(name), name).toMatch(new RegExp(`^${data ? "data\\." : ""}${type}\\.`));
    }
  });

  it("gives groups all that they refer to, and nothing that moves by itself", () => {
    const input = { name: "demo", ...(fromCamel(one.props) as Json) };
    const { spec } = parseSpec(input);
    const needed = neededByGroups(spec as NonNullable<typeof spec>, input);
    const own = new Set(cluster.map(({ name }) => name));
    expect(Object.keys(needed).every((name) => own.has(name))).toBe(true);
    for (const group of groups) {
      const mine = new Set(group.map(({ name }) => name));
      for (const resource of group) {
        for (const name of refsIn(resource.args)) expect(mine.has(name) || name in needed, `${resource.name} refers to ${name}`).toBe(true);
        // what is only needed to be there is: groups come after their cluster
        for (const name of dependenciesOf(resource)) expect(mine.has(name) || own.has(name), `${resource.name} needs ${name}`).toBe(true);
      }
    }
  });
});
