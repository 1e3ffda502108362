// One first apply that meets one fault after another. Each message names the cause, and the next apply continues.
import type { ChildProcess } from "node:child_process";
import { randomUUID } from "node:crypto";
import { expect, it } from "vitest";
import { must } from "../../support/clusters/user-project.js";
import { controlPlaneNodes, expectHealthy, soon } from "../../support/openstack/cloud/checks.js";
import type { Project } from "../../support/openstack/cloud/project.js";
import type { Stage } from "./stage.js";

const defaultCores = 20;

function setControlPlaneFlavor({ env }: Project, flavor: string): void {
  env.HONEST_CONTROL_PLANE_TYPE = flavor;
  env.TF_VAR_types = JSON.stringify({ control_plane: flavor, web: "m1.medium", batch: "m1.large" });
}

function setImage({ env }: Project, image: string): void {
  env.HONEST_IMAGE = image;
  env.TF_VAR_image = image;
}

/** The errors of an apply that must fail, on one line. */
async function failingApply(project: Project): Promise<string> {
  const { code, stdout, stderr, ms } = await project.attempt();
  console.log(`failed after ${Math.round(ms / 1000)} s:\n${stderr}`);
  expect(code, stdout.slice(-2000)).toBe(1);
  // as docs/guides/managed.md says after a failed create
  if (project.interface === "honest_cluster") await project.terraform(["untaint", "honest_cluster.this"]);
  return stderr.replace(/\s+/g, " ");
}

/**
 * Nova may accept a create and fail it later. The OpenStack provider then gives only the server's ID, so users of the constructs look the
 * reason up, as docs/clouds/openstack.md says.
 */
async function expectServersToFail({ cloud, project }: Stage, reason: RegExp): Promise<void> {
  const errors = await failingApply(project);
  const failed = project.interface === "constructs" ? [...errors.matchAll(/instance \((\S+)\) to become ready/g)] : [];
  if (failed.length === 0) expect(errors).toMatch(reason);
  for (const [, id] of failed)
    expect(await cloud.member.get("compute", `/servers/${id}`)).toMatchObject({
      server: { fault: { message: expect.stringMatching(reason) } },
    });
}

/** Ends with a healthy cluster. */
export function faults(stage: Stage): void {
  const setCores = (cores: number): Promise<unknown> =>
    stage.cloud.admin.send("PUT", "compute", `/os-quota-sets/${stage.cloud.member.projectId}`, { quota_set: { cores } });

  it("reports a load balancer in ERROR", async ({ onTestFinished }) => {
    const { cloud, project } = stage;
    // Octavia finds the amphorae's image by this tag
    const [image] = await cloud.admin.list("image", "/images?name=amphora", "images");
    await cloud.admin.send("DELETE", "image", `/images/${image?.id}/tags/amphora`);
    onTestFinished(() => cloud.admin.send("PUT", "image", `/images/${image?.id}/tags/amphora`));
    // no machine boots before the quota's test
    setControlPlaneFlavor(project, "m1.missing");
    expect(await failingApply(project)).toMatch(/loadbalancer.*ERROR/);
    // Terraform keeps a failed object as tainted; honest_cluster deletes it
    const left = project.interface === "constructs" ? [{ provisioning_status: "ERROR" }] : [];
    expect(await cloud.member.list("load-balancer", "/lbaas/loadbalancers", "loadbalancers")).toMatchObject(left);
  });

  it("names a flavor that does not exist", async () => {
    expect(await failingApply(stage.project)).toMatch(/flavor.*m1\.missing/i);
  });

  it("reports an image that does not exist", async () => {
    setControlPlaneFlavor(stage.project, "m1.medium");
    setImage(stage.project, randomUUID());
    expect(await failingApply(stage.project)).toContain("Can not find requested image");
  });

  it("names a quota that runs out in mid-apply", async ({ onTestFinished }) => {
    setImage(stage.project, stage.cloud.image);
    // the constructs have created the workers by now; one of the three control plane nodes still fits
    const { limits } = await stage.cloud.member.send<{ limits: { absolute: { totalCoresUsed: number } } }>("GET", "compute", "/limits");
    await setCores(limits.absolute.totalCoresUsed + 2);
    onTestFinished(async () => void (await setCores(defaultCores)));
    await expectServersToFail(stage, /Quota exceeded for cores/);
  });

  it("names a lack of hosts for the flavor", async ({ onTestFinished }) => {
    const { admin } = stage.cloud;
    const flavor = (await admin.list("compute", "/flavors", "flavors")).find(({ name }) => name === "m1.medium");
    const specs = `/flavors/${flavor?.id}/os-extra_specs`;
    const trait = "trait:HW_GPU_API_VULKAN";
    await admin.send("POST", "compute", specs, { extra_specs: { [trait]: "required" } });
    onTestFinished(() => admin.send("DELETE", "compute", `${specs}/${trait}`));
    await expectServersToFail(stage, /No valid host was found/);
  });

  it("continues after Terraform is killed, and needs no metadata service", async ({ onTestFinished }) => {
    const { cloud, project } = stage;
    // requests to the metadata address now hang in the router's proxy
    await cloud.control("stop", "nova-metadata");
    onTestFinished(() => cloud.control("start", "nova-metadata"));
    let terraform: ChildProcess | undefined;
    const killed = project.attempt([], {
      started(child) {
        terraform = child;
      },
    });
    // Terraform now waits for the nodes. With the constructs, it would lose an object that it is creating when it is killed.
    const booting = soon(async () => {
      for (const name of controlPlaneNodes) await must(cloud.sh(name, "systemctl is-active honest-etcd"));
      return undefined;
    });
    const ended = await Promise.race([booting, killed]);
    expect(ended?.stderr, "the apply ended before it could be killed").toBeUndefined();
    terraform?.kill("SIGKILL");
    expect((await killed).code).toBe(-1);

    await project.apply();
    await expectHealthy(cloud, project);
    await project.expectEmptyPlan();
    expect((await must(project.cli("status"))).stdout).toContain("prod-cp-a");
  });
}
