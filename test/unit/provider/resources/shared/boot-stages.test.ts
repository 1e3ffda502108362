import { gzipSync } from "node:zlib";
import { afterEach, expect, it, vi } from "vitest";
import { systemClock } from "../../../../../provider/base/clock.js";
import type { KubeClient } from "../../../../../provider/clients/kube/client.js";
import type { KubeObject } from "../../../../../provider/clients/kube/object.js";
import { failed, ok } from "../../../../../provider/clients/kube/outcome.js";
import { currentStage } from "../../../../../provider/cluster/lifecycle/boot/stage.js";
import { whileDelivering } from "../../../../../provider/cluster/lifecycle/membership/boot-delivery.js";
import { stagesOf } from "../../../../../provider/resources/shared/boot-stages.js";

afterEach(() => vi.useRealTimers());

it("delivers the stage that a machine was planned with, this release's where none is wired, and none that is in the user-data", async () => {
  const older = gzipSync("print('an earlier release')").toString("base64");
  expect(await stagesOf(["", "not a stage"], "worker")).toEqual([]);
  expect(await stagesOf([older, older, ""], "worker")).toMatchObject([{ packed: older }]);
  expect(await stagesOf([null], "control-plane")).toEqual([currentStage("control-plane")]);
});

it("sends it until an API stores it, lets machines read it alone, and stops with the work", async () => {
  vi.useFakeTimers();
  const sent: KubeObject[] = [];
  const apply = async (object: KubeObject) => (sent.push(object) > 3 ? ok(object) : failed({ kind: "unreachable", message: "closed" }));
  const stage = currentStage("worker");
  const work = () => new Promise((resolve) => setTimeout(resolve, 5_000, "joined"));
  const delivering = whileDelivering({ apply } as unknown as KubeClient, [stage], systemClock, work);
  await vi.advanceTimersByTimeAsync(60_000);
  expect(await delivering).toBe("joined");
  expect(sent.map(({ kind }) => kind)).toEqual(["ConfigMap", "ConfigMap", "ConfigMap", "ConfigMap", "Role", "RoleBinding"]);
  const name = `honest-paas-boot-${stage.sha256.slice(0, 12)}`;
  expect(sent[3]).toMatchObject({ metadata: { name, namespace: "kube-public" }, binaryData: { "program.gz": stage.packed } });
  expect(sent[4]?.rules).toEqual([{ apiGroups: [""], resources: ["configmaps"], resourceNames: [name], verbs: ["get"] }]);
});
