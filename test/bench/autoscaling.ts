// How long a pending pod waits for an elastic node, against adding a worker by an apply, on a real local cluster. The two alternate.
import { connectAutoscaler, elasticContainers, elasticNodes, onePerNode } from "../support/autoscaling/local-cluster.js";
import { programProject } from "../support/clusters/program-project.js";
import { type Figures, figures, ratios, word } from "./figures.js";
import type { Section } from "./section.js";

export interface Autoscaling {
  /** Seconds. */
  readonly pod: Figures;
  readonly apply: Figures;
  readonly ratio: Figures;
  /** The autoscaling manager's resident memory after the last round. */
  readonly megabytes: number;
}

const labels = { tier: "elastic" };
const props = (workers: number) => ({
  iaas: { local: {} },
  deletionProtection: false,
  controlPlane: { replicas: 1 },
  nodeGroups: {
    fixed: { scalingConfig: { desiredSize: workers } },
    elastic: { scalingConfig: { desiredSize: 0, maxSize: 1 }, autoscaling: { enabled: true }, labels },
  },
});

async function seconds(work: () => Promise<unknown>): Promise<number> {
  const begun = performance.now();
  await work();
  return (performance.now() - begun) / 1000;
}

export const autoscaling: Section<Autoscaling> = {
  title: "Autoscaling",

  async measure({ rounds = 3, say, signal }) {
    const name = `${process.env.HONEST_DEMO_NAME ?? "bench"}-scale`;
    const project = programProject(name, "1.36.3");
    const succeed = async (args: readonly string[], input = ""): Promise<string> => {
      const done = await project.kubectl(args, { input });
      if (done.code !== 0) throw new Error(`kubectl ${args.join(" ")}: ${done.stderr}`);
      return done.stdout;
    };
    const cluster = { name, kubectl: (...args: string[]) => succeed(args) };
    const isReady = async () => /\sReady\s/.test(await cluster.kubectl("get", "nodes", "-l", "tier=elastic"));
    const isEmpty = async () => (await elasticContainers(cluster)).length + (await elasticNodes(cluster)).length === 0;
    await project.synth(props(0));
    try {
      await project.apply();
      const autoscaler = await connectAutoscaler(cluster);
      const pod: number[] = [];
      const apply: number[] = [];
      try {
        for (let round = 0; round < rounds; round++) {
          signal.throwIfAborted();
          await succeed(["apply", "-f", "-"], JSON.stringify(onePerNode("bench", labels, 1)));
          pod.push(await seconds(() => autoscaler.until("the node is Ready", isReady)));
          await cluster.kubectl("delete", "deployment", "bench");
          await autoscaler.until("the node is gone", isEmpty, { scaleDown: true });
          await project.synth(props(1));
          apply.push(await seconds(project.apply));
          say(`autoscaling: pending pod ${pod.at(-1)?.toFixed(1)} s, apply ${apply.at(-1)?.toFixed(1)} s`);
          await project.synth(props(0));
          if (round < rounds - 1) await project.apply();
        }
      } finally {
        autoscaler.close();
      }
      const { managers } = JSON.parse((await project.tool(["status", "--json"])).stdout) as { managers: { rss_bytes: number }[] };
      return {
        pod: figures(pod),
        apply: figures(apply),
        ratio: ratios(pod, apply),
        megabytes: Math.round((managers[0]?.rss_bytes ?? Number.NaN) / 1e6),
      };
    } finally {
      await project.destroy();
    }
  },

  limits: ({ ratio, megabytes }) => [
    { what: "pending pod to Ready node ÷ adding a worker by apply", figure: word(ratio, 2), value: ratio.median, most: 1.2, unit: "" },
    { what: "resident memory of the autoscaling manager", figure: `${megabytes} MB`, value: megabytes, most: 100, unit: " MB" },
  ],

  page: (data) =>
    `On the local cloud, a pending pod has a Ready elastic node after ${word(data.pod, 1, " s")}, from zero. An apply that adds one worker takes
${word(data.apply, 1, " s")}. A scripted client that looks every second stands in for the Cluster Autoscaler, so its reaction time is not included.`,
};
