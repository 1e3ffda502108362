// A restore of etcd, which replaces all control plane machines at once.
import { createHash } from "node:crypto";
import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, it } from "vitest";
import { identityOf } from "../../support/clusters/identity.js";
import { soon as minutesFromNow } from "../../support/clusters/restore-cluster.js";
import { must } from "../../support/clusters/user-project.js";
import { controlPlaneNodes, etcdctl, expectHealthy, expectSmokePasses } from "../../support/openstack/cloud/checks.js";
import { gateway } from "../../support/openstack/cloud/control.js";
import { addToCluster } from "../../support/openstack/cloud/project.js";
import type { Stage } from "./stage.js";

export function restore(stage: Stage): void {
  it("restores a snapshot, which loses only what was written after it", async ({ onTestFinished }) => {
    const { cloud, project } = stage;
    const client = await project.client();
    onTestFinished(() => client.close());
    const identity = await identityOf(client);
    await project.kubectl(["create", "configmap", "before-snapshot"]);
    const saved = await must(cloud.sh(controlPlaneNodes[0], `${etcdctl("snapshot save /root/snapshot.db")} >&2; base64 /root/snapshot.db`));
    const snapshot = Buffer.from(saved.stdout, "base64");
    await project.kubectl(["create", "configmap", "after-snapshot"]);
    const server = createServer((_, response) => response.end(snapshot)).listen(0, gateway);
    onTestFinished(() => void server.close());
    await once(server, "listening");

    const url = `http://${gateway}:${(server.address() as AddressInfo).port}/snapshot.db`;
    const sha256 = createHash("sha256").update(snapshot).digest("hex");
    addToCluster(project, {
      constructs: `restore: { number: 1, sha256: "${sha256}", url: "${url}", notAfter: "${minutesFromNow(120)}" },`,
      honest_cluster: `restore = { number = 1, sha256 = "${sha256}", url = "${url}", not_after = "${minutesFromNow(120)}" }`,
    });
    await project.apply();
    await expectHealthy(cloud, project);
    expect((await project.kubectl(["get", "configmaps", "-o", "name"])).match(/\w+-snapshot/g)).toEqual(["before-snapshot"]);
    expect(JSON.parse(await identityOf(client))).toEqual({ ...JSON.parse(identity), numbers: [1] });
    await project.expectEmptyPlan();
  });

  it("passes the smoke test after the restore", () => expectSmokePasses(stage.project));
}
