// The time from the first write to /readyz, for a hosted and a dedicated control plane in alternating runs, and a member's idle memory.
import { get } from "node:https";
import { setTimeout as pause } from "node:timers/promises";
import { hostedNamespace } from "../../constructs/spec/hosted-names.js";
import { attributesIn } from "../../provider/cluster/status/hosted.js";
import type { State } from "../../provider/terraform/runner/state.js";
import { freePort } from "../support/free-port.js";
import { shardIn } from "../support/hosted/shard.js";
import { type ProgramProject, programProject } from "../support/program-project.js";
import { type Figures, figures, ratios, word } from "./figures.js";
import { output } from "./process.js";
import type { Section, Tools } from "./section.js";

export interface HostedBootstrap {
  /** Seconds. */
  readonly hosted: Figures;
  readonly dedicated: Figures;
  readonly ratio: Figures;
  /** GiB. */
  readonly memory: Figures;
}

const name = process.env.HONEST_DEMO_NAME ?? "bench";
const [version, cidr, idleSeconds] = ["1.36.3", "10.97.2.0/24", 30];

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
async function secondsToReady(project: ProgramProject, props: object, firstWrite: RegExp): Promise<number> {
  const port = await freePort();
  await project.synth({ iaas: { local: { publishedPort: port } }, deletionProtection: false, ...props });
  let ended = false;
  const applying = project.terraform(["apply", "-json", "-auto-approve", "-input=false"]).finally(() => (ended = true));
  while (!(await isReady(port)) && !ended) await pause(100);
  const readyAt = Date.now();
  const { code, stdout } = await applying;
  if (code !== 0) throw new Error(`terraform apply ended with ${code}:\n${stdout.slice(-4000)}`);
  const events = stdout
    .trim()
    .split("\n")
    .map((line) => JSON.parse(line) as Event);
  const first = events.find(({ type, hook }) => type === "apply_start" && firstWrite.test(hook?.resource.resource_type ?? ""));
  if (!first) throw new Error(`the apply created nothing that matches ${firstWrite}`);
  return (readyAt - Date.parse(first["@timestamp"])) / 1000;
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
    ...{ vpcConfig: { cidr }, cloudIntegration: {}, onDestroy: { volumes: "delete" }, deletionProtection: false },
    nodeGroups: { members: { scalingConfig: { desiredSize: 1 }, componentFlags: { "kubelet.node-status-update-frequency": "1s" } } },
  });
  await management.apply();
  const state = JSON.parse((await management.terraform(["state", "pull"])).stdout) as State;
  const shard = await shardIn({ cidr, attributes: (type) => attributesIn(state, type)[0] ?? {} }, "bench");
  const [hosted, dedicated, memory]: [number[], number[], number[]] = [[], [], []];
  try {
    for (let round = 1; round <= rounds; round += 1) {
      signal.throwIfAborted();
      await withProject(`${name}-hosted`, async (project) => {
        hosted.push(
          await secondsToReady(project, { controlPlane: { mode: "hosted", hosted: { shard: shard.handle } } }, /^honest_hosted_slot$/),
        );
        await pause(idleSeconds * 1000, undefined, { signal });
        memory.push(await privateGib(management, hostedNamespace("bench", `${name}-hosted`)));
      });
      dedicated.push(await withProject(`${name}-dedicated`, (project) => secondsToReady(project, {}, /^honest_local_(network|disk)$/)));
      say(`round ${round}: hosted ${hosted.at(-1)} s with ${memory.at(-1)?.toFixed(2)} GiB, dedicated ${dedicated.at(-1)} s`);
    }
  } finally {
    await shard.close();
  }
  return { hosted: figures(hosted), dedicated: figures(dedicated), ratio: ratios(hosted, dedicated), memory: figures(memory) };
}

export const hostedBootstrap: Section<HostedBootstrap> = {
  title: "Hosted control planes",
  measure: (tools) => withProject(`${name}-mgmt`, (management) => measureIn(management, tools)),

  limits: ({ hosted, ratio, memory }) => [
    { what: "hosted control plane, first write to /readyz", figure: word(hosted, 1, " s"), value: hosted.median, most: 15, unit: " s" },
    { what: "the same ÷ a dedicated control plane", figure: word(ratio, 2, "×"), value: ratio.median, most: 0.5, unit: "×" },
    { what: "private memory of an idle member", figure: word(memory, 2, " GiB"), value: memory.median, most: 0.4, unit: " GiB" },
  ],

  page: ({ hosted, dedicated }) =>
    `Local clusters with one replica and no workers, in ${hosted.runs} alternating runs beside a management cluster whose nodes have the images. The clock starts when
Terraform begins the slot, or the dedicated cluster's network or disk. It stops when \`/readyz\` answers through the cluster's load balancer: ${word(hosted, 1, " s")}
hosted, ${word(dedicated, 1, " s")} dedicated. Memory is the anonymous and shared memory of all processes of the member, ${idleSeconds} s after the apply.`,
};
