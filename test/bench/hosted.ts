// The time from the first write to /readyz, for a hosted and a dedicated control plane in alternating runs, and a member's idle memory.
import { get } from "node:https";
import { setTimeout as pause } from "node:timers/promises";
import { hostedNamespace } from "../../constructs/spec/hosted-names.js";
import { attributesIn } from "../../provider/cluster/health/status/hosted.js";
import type { State } from "../../provider/terraform/runner/state.js";
import { type ProgramProject, programProject } from "../support/clusters/program-project.js";
import { freePort } from "../support/harness/free-port.js";
import { shardIn } from "../support/hosted/shard.js";
import { type Figures, figures, ratios, word } from "./figures.js";
import { output } from "./process.js";
import type { Section, Tools } from "./section.js";
import { table } from "./table.js";

/** Seconds from the first write until /readyz answers, and until the apply ends. */
interface Times<T> {
  readonly ready: T;
  readonly applied: T;
}

interface Comparison {
  readonly replicas: number;
  readonly hosted: Times<Figures>;
  readonly dedicated: Times<Figures>;
  /** Of the times until /readyz answers. */
  readonly ratio: Figures;
}

export interface HostedBootstrap {
  readonly comparisons: readonly Comparison[];
  /** GiB. */
  readonly memory: Figures;
}

const name = process.env.HONEST_DEMO_NAME ?? "bench";
const version = "1.36.3";
const cidr = "10.97.2.0/24";
const idleSeconds = 30;

const isReady = (port: number): Promise<boolean> =>
  new Promise((done) => {
    // The CA does not exist when the polling starts, and the request carries nothing.
    // Audit-Id: a machine that waits for its boot stage answers 200 too.
    const request = get({ host: "127.0.0.1", port, path: "/readyz", rejectUnauthorized: false, agent: false, timeout: 1_000 }, (response) =>
      done(response.resume().statusCode === 200 && "audit-id" in response.headers),
    );
    request.on("error", () => done(false)).on("timeout", () => request.destroy());
  });

interface Event {
  readonly type: string;
  readonly "@timestamp": string;
  readonly hook?: { readonly resource: { readonly resource_type: string } };
}

/** `firstWrite`: the resource types whose creation starts the clock. */
async function bootstrap(project: ProgramProject, controlPlane: object, firstWrite: RegExp): Promise<Times<number>> {
  const port = await freePort();
  await project.synth({ iaas: { local: { publishedPort: port } }, deletionProtection: false, controlPlane });
  let ended = false;
  const applying = project.terraform(["apply", "-json", "-auto-approve", "-input=false"]).finally(() => (ended = true));
  while (!(await isReady(port)) && !ended) await pause(100);
  const readyAt = Date.now();
  const { code, stdout } = await applying;
  const appliedAt = Date.now();
  if (code !== 0) throw new Error(`terraform apply ended with ${code}:\n${stdout.slice(-4000)}`);
  const events = stdout
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line) as Event);
  const first = events.find(({ type, hook }) => type === "apply_start" && firstWrite.test(hook?.resource.resource_type ?? ""));
  if (!first) throw new Error(`the apply created nothing that matches ${firstWrite}`);
  const since = (at: number): number => (at - Date.parse(first["@timestamp"])) / 1000;
  return { ready: since(readyAt), applied: since(appliedAt) };
}

interface Runs {
  readonly replicas: number;
  readonly hosted: Times<number>[];
  readonly dedicated: Times<number>[];
}

function compare({ replicas, hosted, dedicated }: Runs): Comparison {
  const ready = (runs: readonly Times<number>[]) => runs.map((run) => run.ready);
  const summary = (runs: readonly Times<number>[]) => ({ ready: figures(ready(runs)), applied: figures(runs.map((run) => run.applied)) });
  return { replicas, hosted: summary(hosted), dedicated: summary(dedicated), ratio: ratios(ready(hosted), ready(dedicated)) };
}

/** Anonymous and shared memory of all processes of the pod. The pages of the programs are shared by all members of a node. */
async function privateGib(management: ProgramProject, namespace: string): Promise<number> {
  const pod = await management.kubectl(["-n", namespace, "get", "pod", "member-a-0", "-o", "jsonpath={.spec.nodeName} {.metadata.uid}"]);
  const [node = "", uid = ""] = pod.stdout.split(" ");
  const script = 'for p in /proc/[0-9]*; do if grep -qs "$0" $p/cgroup; then grep -s "^Rss\\(Anon\\|Shmem\\)" $p/status; fi; done; true';
  const lines = await output("docker", ["exec", node, "sh", "-c", script, `pod${uid.replaceAll("-", "[-_]")}`]);
  const kib = [...lines.matchAll(/(\d+) kB/g)].reduce((sum, [, count]) => sum + Number(count), 0);
  if (kib === 0) throw new Error(`found no process of the member on ${node}`);
  return kib / 2 ** 20;
}

/** Destroys the project afterwards, also after a failure. */
async function withProject<T>(cluster: string, work: (project: ProgramProject) => Promise<T>): Promise<T> {
  const project = programProject(cluster, version);
  try {
    return await work(project);
  } finally {
    await project.destroy();
  }
}

async function measureIn(management: ProgramProject, { rounds = 5, say, signal }: Tools): Promise<HostedBootstrap> {
  await management.synth({
    iaas: { local: { images: ["python", "etcd", "konnectivity-server"] } },
    vpcConfig: { cidr },
    cloudIntegration: {},
    onDestroy: { volumes: "delete" },
    deletionProtection: false,
    nodeGroups: {
      members: {
        instanceTypes: ["local.cpu2.mem8192"],
        scalingConfig: { desiredSize: 1 },
        componentFlags: { "kubelet.node-status-update-frequency": "1s" },
      },
    },
  });
  await management.apply();
  const state = JSON.parse((await management.terraform(["state", "pull"])).stdout) as State;
  const shard = await shardIn({ cidr, attributes: (type) => attributesIn(state, type)[0] ?? {} }, "bench");
  const all = [1, 3].map((replicas): Runs => ({ replicas, hosted: [], dedicated: [] }));
  const memory: number[] = [];
  try {
    for (let round = 1; round <= rounds; round += 1)
      for (const { replicas, hosted, dedicated } of all) {
        signal.throwIfAborted();
        await withProject(`${name}-hosted`, async (project) => {
          hosted.push(await bootstrap(project, { replicas, mode: "hosted", hosted: { shard: shard.handle } }, /^honest_hosted_slot$/));
          if (replicas > 1) return;
          await pause(idleSeconds * 1000, undefined, { signal });
          memory.push(await privateGib(management, hostedNamespace("bench", `${name}-hosted`)));
        });
        dedicated.push(
          await withProject(`${name}-dedicated`, (project) => bootstrap(project, { replicas }, /^honest_local_(network|disk)$/)),
        );
        say(`round ${round}, ${replicas} replicas: hosted ${hosted.at(-1)?.ready} s, dedicated ${dedicated.at(-1)?.ready} s`);
      }
  } finally {
    await shard.close();
  }
  return { comparisons: all.map(compare), memory: figures(memory) };
}

export const hostedBootstrap: Section<HostedBootstrap> = {
  title: "Hosted control planes",
  measure: (tools) => withProject(`${name}-mgmt`, (management) => measureIn(management, tools)),

  limits: ({ comparisons, memory }) => [
    ...comparisons.flatMap(({ replicas, hosted: { ready }, ratio }) => [
      {
        what: `hosted control plane of ${replicas}, first write to /readyz`,
        figure: word(ready, 1, " s"),
        value: ready.median,
        most: 15,
        unit: " s",
      },
      {
        what: `the same ÷ a dedicated control plane of ${replicas}`,
        figure: word(ratio, 2, "×"),
        value: ratio.median,
        most: 0.5,
        unit: "×",
      },
    ]),
    { what: "private memory of an idle member", figure: word(memory, 2, " GiB"), value: memory.median, most: 0.4, unit: " GiB" },
  ],

  page: ({ comparisons, memory }) =>
    `Local clusters without workers, in ${memory.runs} alternating runs beside a management cluster whose one worker has the images. The clock starts when
Terraform begins the slot, or the dedicated cluster's network or disk. \`/readyz\` is asked through the cluster's load balancer. Of three hosted members, the
first answers alone while the others join; three machines bootstrap etcd together. The apply ends when all replicas serve.

${table(
  ["Replicas", "Hosted, `/readyz`", "Dedicated, `/readyz`", "Hosted, apply", "Dedicated, apply"],
  comparisons.map(({ replicas, hosted, dedicated }) => [
    String(replicas),
    ...[hosted.ready, dedicated.ready, hosted.applied, dedicated.applied].map((times) => word(times, 1, " s")),
  ]),
)}

Memory is the anonymous and shared memory of all processes of an only member, ${idleSeconds} s after the apply.`,
};
