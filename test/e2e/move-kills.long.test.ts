// Terraform, the agents and the learner are killed during a move. It finishes without them, and is then reversed from where it stands.
// HONEST_KEEP: as in move.long.test.ts.
import type { ChildProcess } from "node:child_process";
import { join } from "node:path";
import { afterAll, beforeAll, expect, it } from "vitest";
import { hostedNamespace } from "../../constructs/spec/hosted-names.js";
import { run } from "../support/clusters/demo-project.js";
import { must } from "../support/clusters/user-project.js";
import { type Management, managementCluster } from "../support/hosted/management.js";
import { accessOf, expectMembers, movingProps, runMove, underLoad } from "../support/hosted/move.js";
import { shardIn, type TestShard } from "../support/hosted/shard.js";
import { baseProps, merged, workloadCluster } from "./workloads/cluster.js";

const keep = process.env.HONEST_KEEP;
const cluster = workloadCluster("e2e-move1", keep && join(keep, "1"));
const { project, name } = cluster;
const namespace = hostedNamespace("move-east", name);
const patiently = { timeout: 480_000, interval: 500 };
let management: Management;
let shard: TestShard;

beforeAll(async () => {
  management = await managementCluster();
  shard = await shardIn(management, "move-east", {}, keep && join(keep, "move-east"));
  await cluster.change(merged(baseProps, { vpcConfig: { cidr: "10.91.1.0/24" } }));
});

afterAll(async () => {
  if (keep) return;
  await cluster.destroy();
  await shard.close();
  await management.close();
});

const inNamespace = (...args: string[]): Promise<string> => management.cluster.kubectl("-n", namespace, ...args).catch(String);

/** Waits until that container of the member runs, and kills it. */
async function killContainer(container: string): Promise<void> {
  const node = await inNamespace("get", "pod", "member-a-0", "-o", "jsonpath={.spec.nodeName}");
  const find = `crictl ps -q --name '^${container}$' --label io.kubernetes.pod.namespace=${namespace}`;
  await must(
    run("docker", ["exec", node, "sh", "-c", `until id=$(${find}) && [ -n "$id" ]; do sleep 0.2; done; crictl stop --timeout 0 $id`]),
  );
}

/** Kills the machine's agent the first time that it logs each step, until it has left etcd. Returns those steps. */
async function killAgentAtEachStep(): Promise<readonly string[]> {
  const script = `seen=" "; journalctl -fu honest-agent -n 0 -o cat | while read -r word step rest; do
    [ "$word" = migration: ] || continue
    [ "$step $rest" = "outside not a member" ] && { echo left; kill 0; }
    case "$step" in record|add|promote|claim|drain|transfer|leave) ;; *) continue ;; esac
    case "$seen" in *" $step "*) continue ;; esac
    seen="$seen$step "; echo "$step"; systemctl kill --signal=KILL honest-agent
  done`;
  // In a session of its own, so that "kill 0" ends only this pipeline.
  const { stdout } = await run("docker", ["exec", `${name}-cp-a`, "setsid", "-w", "sh", "-c", script], { timeoutMs: 900_000 });
  return stdout.trim().split("\n");
}

it("finishes without Terraform, although both agents and the learner are killed", async () => {
  await underLoad(accessOf(cluster), async () => {
    const agentKills = killAgentAtEachStep();
    await project.synth(merged(cluster.props(), movingProps(null, shard)));
    let terraform: ChildProcess | undefined;
    const args = ["apply", "-auto-approve", "-no-color", "-input=false"];
    const applying = project.terraform(args, { started: (child) => (terraform = child) });
    await expect.poll(() => inNamespace("get", "configmap", "move", "-o", "jsonpath={.data.state}"), patiently).toBe("moving");
    terraform?.kill("SIGKILL");
    await applying;
    await killContainer("etcd");
    await killContainer("agent");
    expect(await agentKills).toEqual(expect.arrayContaining(["add", "promote", "claim", "drain", "left"]));
    await expect.poll(() => inNamespace("logs", "member-a-0", "-c", "agent"), patiently).toContain("migration: done");
  });
}, 1_200_000);

it("refuses the configuration from before, which would delete the only member", async () => {
  await project.synth(cluster.props());
  const plan = await project.terraform(["plan", "-no-color", "-input=false"]);
  expect(plan.stderr).toContain("Code: move-unfinished");
});

it("is reversed: the machine that left joins again", async () => {
  await underLoad(accessOf(cluster), () => runMove(cluster, shard, null));
  await expectMembers(cluster, [`${name}-cp-a`]);
  expect(await inNamespace("get", "pods", "-o", "name")).toBe("");
}, 1_200_000);
