// honest-paas demo --hosted: a management cluster and its tenant in one stack, with the tenant's volumes, load balancers and an addon.
import { afterAll, expect, it } from "vitest";
import { demoProject, leftovers } from "../support/clusters/demo-project.js";

const name = "e2e-hosted-demo";
const project = demoProject(name);

afterAll(() => project.destroy());

it("runs the control plane as a pod, and serves a volume, a load balancer and kubectl top", async () => {
  const { code, stdout, stderr } = await project.demo(["--hosted", "--full", "--workers", "1"]);
  expect(code, stdout + stderr).toBe(0);
  expect(stdout).toMatch(/nodes +1 Ready: e2e-hosted-demo-workers-/);
  expect(stdout).toMatch(/balancer +http:\/\/127\.0\.0\.1:\d+\/ responds "visit 1,/);
  expect(stdout).toMatch(/volume +claim honest-visits is mounted from disk-/);
  expect(stdout).toMatch(/e2e-hosted-demo-workers-\S+ +\d+m +\d+%/);
  expect(stdout).toContain(`the control plane runs as member-a-0 in namespace hcp-demo-${name}`);
});

it("changes nothing when it runs again, and the volume has kept the count", async () => {
  const { code, stdout, stderr } = await project.demo([]);
  expect(code, stdout + stderr).toBe(0);
  expect(stdout).toContain("No changes");
  expect(stdout).toContain('responds "visit 2,');
});

it("destroys the tenant and then its management cluster in one run of Terraform", async () => {
  const { stdout } = await project.demo(["destroy"]);
  expect(stdout).toMatch(/terraform +destroyed[\s\S]*leftovers +none/);
  expect([...(await leftovers(name)), ...(await leftovers(`${name}-mgmt`))]).toEqual([]);
});
