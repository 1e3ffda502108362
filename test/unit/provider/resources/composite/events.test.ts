import { beforeEach, describe, expect, it } from "vitest";
import type { KubeClient } from "../../../../../provider/clients/kube/client.js";
import type { ClusterEvent } from "../../../../../provider/clients/kube/event.js";
import type { StepResult } from "../../../../../provider/composite/apply.js";
import type { Action, Change } from "../../../../../provider/composite/change.js";
import { type Instance, InventoryWriter } from "../../../../../provider/composite/instance.js";
import { apiOf, eventOf, eventWriter, waitingEvents } from "../../../../../provider/resources/composite/events.js";
import { error } from "../../../../../provider/terraform/framework/diagnostic.js";
import type { ObjectValue } from "../../../../../provider/terraform/framework/value.js";
import type { FakeCluster } from "../../../../support/fakes/kube/cluster.js";
import { connectedCluster } from "../../../../support/fakes/kube/connected-cluster.js";
import { blueprintOf } from "../../../../support/fixtures/blueprint.js";
import { testContext } from "../../../../support/fixtures/context.js";

const { controlPlanes, groups } = blueprintOf({ node_groups: { web: { scaling_config: { desired_size: 1 } } } });
const members = [...controlPlanes, ...groups.flatMap(({ workers }) => workers)];
const instance = (type: string, attributes: ObjectValue): Instance => ({
  type,
  schema_version: 0,
  attributes,
  private: {},
  dependencies: [],
});
const node = instance("honest_node", { node_name: "demo-web-a-0-0a1b2" });
const inventory = new InventoryWriter({ "group/web/a/0/node": { current: node, deposed: [] } });

const step = (name: string, type: string, action: Action, kind: StepResult["kind"], prior: Instance | null = null): StepResult => ({
  kind,
  diagnostics: [],
  change: {
    name,
    type,
    action,
    resource: null,
    prior,
    deposed: false,
    createFirst: false,
    planned: null,
    destroyPrivate: null,
    dependencies: [],
  } satisfies Change,
});
const words = (step: StepResult) => {
  const told = eventOf(step, members, inventory, 0);
  return told && `${told.node ?? "cluster"} ${told.type} ${told.reason}: ${told.message}`;
};

describe("a step of an apply, in words", () => {
  it.each([
    [step("cp/a/machine", "aws_instance", "create", "apply"), "demo-cp-a Normal MachineMade: the machine of demo-cp-a was created"],
    [step("cp/a/machine", "aws_instance", "replace", "destroy"), "demo-cp-a Normal MachineRemoved: the machine of demo-cp-a was deleted"],
    [step("cp/a/machine", "aws_instance", "replace", "apply"), "demo-cp-a Normal MachineReplaced: the machine of demo-cp-a was replaced"],
    [
      step("group/web/a/0/machine", "aws_instance", "update", "apply"),
      "cluster Normal MachineChanged: the machine of demo-web-a-0 was changed in place",
    ],
    [
      step("group/web/a/0/node", "honest_node", "create", "apply"),
      "demo-web-a-0-0a1b2 Normal Joined: demo-web-a-0-0a1b2 joined the cluster",
    ],
    [
      step("group/web/a/7/node", "honest_node", "delete", "destroy", instance("honest_node", { node_name: "demo-web-a-7-fffff" })),
      "demo-web-a-7-fffff Normal Drained: demo-web-a-7-fffff was drained and has left the cluster",
    ],
    [
      step("group/web/a/7/machine", "aws_instance", "delete", "destroy"),
      "cluster Normal MachineRemoved: the machine of group/web/a/7 was deleted",
    ],
    [step("barrier", "honest_barrier", "create", "apply"), "cluster Normal HandedOver: the cluster and all its nodes are ready"],
  ])("%#", (step, expected) => {
    expect(words(step)).toBe(expected);
  });

  it("of anything else is none, and a failure is one of anything", () => {
    const volume = step("cp/a/disk", "aws_ebs_volume", "create", "apply");
    expect(words(volume)).toBeNull();
    const failed = { ...volume, diagnostics: [error("quota-exceeded", "Quota exceeded", "token abc is over its quota")] };
    expect(words(failed)).toBe("cluster Warning StepFailed: create of cp/a/disk failed: Quota exceeded");
  });

  it("that waits says for whom and why", () => {
    expect(
      waitingEvents(
        ["cp/a: release r1 waits for its turn"],
        [{ kind: "maintenance-window", text: "the maintenance window is closed." }],
        members,
        0,
      ),
    ).toMatchObject([
      { node: "demo-cp-a", type: "Warning", message: "cp/a: release r1 waits for its turn. the maintenance window is closed." },
    ]);
  });
});

describe("writing them", () => {
  let cluster: FakeCluster;
  let client: KubeClient;
  beforeEach(async () => {
    const made = await connectedCluster();
    ({ cluster, client } = made);
    return made.close;
  });
  const told = (reason: string): ClusterEvent => ({ node: "demo-cp-a", type: "Normal", reason, message: reason, at: Date.now() });
  const reasons = async (): Promise<readonly unknown[]> => {
    const listed = await client.list("v1", "Event");
    return listed.ok ? listed.value.map(({ reason }) => reason).sort() : [];
  };

  it("queues Events while the API is unreachable and writes them later", async () => {
    const log: string[] = [];
    const writer = eventWriter(
      () => client,
      (line) => log.push(line),
    );
    cluster.reachable = false;
    writer.add(told("MachineMade"));
    writer.add(null);
    await new Promise((resolve) => setTimeout(resolve, 50));
    cluster.reachable = true;
    writer.add(told("Joined"));
    await writer.end();
    expect(await reasons()).toEqual(["Joined", "MachineMade"]);
    expect(log).toEqual([]);
  });

  it("gives up and logs the unwritten Events if the API stays unreachable", async () => {
    const log: string[] = [];
    const writer = eventWriter(
      () => null,
      (line) => log.push(line),
    );
    writer.add(told("MachineMade"));
    await writer.end();
    expect(log).toEqual(["1 events were not written: the Kubernetes API is unreachable"]);
  });

  it("finds the API in the objects that know it", () => {
    expect(apiOf(inventory, testContext())).toBeNull();
    const boot = instance("honest_boot", { access: { ...cluster.access } as unknown as ObjectValue });
    expect(apiOf(new InventoryWriter({ "cp/a/boot": { current: boot, deposed: [] } }), testContext())).not.toBeNull();
  });
});
