import { beforeEach, expect, it } from "vitest";
import { writeMarker } from "../../../../../provider/clients/kube/marker.js";
import { teardown } from "../../../../../provider/cluster/components/teardown.js";
import { FakeStorageApi } from "../../../../support/fakes/kube/storage-api.js";
import { testClock } from "../../../../support/harness/clock.js";

let api: FakeStorageApi;
beforeEach(async () => {
  api = new FakeStorageApi();
  await writeMarker(api.client, { complete: true, tornDown: false, uid: "u", cni: null });
});

/** Stops the wait as soon as its progress message matches `until`. */
function destroy(volumes: "keep" | "delete", until?: RegExp) {
  const stop = new AbortController();
  const log = (message: string) => void (until?.test(message) && stop.abort());
  return teardown(api.client, { volumes, clock: testClock(0), deadline: 4_000, signal: stop.signal, log, everyMs: 1 });
}

it("deletes claims in use, the pods that hold them and the volumes, and spares other pods", async () => {
  api.addWorkload({ name: "db-0", stateful: true });
  api.addWorkload({ name: "web", stateful: false });
  api.addClaim("report");
  api.addPod("finished-job", "report");
  api.addPod("csi-controller");
  expect(await destroy("delete")).toBeUndefined();
  expect(["PersistentVolumeClaim", "PersistentVolume", "Pod"].map(api.names)).toEqual([[], [], ["csi-controller"]]);
});

it("lets no StatefulSet create a new disk while the admission policy loads", async () => {
  api.addWorkload({ name: "db-0", stateful: true });
  expect(await destroy("delete")).toBeUndefined();
  expect(api.provisioned).toBe(1);
});

it("touches nothing when volumes are kept", async () => {
  api.addWorkload({ name: "db-0", stateful: true });
  expect(await destroy("keep")).toBeUndefined();
  expect(["PersistentVolumeClaim", "Pod", "ValidatingAdmissionPolicy"].map(api.names)).toEqual([["db-0"], ["db-0"], []]);
});

it("does not wait for volumes that Kubernetes will not delete", async () => {
  api.addClaim("archive", "Retain");
  const volume = (name: string, claimRef: object, phase: string) =>
    api.put({
      apiVersion: "v1",
      kind: "PersistentVolume",
      metadata: { name },
      spec: { persistentVolumeReclaimPolicy: "Delete", claimRef },
      status: { phase },
    });
  volume("reserved", { name: "later" }, "Available");
  volume("static-nfs", { uid: "gone" }, "Failed");
  expect(await destroy("delete")).toBeUndefined();
  expect(api.names("PersistentVolume")).toEqual(["pv-1", "reserved", "static-nfs"]);
});

it("names a volume that the driver has not deleted, and waits for it again in the next destroy", async () => {
  api.addClaim("data");
  api.driverWorks = false;
  const left = await destroy("delete", /storage driver/);
  expect(left?.failure.message).toMatch(/PersistentVolume pv-1.*persistentVolumeReclaimPolicy to Retain/);
  expect(api.names("PersistentVolumeClaim")).toEqual([]);
  api.driverWorks = true;
  expect(await destroy("delete")).toBeUndefined();
  expect(api.names("PersistentVolume")).toEqual([]);
});
