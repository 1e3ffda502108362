// Assertions on the cluster of a demo project.
import { expect } from "vitest";
import { type DemoProject, eventually, run } from "./demo-project.js";

export function demoChecks(project: DemoProject, name: string) {
  async function expectEmptyPlan(): Promise<void> {
    const plan = await project.terraform(["plan", "-detailed-exitcode", "-no-color", "-input=false"]);
    expect(plan.code, plan.stdout + plan.stderr).toBe(0);
  }

  async function kubectl(...args: string[]): Promise<string> {
    const done = await project.kubectl(args);
    // The load balancer ends the connections to an API server that fails its health checks, and only its log says so.
    const balancer = done.code === 0 ? "" : (await run("docker", ["logs", "--timestamps", "--tail=10", `${name}-api`])).stderr;
    expect(done.code, `kubectl ${args.join(" ")}: ${done.stderr}${balancer}`).toBe(0);
    return done.stdout;
  }

  const workers = async (): Promise<readonly string[]> => (await project.nodes()).filter((n) => !n.controlPlane).map((n) => n.name);
  const ready = (count: number, seconds = 120) =>
    eventually(`${count} nodes Ready`, seconds, async () => {
      const nodes = await project.nodes();
      return nodes.length === count && nodes.every((n) => n.ready && !n.unschedulable) ? nodes : undefined;
    });

  return { expectEmptyPlan, kubectl, ready, workers };
}
