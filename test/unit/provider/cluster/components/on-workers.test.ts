import { expect, it } from "vitest";
import { cloudObjects } from "../../../../../provider/cluster/components/cloud-controllers/objects.js";
import { onWorkers } from "../../../../../provider/cluster/components/on-workers.js";

it("runs the cloud's controllers on one fixed worker, with keys instead of a role, and leaves the node plugin everywhere", () => {
  const credentials = { access_key_id: "id", secret_access_key: "secret" };
  const volumes = { defaultClass: true, type: null };
  const input = { cloud: "aws", cluster: "demo", loadBalancers: true, volumes, settings: { region: "eu-central-1" }, credentials } as const;
  const workloads = onWorkers(cloudObjects(input, "1.36.3")).filter(({ kind }) => ["Deployment", "DaemonSet"].includes(kind));
  expect(workloads.map(({ kind, metadata }) => `${kind} ${metadata.name}`)).toEqual([
    "Deployment cloud-controller-manager",
    "Deployment csi-controller",
    "DaemonSet csi-node",
  ]);
  for (const controller of workloads.slice(0, 2)) {
    expect(controller.spec).toMatchObject({ replicas: 1, template: { spec: { hostNetwork: false } } });
    expect(JSON.stringify(controller)).toMatch(/AWS_SECRET_ACCESS_KEY.*honest-paas.dev\/elastic/);
    expect(JSON.stringify(controller)).not.toContain("control-plane");
  }
});
