import { expect, it } from "vitest";
import type { KubeClient } from "../../../../../../provider/clients/kube/client.js";
import type { ObjectKey } from "../../../../../../provider/clients/kube/object.js";
import { ok } from "../../../../../../provider/clients/kube/outcome.js";
import { awaitControllers } from "../../../../../../provider/cluster/components/cloud-controllers/readiness.js";
import { testClock } from "../../../../../support/harness/clock.js";

function waitFor(status: object) {
  const get = async (key: ObjectKey) => ok(key.name === "csi-controller" ? { metadata: { generation: 2 }, status } : undefined);
  const clock = testClock();
  const options = { clock, signal: new AbortController().signal, deadline: clock.now() + 3_600_000, log: () => undefined };
  return awaitControllers({ get } as unknown as KubeClient, options);
}
const rolling = { observedGeneration: 2, desiredNumberScheduled: 3, updatedNumberScheduled: 1 };

it("is content with one available pod of the current version", async () => {
  expect(await waitFor({ ...rolling, numberAvailable: 3 })).toEqual(ok(null));
});

it.each([
  ["only the old pods run", { ...rolling, numberAvailable: 2 }],
  ["the change was not seen yet", { ...rolling, observedGeneration: 1, numberAvailable: 3 }],
])("gives a reason instead of failing if %s", async (_, status) => {
  expect(await waitFor(status)).toEqual(ok(expect.stringContaining("logs daemonset/csi-controller")));
});
