// Machines that are replaced, stopped and deleted.
import { expect, it } from "vitest";
import { must } from "../../support/clusters/user-project.js";
import { controlPlaneNodes, etcdctl, soon } from "../../support/openstack/cloud/checks.js";
import type { Server } from "../../support/openstack/cloud/control.js";
import { type Stage, underWriter } from "./stage.js";

const [first, second, third] = controlPlaneNodes;
const worker = "prod-web-a-0";

const volumesOf = (server: Server): readonly string[] => server["os-extended-volumes:volumes_attached"].map(({ id }) => id);

export function repairs(stage: Stage): void {
  const etcdMembers = async (): Promise<string> => (await must(stage.cloud.sh(first, etcdctl("member list")))).stdout;

  /** A member that had lost its data would have joined again under a new id. */
  async function expectReplacedWithVolume(name: string, change: () => Promise<void>): Promise<void> {
    const old = await stage.cloud.server(name);
    const members = await etcdMembers();
    await change();
    const replacement = await stage.cloud.server(name);
    expect(replacement.id).not.toBe(old.id);
    expect(volumesOf(old)).toHaveLength(1);
    expect(volumesOf(replacement)).toEqual(volumesOf(old));
    expect(await etcdMembers()).toBe(members);
  }

  async function stop(name: string): Promise<void> {
    await stage.cloud.member.send("POST", "compute", `/servers/${(await stage.cloud.server(name)).id}/action`, { "os-stop": null });
    await soon(async () => expect((await stage.cloud.server(name)).status).toBe("SHUTOFF"));
  }

  async function remove(name: string): Promise<void> {
    await stage.cloud.member.send("DELETE", "compute", `/servers/${(await stage.cloud.server(name)).id}`);
    await soon(async () => expect((await stage.cloud.servers()).map((server) => server.name)).not.toContain(name));
  }

  it("replaces a control plane machine on request, with its volume and without a failed write", async ({ skip }) => {
    skip(stage.project.interface !== "constructs", "the machines of honest_cluster have no Terraform address");
    const addresses = (await must(stage.project.terraform(["state", "list"]))).stdout;
    const [address] = /^openstack_compute_instance_v2\.\S*cp_b\S*$/m.exec(addresses) ?? [];
    await expectReplacedWithVolume(second, async () => {
      expect(await underWriter(stage, "replacement", () => stage.project.apply(`-replace=${address}`))).toMatchObject({ failedTwice: 0 });
    });
  });

  it("starts a stopped control plane server and a stopped worker", async () => {
    const ids = async (): Promise<readonly string[]> => (await stage.cloud.servers()).map(({ id }) => id);
    const before = await ids();
    await underWriter(stage, "stopped servers", async () => {
      await Promise.all([stop(third), stop(worker)]);
      await stage.project.apply();
    });
    expect(await ids()).toEqual(before);
  });

  it("recreates a deleted control plane server with its volume, and a deleted worker", () =>
    expectReplacedWithVolume(third, async () => {
      await underWriter(stage, "deleted servers", async () => {
        await Promise.all([remove(third), remove(worker)]);
        await stage.project.apply();
      });
    }));
}
