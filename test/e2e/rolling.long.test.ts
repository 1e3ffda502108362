// Rolling updates of three control plane nodes, in each way that Terraform can be run or interrupted, while a client writes and the running
// machines are counted. The steps build on each other, in order.
import type { ChildProcess } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { ChangedCluster } from "../support/clusters/changed-cluster.js";
import { type Finished, run } from "../support/clusters/demo-project.js";

const name = "e2e-roll";
const version = "1.36.3";
const cluster = new ChangedCluster(name, 3, 1, version);
const [a, b, c] = ["a", "b", "c"].map((letter) => `${name}-cp-${letter}`) as [string, string, string];

/** The default image under another name. */
const image = "honest-paas-e2e-image:1";

beforeAll(async () => {
  await cluster.make();
  await cluster.must(run("docker", ["tag", `honest-paas/machine:${version}`, image]));
}, 900_000);
afterAll(async () => {
  await cluster.close();
  await cluster.must(run("docker", ["rmi", image]));
}, 300_000);

const flat = ({ stdout, stderr }: Finished): string => (stdout + stderr).replace(/[│╷╵\s]+/g, " ");
const sleep = (ms: number): Promise<void> => new Promise((wake) => setTimeout(wake, ms));
const apply = (args: readonly string[] = [], started?: (child: ChildProcess) => void): Promise<Finished> =>
  cluster.project.terraform(["apply", "-auto-approve", "-no-color", "-input=false", ...args], started ? { started } : {});
const converge = async (): Promise<void> => {
  await cluster.must(cluster.project.tool(["converge", "--yes"], { timeoutMs: 900_000 }));
};
const machineIds = async (): Promise<Readonly<Record<string, string>>> =>
  Object.fromEntries((await cluster.nodes()).filter((node) => node.controlPlane).map((node) => [node.name, node.machineId]));
const running = async (): Promise<readonly string[]> =>
  (await run("docker", ["ps", "--format", "{{.Names}}", "--filter", `name=^${name}-cp-`])).stdout.split("\n").filter(Boolean);

/** Runs it beside a client; afterwards the cluster is whole, the same, and never had fewer machines than `least`. */
async function unharmed(what: string, least: number, change: () => Promise<void>): Promise<void> {
  let fewest = 3;
  let looking = true;
  const looks = (async () => {
    for (; looking; await sleep(500)) fewest = Math.min(fewest, (await running()).length);
  })();
  const begun = Date.now();
  const { written } = await cluster
    .during(async () => {
      await change();
      await cluster.whole();
      await cluster.emptyPlan();
    })
    .finally(() => {
      looking = false;
    });
  await looks;
  console.log(`${what}: ${Math.round((Date.now() - begun) / 1000)} s, never fewer than ${fewest} machines; ${JSON.stringify(written)}`);
  expect(written.lost).toEqual([]);
  expect(written.failedTwice).toBe(0);
  expect(fewest).toBeGreaterThanOrEqual(least);
  await cluster.isTheSame();
}

/** The processes that this one has started: of terraform those of its providers. */
const startedBy = (parent: number): readonly number[] =>
  readdirSync("/proc")
    .filter((entry) => /^\d+$/.test(entry))
    .flatMap((entry) => {
      try {
        return Number(/\) \S+ (\d+)/.exec(readFileSync(`/proc/${entry}/stat`, "utf8"))?.[1]) === parent ? [Number(entry)] : [];
      } catch (cause) {
        // it has ended between the list and the look
        if (["ENOENT", "ESRCH"].includes((cause as NodeJS.ErrnoException).code ?? "")) return [];
        throw cause;
      }
    });

/** Until the machine is another than that, and runs. */
async function successorOf(machine: string, before: string): Promise<void> {
  for (const end = Date.now() + 120_000; Date.now() < end; await sleep(300)) {
    const found = await run("docker", ["inspect", "-f", "{{.Id}} {{.State.Running}}", machine]);
    if (found.code === 0 && !found.stdout.startsWith(before) && found.stdout.trim().endsWith("true")) return;
  }
  throw new Error(`${machine} got no successor`);
}
const containerOf = async (machine: string): Promise<string> =>
  (await cluster.must(run("docker", ["inspect", "-f", "{{.Id}}", machine]))).stdout.trim();

const imagesOf = async (...machines: readonly string[]): Promise<readonly string[]> =>
  (await cluster.must(run("docker", ["inspect", "-f", "{{.Config.Image}}", ...machines]))).stdout.trim().split("\n");

const certName = "api.example.com";
/** The value of max-pods that all three nodes get. Later edits are reverted to it, which spares two replacements each. */
const settled = "70";
const maxPods = (value: string, more: object = {}): Promise<void> =>
  cluster.want(version, {
    controlPlane: { componentFlags: { "kubelet.max-pods": value } },
    more: { access: { certNames: [certName] }, ...more },
  });

/** Applies a change, calls `sabotage` once the first machine is replaced, and presses Ctrl-C while Terraform waits for its Node. */
async function interruptedApply(sabotage: () => Promise<unknown> = async () => undefined): Promise<void> {
  // it may have been deleted
  const first = await containerOf(a).catch(() => "none");
  let stopped: Promise<unknown> = Promise.resolve();
  const cut = await apply([], (child) => {
    stopped = successorOf(a, first)
      .then(sabotage)
      .then(() => sleep(30_000))
      .then(() => child.kill("SIGINT"));
  });
  await stopped;
  expect(cut.code).not.toBe(0);
}

describe("rolling updates of three control plane nodes", () => {
  const other = { instanceType: "local.cpu2.mem2304", image };
  const window = (hour: number, durationHours: number) => ({ upgradePolicy: { maintenanceWindow: { hour, durationHours } } });

  it("wait for the maintenance window", async () => {
    const before = await machineIds();
    const closed = window((new Date().getUTCHours() + 6) % 24, 1);
    await cluster.want(version, { more: closed });
    await cluster.must(apply());
    await cluster.want(version, { controlPlane: other, more: closed });
    await cluster.must(apply());
    expect(flat(await cluster.plan())).toContain("the maintenance window is closed; it opens at");
    const refused = await cluster.project.tool(["converge", "--yes"], { timeoutMs: 300_000 });
    expect(refused.code, flat(refused)).toBe(2);
    // this apply only records the new window
    await cluster.want(version, { controlPlane: other, more: window(0, 24) });
    await cluster.must(apply());
    expect(await machineIds()).toEqual(before);
  });

  it("bring another machine type and image with -parallelism=1, name the order in each plan, and leave the worker alone", async () => {
    const workers = async () => (await cluster.nodes()).filter((node) => !node.controlPlane);
    const before = await workers();
    await unharmed("machine type and image, -parallelism=1", 2, async () => {
      for (const words of [
        new RegExp(`updating ${a} now; ${b}, ${c} are queued`),
        new RegExp(`updating ${b} now; ${c} is queued`),
        // no node is queued, so there is no warning
        /honest_local_machine\.\S*cp_c_machine\S* must be replaced/,
      ]) {
        expect(flat(await cluster.plan())).toMatch(words);
        await cluster.must(apply(["-parallelism=1"]));
      }
    });
    expect(await imagesOf(a, b, c)).toEqual([image, image, image]);
    expect(await workers()).toEqual(before);
  }, 900_000);

  it("lose only the first machine to a missing image, until the next apply", () =>
    unharmed("missing image", 2, async () => {
      await cluster.want(version, { controlPlane: { ...other, image: "honest-paas-e2e-image:none" } });
      const refused = await apply();
      expect(refused.code).not.toBe(0);
      expect(flat(refused)).toContain("honest-paas-e2e-image:none");
      expect(await imagesOf(b, c)).toEqual([image, image]);
      await cluster.want(version, { controlPlane: other });
      await cluster.must(apply());
    }));

  it("bring a kubelet flag and a certificate name with in_one_apply, one node at a time", async () => {
    const once = { upgradePolicy: { roll: "in_one_apply" } };
    await cluster.want(version, { controlPlane: other, more: once });
    await cluster.must(apply());
    await maxPods(settled, once);
    await unharmed("in one apply", 2, async () => void (await cluster.must(apply())));
    const nodes = await cluster.must(cluster.project.kubectl(["get", "nodes", a, b, c, "-o", "jsonpath={.items[*].status.capacity.pods}"]));
    expect(nodes.stdout.split(" ")).toEqual([settled, settled, settled]);
    for (const machine of [a, b, c]) {
      const script = "openssl s_client -connect localhost:6443 </dev/null 2>/dev/null | openssl x509 -noout -ext subjectAltName";
      expect((await cluster.must(run("docker", ["exec", machine, "sh", "-c", script]))).stdout, machine).toContain(certName);
    }
    await maxPods(settled);
    await cluster.must(apply());
  }, 900_000);

  it("remove no node for a saved or unrefreshed plan while a peer is off, and then start the peer", async () => {
    await maxPods("61");
    const before = await machineIds();
    await unharmed("saved plan, no refresh, a machine off", 2, async () => {
      const saved = await cluster.project.terraform(["plan", "-no-color", "-input=false", "-out=saved"]);
      expect(saved.code, flat(saved)).toBe(0);
      await cluster.must(run("docker", ["stop", "-t", "1", c]));
      // each waits for the one that is off, at most a quarter of an hour, and is not waited for
      const soon = (child: ChildProcess): void => {
        const timer = setTimeout(() => child.kill("SIGINT"), 40_000);
        child.on("close", () => clearTimeout(timer));
      };
      const late = await cluster.project.terraform(["apply", "-no-color", "-input=false", "saved"], { started: soon });
      expect(late.code).not.toBe(0);
      expect(flat(late)).toMatch(new RegExp(`Cannot safely remove node ${a}.*etcd member ${c} is unreachable`));
      const unread = await apply(["-refresh=false"], soon);
      expect(unread.code).not.toBe(0);
      expect(flat(unread)).toMatch(new RegExp(`Cannot safely remove node ${a}.*etcd member ${c} is unreachable`));
      await maxPods(settled);
      await converge();
    });
    expect(await machineIds()).toEqual(before);
  }, 900_000);

  it("touch only the first machine through a killed provider, a replacement deleted while it boots, a bad edit and its revert", async () => {
    const before = await machineIds();
    await maxPods("62");
    await unharmed("provider killed, successor deleted, bad edit reverted", 2, async () => {
      const first = await containerOf(a);
      let killed: Promise<number> = Promise.resolve(0);
      const cut = await apply([], (child) => {
        killed = successorOf(a, first).then(() => {
          const providers = startedBy(child.pid ?? 0);
          for (const provider of providers) process.kill(provider, "SIGKILL");
          return providers.length;
        });
      });
      expect(await killed).toBeGreaterThan(0);
      expect(cut.code).not.toBe(0);
      await cluster.must(apply());

      await maxPods("63");
      await interruptedApply(() => cluster.must(run("docker", ["rm", "-f", a])));
      // the kubelet refuses to start with this value
      await maxPods("wrong");
      await interruptedApply();
      await maxPods(settled);
      await converge();
    });
    const after = await machineIds();
    expect([after[b], after[c]]).toEqual([before[b], before[c]]);
    expect(after[a]).not.toBe(before[a]);
  }, 1_500_000);
});
