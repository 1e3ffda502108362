// Compares the warm demo with a plain kubeadm script on the same machines, in alternating runs. Also times a second demo run,
// a plan without changes, kubectl calls and a destroy. Everything is deleted afterwards, even after an interrupt.
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { manifests } from "../../provider/cli/demo/workload.js";
import type { KubeObject } from "../../provider/clients/kube/object.js";
import { componentsOf, defaultVersion } from "../../provider/clients/mirror/versions.js";
import { kubeRouter } from "../../provider/cluster/components/kube-router.js";
import { type Figures, figures, ratios, word } from "./figures.js";
import { type KubectlTimes, timeKubectl } from "./kubectl.js";
import { output } from "./process.js";
import type { Section, Tools } from "./section.js";
import { table } from "./table.js";

const root = resolve(import.meta.dirname, "../..");
/** Fixed, so that the next run finds and removes what a killed one has left. */
const folder = join(root, ".honest/bench");
const name = process.env.HONEST_DEMO_NAME || "bench";
const bareName = `${name}-bare`;
const workers = 2;
const bareScript = join(import.meta.dirname, "bare.sh");

interface Stage {
  readonly name: string;
  readonly seconds: Figures;
}
export interface Cluster {
  readonly version: string;
  /** Seconds for the whole command, including the test workload. */
  readonly demo: Figures;
  readonly bare: Figures;
  readonly ratio: Figures;
  /** A second run, which changes nothing and checks the workload again. */
  readonly again: Figures;
  readonly noOpPlan: Figures;
  readonly destroy: Figures;
  /** Milliseconds for `kubectl get nodes`; the ratio is cached ÷ embedded. */
  readonly kubectl: Readonly<Record<keyof KubectlTimes | "ratio", Figures>>;
  readonly stages: readonly Stage[];
  readonly steps: readonly Stage[];
}

const env = { ...process.env, HONEST_DEMO_NAME: name, CHECKPOINT_DISABLE: "1" };
const tool = (args: readonly string[], signal?: AbortSignal, line?: (line: string) => void): Promise<string> =>
  output(process.execPath, [join(root, "dist/cli/honest-paas.js"), ...args], {
    cwd: folder,
    env,
    ...(signal ? { signal } : {}),
    ...(line ? { line } : {}),
  });

const demo = (args: readonly string[], signal?: AbortSignal, line?: (line: string) => void): Promise<string> =>
  tool(["demo", ...args], signal, line);

async function secondsOf(work: () => Promise<unknown>): Promise<number> {
  const begun = performance.now();
  await work();
  return (performance.now() - begun) / 1000;
}

/** Parses the demo's line "engine 0.0 s · artefacts 0.1 s …". */
export function stageTimes(said: string): ReadonlyMap<string, number> {
  const line = said.split("\n").find((one) => one.startsWith("engine ") && one.includes(" · "));
  if (line === undefined) throw new Error(`the demo printed no times of its stages:\n${said.slice(-2000)}`);
  return new Map(line.split(" · ").map((part) => [part.split(" ")[0] ?? "", Number(part.split(" ")[1])]));
}

/** Parses the script's lines "STEP SECONDS-SINCE-BEGIN" into the duration of each step. */
export function stepTimes(said: string): ReadonlyMap<string, number> {
  const marks = [...said.matchAll(/^([a-z]+) ([0-9.]+)$/gm)].map(([, step = "", at]) => [step, Number(at)] as const);
  if (marks.at(-1)?.[0] !== "workload") throw new Error(`the bare script did not come to its end:\n${said}`);
  return new Map(marks.map(([step, at], n) => [step, at - (marks[n - 1]?.[1] ?? 0)]));
}

const sum = (times: ReadonlyMap<string, number>): number => [...times.values()].reduce((all, seconds) => all + seconds, 0);

const stagesOf = (runs: readonly ReadonlyMap<string, number>[]): readonly Stage[] =>
  [...(runs[0]?.keys() ?? [])].map((stage) => ({ name: stage, seconds: figures(runs.map((run) => run.get(stage) ?? Number.NaN)) }));

/** One run of the script. It applies the pod network of the product and the workload of the demo. */
async function runBare(signal: AbortSignal, say: (line: string) => void): Promise<ReadonlyMap<string, number>> {
  const parts = componentsOf(defaultVersion);
  if (!parts) throw new Error(`there are no components of ${defaultVersion}`);
  mkdirSync(folder, { recursive: true });
  const save = (file: string, items: readonly KubeObject[]): string => {
    writeFileSync(join(folder, file), JSON.stringify({ apiVersion: "v1", kind: "List", items }));
    return join(folder, file);
  };
  const network = kubeRouter({
    cluster: bareName,
    version: defaultVersion,
    endpointName: "10.97.255.11",
    endpointPort: 6443,
    podCidr: "10.244.0.0/16",
    serviceCidr: "10.96.0.0/16",
    clusterDomain: "cluster.local",
    cni: "kube-router",
    coredns: parts.coredns,
    kubeRouter: parts.kubeRouter,
  });
  const workload = manifests(`registry.k8s.io/e2e-test-images/agnhost:${parts.agnhost}`);
  const files = [save("network.json", network), save("workload.json", workload)];
  const args = [bareScript, "up", bareName, defaultVersion, String(workers), parts.pause, ...files];
  return stepTimes(await output("bash", args, { signal, line: (line) => say(`  bare: ${line}`) }));
}

async function removeAll(say: (line: string) => void): Promise<void> {
  say("removing what is there of the benchmark's clusters");
  await output("bash", [bareScript, "down", bareName]);
  mkdirSync(folder, { recursive: true });
  await demo(["destroy"]);
  rmSync(folder, { recursive: true, force: true });
}

async function measure({ rounds = 5, say, signal }: Tools): Promise<Cluster> {
  const times: Record<"demo" | "bare" | "again" | "noOpPlan" | "destroy", number[]> = {
    demo: [],
    bare: [],
    again: [],
    noOpPlan: [],
    destroy: [],
  };
  const calls: KubectlTimes = { embedded: [], cached: [], uncached: [] };
  const stages: ReadonlyMap<string, number>[] = [];
  const steps: ReadonlyMap<string, number>[] = [];
  const shape = ["--control-planes", "1", "--workers", String(workers), "--version", defaultVersion];
  const stageEnd = (line: string): void => {
    if (line.startsWith("[") && !line.endsWith("...")) say(`  ${line}`);
  };
  const make = async (): Promise<string> => {
    mkdirSync(folder, { recursive: true });
    return demo(shape, signal, stageEnd);
  };
  await removeAll(say);
  try {
    mkdirSync(folder, { recursive: true });
    say("building the artefacts and the machine image where they are missing, before anything is timed");
    await tool(["image", "build", "--version", defaultVersion], signal);
    for (let round = 1; round <= rounds; round += 1) {
      times.demo.push(await secondsOf(async () => stages.push(stageTimes(await make()))));
      say(`round ${round} of ${rounds}: demo ${times.demo.at(-1)?.toFixed(1)} s`);
      times.again.push(await secondsOf(() => demo([], signal)));
      const stack = join(folder, ".honest/demo/cdktf.out/stacks", name);
      const plan = () => output("terraform", ["plan", "-detailed-exitcode", "-input=false"], { cwd: stack, env, signal });
      for (let n = 0; n < 3; n += 1) times.noOpPlan.push(await secondsOf(plan));
      await timeKubectl(folder, await tool(["kubeconfig", "--embed", "--stack", stack], signal), calls, signal);
      times.destroy.push(await secondsOf(() => demo(["destroy"], signal)));
      const took = await runBare(signal, say);
      steps.push(took);
      // the sum of the steps: without what the script takes to remove its machines
      times.bare.push(sum(took));
      say(`round ${round} of ${rounds}: bare script ${sum(took).toFixed(1)} s`);
    }
  } finally {
    await removeAll(say);
  }
  return {
    version: defaultVersion,
    demo: figures(times.demo),
    bare: figures(times.bare),
    ratio: ratios(times.demo, times.bare),
    again: figures(times.again),
    noOpPlan: figures(times.noOpPlan),
    destroy: figures(times.destroy),
    kubectl: {
      embedded: figures(calls.embedded),
      cached: figures(calls.cached),
      uncached: figures(calls.uncached),
      ratio: ratios(calls.cached, calls.embedded),
    },
    stages: stagesOf(stages),
    steps: stagesOf(steps),
  };
}

const rows = (stages: readonly Stage[]): readonly (readonly string[])[] =>
  stages.map(({ name: stage, seconds }) => [stage, word(seconds, 1)]);

export const cluster: Section<Cluster> = {
  title: "Demo compared with plain kubeadm",
  measure,

  limits: ({ demo: whole, ratio, noOpPlan, kubectl }) => [
    { what: "warm demo, 1 control plane node and 2 workers", figure: word(whole, 1, " s"), value: whole.median, most: 90, unit: " s" },
    {
      what: "warm demo ÷ kubeadm script, to a working Service; the script has Ready nodes sooner",
      figure: word(ratio, 2),
      value: ratio.median,
      most: 1,
      unit: "",
    },
    { what: "plan without changes of that cluster", figure: word(noOpPlan, 2, " s"), value: noOpPlan.median, most: 3, unit: " s" },
    {
      what: "kubectl call, default kubeconfig ÷ embedded key",
      figure: word(kubectl.ratio, 2),
      value: kubectl.ratio.median,
      most: 2,
      unit: "",
    },
  ],

  page: (data) =>
    `Kubernetes ${data.version}, ${data.ratio.runs} pairs, with warm caches. Both sides create 3 machines from the same image (2 CPUs, 2 GiB), with
the same kube-router manifest, etcd outside Kubernetes, kube-proxy in nftables mode and two CoreDNS replicas. Both finish by reaching a
two-replica Deployment through its Service name from a pod on another node.

The baseline, \`test/bench/bare.sh\`, runs \`docker run\`, \`kubeadm init\`, \`kubectl apply\` and two parallel \`kubeadm join\` with a fixed token and no
CA check. It has no Terraform, cloud-init, load balancer, etcd disk, etcd TLS, external CA, CSR approval or agent, and cannot be run twice.
It reaches Ready nodes sooner than the demo and loses that lead in its last step: it does nothing about the
[startup delays](../bootstrap.md#startup-delays) of the first pods.

${table(
  ["", "seconds"],
  [
    ["demo, the whole command", word(data.demo, 1)],
    ["kubeadm script", word(data.bare, 1)],
    ["second run: no changes, workload check only", word(data.again, 1)],
    ["destroy", word(data.destroy, 1)],
  ],
)}

${table(["stage of the demo", "seconds"], rows(data.stages))}

${table(["step of the kubeadm script", "seconds"], rows(data.steps))}

\`kubectl get nodes\` against that cluster, ${data.kubectl.ratio.runs} pairs:

${table(
  ["credential", "milliseconds"],
  [
    ["embedded key", word(data.kubectl.embedded, 0)],
    ["plugin, from the [cache](../guides/kubeconfig.md#credential-cache)", word(data.kubectl.cached, 0)],
    ["plugin, cache switched off", word(data.kubectl.uncached, 0)],
  ],
)}`,
};
