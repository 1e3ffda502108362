// Three control planes and two workers of the default version: a bootstrap in two steps, an interrupted first run that
// resumes, one etcd member per machine, the smoke test, reboot of everything, nothing left at the end.
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { defaultVersion as version } from "../../provider/clients/mirror/versions.js";
import type { SmokeReport } from "../../provider/cluster/health/smoke/result.js";
import { demoProject, eventually, leftovers, run } from "../support/clusters/demo-project.js";

const name = "e2e-three";
const project = demoProject(name);
const wanted = ["--control-planes", "3", "--workers", "2", "--version", version];

async function expectEmptyPlan(): Promise<void> {
  const plan = await project.terraform(["plan", "-detailed-exitcode", "-no-color", "-input=false"]);
  expect(plan.code, plan.stdout + plan.stderr).toBe(0);
}

async function etcdMembers(): Promise<readonly string[]> {
  const listed = await run("docker", [
    "ps",
    "--format",
    "{{.Names}}",
    "--filter",
    `label=honest-paas.dev/cluster=${name}`,
    "--filter",
    "label=honest-paas.dev/kind=machine",
  ]);
  const first = listed.stdout.split("\n").find((row) => /-cp-/.test(row)) ?? "";
  const pki = "/etc/kubernetes/pki/etcd";
  const got = await run("docker", [
    "exec",
    first,
    "etcdctl",
    `--cacert=${pki}/ca.crt`,
    `--cert=${pki}/healthcheck-client.crt`,
    `--key=${pki}/healthcheck-client.key`,
    "member",
    "list",
    "-w",
    "json",
  ]);
  if (got.code !== 0) throw new Error(got.stderr);
  return (JSON.parse(got.stdout) as { members: { name: string; isLearner?: boolean }[] }).members.map((m) => m.name).sort();
}

async function smoke(...flags: readonly string[]): Promise<{ code: number; log: string; report: SmokeReport }> {
  const stack = join(project.dir, ".honest", "demo");
  const ran = await run(process.execPath, ["dist/cli/honest-paas.js", "smoke", "--stack", stack, "--json", "--timeout", "8m", ...flags]);
  if (ran.stdout === "") throw new Error(`smoke: ${ran.stderr}`);
  return { code: ran.code, log: ran.stderr, report: JSON.parse(ran.stdout) as SmokeReport };
}

beforeAll(async () => {
  // ended in the middle of the apply, as by a closed laptop; the second run has to finish what the first began
  const cut = await project.demo(wanted, { started: (child) => setTimeout(() => child.kill("SIGKILL"), 25_000) });
  expect(cut.code).not.toBe(0);
  const made = await project.demo(wanted);
  if (made.code !== 0) throw new Error(`demo: ${made.stdout}\n${made.stderr}`);
}, 900_000);

afterAll(async () => {
  await project.destroy();
  expect(await leftovers(name)).toEqual([]);
}, 300_000);

describe("3 control plane nodes, 2 workers", () => {
  it("is one cluster of three etcd members and five Ready nodes, and the second plan is empty", async () => {
    const nodes = await eventually("5 nodes Ready", 120, async () => {
      const all = await project.nodes();
      return all.length === 5 && all.every((n) => n.ready) ? all : undefined;
    });
    expect(nodes.filter((n) => n.controlPlane)).toHaveLength(3);
    expect(nodes.every((n) => n.version === `v${version}`)).toBe(true);
    expect(await etcdMembers()).toEqual(["a", "b", "c"].map((letter) => `${name}-cp-${letter}`));
    await expectEmptyPlan();
  });

  it("passes the smoke test, which finds a bypassed metadata guard and leaves nothing", async () => {
    const healthy = await smoke();
    expect(healthy.code, healthy.log).toBe(0);
    expect(healthy.report.nodes_tested).toHaveLength(5);
    // The demo has neither egress nor a backup target.
    expect(healthy.report.checks.filter((c) => c.status !== "passed").map((c) => c.name)).toEqual(["outside-dns", "snapshot"]);

    // A rule that jumps over the guard, since the agent would restore deleted rules before the check ran.
    const machine = await machineOf("cp-c");
    const rule = (verb: string) =>
      run("docker", ["exec", machine, "ip", "rule", verb, "pref", "5", "to", "169.254.0.0/16", "goto", "32766"]);
    expect((await rule("add")).code).toBe(0);
    const broken = await smoke("--only", "metadata-guard").finally(() => rule("del"));
    expect(broken.code, broken.log).toBe(2);
    expect(broken.report.checks.flatMap((c) => c.problems)).toMatchObject([{ code: "guard-missing", nodes: [`${name}-cp-c`] }]);

    const namespaces = await project.kubectl(["get", "namespaces", "-o", "name"]);
    expect(namespaces.stdout).toContain("namespace/kube-system");
    expect(namespaces.stdout).not.toContain("honest-smoke");
  });

  it("keeps its identity and data over a reboot of every machine", async () => {
    const uid = await project.kubectl(["get", "namespace", "kube-system", "-o", "jsonpath={.metadata.uid}"]);
    expect((await project.kubectl(["create", "configmap", "sentinel", "--from-literal=value=kept"])).code).toBe(0);
    const listed = await run("docker", [
      "ps",
      "-q",
      "--filter",
      `label=honest-paas.dev/cluster=${name}`,
      "--filter",
      "label=honest-paas.dev/kind=machine",
    ]);
    expect((await run("docker", ["restart", ...listed.stdout.split("\n").filter(Boolean)])).code).toBe(0);
    await eventually("API and nodes back", 240, async () => {
      const all = await project.nodes();
      return all.length === 5 && all.every((n) => n.ready) ? true : undefined;
    });
    // The Nodes are still Ready from before the reboot, and the load balancer may pick an API server that is still starting.
    const read = (...args: string[]) =>
      eventually(`kubectl get ${args.join(" ")}`, 120, async () => {
        const done = await project.kubectl(["get", "--ignore-not-found", ...args]);
        if (done.code !== 0) throw new Error(done.stderr);
        return done;
      });
    expect((await read("namespace", "kube-system", "-o", "jsonpath={.metadata.uid}")).stdout).toBe(uid.stdout);
    expect((await read("configmap", "sentinel", "-o", "jsonpath={.data.value}")).stdout).toBe("kept");
    expect(await etcdMembers()).toHaveLength(3);
    await expectEmptyPlan();
  });

  it("survives the loss of one control-plane machine: the API answers and an apply brings the member back with its disk", async () => {
    const before = await etcdMembers();
    expect((await run("docker", ["rm", "-f", await machineOf("cp-b")])).code).toBe(0);
    await eventually("API answers without it", 20, async () =>
      (await project.kubectl(["get", "--raw", "/readyz"])).code === 0 ? true : undefined,
    );
    const done = await project.terraform(["apply", "-auto-approve", "-no-color", "-input=false"]);
    expect(done.code, done.stdout + done.stderr).toBe(0);
    await eventually("5 nodes Ready", 120, async () => {
      const all = await project.nodes();
      return all.length === 5 && all.every((n) => n.ready) ? true : undefined;
    });
    expect(await etcdMembers()).toEqual(before);
    await expectEmptyPlan();
  });
});

async function machineOf(suffix: string): Promise<string> {
  const listed = await run("docker", [
    "ps",
    "--format",
    "{{.Names}}",
    "--filter",
    `label=honest-paas.dev/cluster=${name}`,
    "--filter",
    "label=honest-paas.dev/kind=machine",
  ]);
  return listed.stdout.split("\n").find((row) => row.includes(suffix)) ?? "";
}
