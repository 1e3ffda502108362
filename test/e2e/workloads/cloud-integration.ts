import { expect, it } from "vitest";
import { managerLeaseKey, managerName, managerReport } from "../../../provider/clients/kube/manager.js";
import { addressOf, ask, claim, diskOf, webDeployment, webService } from "../../support/clusters/cloud-workload.js";
import { run } from "../../support/clusters/demo-project.js";
import type { Scenario } from "./cluster.js";

const patiently = { timeout: 180_000, interval: 500 };
const controlPlane = "node-role.kubernetes.io/control-plane";

export const cloudIntegration: Scenario = {
  props: { cloudIntegration: {} },
  tests(cluster) {
    const { kubectl, name } = cluster;
    const owned = async (...args: string[]) =>
      (await run("docker", [...args, "-q", "--filter", `label=honest-paas.dev/cluster=${name}`])).stdout;
    let address = "";
    let worker = "";

    it("gives workers the cloud's provider ID and labels", async () => {
      const [node] = JSON.parse(await kubectl("get", "nodes", "-l", "honest-paas.dev/pool=general", "-o", "json")).items;
      worker = node.metadata.name;
      expect(node.spec.providerID).toMatch(/^local:\/\/i-[0-9a-f]{12}$/);
      expect(node.metadata.labels).toMatchObject({
        "topology.kubernetes.io/region": "local",
        "node.kubernetes.io/instance-type": "local.cpu2.mem2048",
      });
    });

    it("serves a pod with a volume through a load balancer", async () => {
      await cluster.create(claim("notes"), webDeployment("notes", { claim: "notes" }), webService("notes"));
      address = await addressOf(kubectl, "notes");
      await expect.poll(() => ask(address), patiently).toBe(`${worker}\n`);
      const { annotations } = JSON.parse(await kubectl("get", "service", "notes", "-o", "json")).metadata;
      expect(await ask(JSON.parse(annotations["honest-paas.dev/published"])[80])).toBe(`${worker}\n`);
    });

    it("plans no change while the disk is attached, and shows both in status", async () => {
      await cluster.expectEmptyPlan();
      const report = JSON.parse((await cluster.project.tool(["status", "--json"])).stdout).cloud_integration;
      expect(report.load_balancers).toContainEqual({ service: "default/notes", address });
      expect(report.volumes).toContainEqual(expect.objectContaining({ claim: "default/notes", id: await diskOf(kubectl, "notes") }));
    });

    it("moves the volume's data to another machine with its pod", async () => {
      const pod = { nodeSelector: { [controlPlane]: "" }, tolerations: [{ key: controlPlane, operator: "Exists" }] };
      await cluster.create(webDeployment("notes", { claim: "notes", pod }));
      await expect.poll(() => ask(address), patiently).toBe(`${worker}\n${name}-cp-a\n`);
    });

    it("keeps the manager below 100 MB", async () => {
      const lease = JSON.parse(await kubectl("-n", "kube-system", "get", "lease", managerLeaseKey(managerName).name, "-o", "json"));
      const { rssBytes } = managerReport(lease, Date.now());
      expect(rssBytes).toBeGreaterThan(0);
      expect(rssBytes).toBeLessThan(100e6);
    });

    it("deletes the load balancer with its Service and the disk with its claim", async () => {
      await kubectl("delete", "service/notes", "deployment/notes", "pvc/notes", "--timeout=120s");
      expect(await owned("ps", "-a", "--filter", "name=lb.default-notes")).toBe("");
      await expect.poll(() => kubectl("get", "pv", "-o", "jsonpath={.items[*].spec.claimRef.name}"), patiently).not.toContain("notes");
      expect(await owned("volume", "ls", "--filter", "name=disk.csi.")).toBe("");
    });
  },
};
