// A real cluster through the API, compared with `terraform apply` of the same configuration.
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { systemClock } from "../../../provider/base/clock.js";
import type { Access } from "../../../provider/clients/kube/access.js";
import { clusterAddress, renderConfiguration } from "../../../provider/service/core/configuration.js";
import type { Resource } from "../../../provider/service/core/model.js";
import { stateEntries } from "../../../provider/service/core/state.js";
import { probeCluster } from "../../../provider/service/fleet/probe.js";
import { readState } from "../../../provider/service/store/states.js";
import { type Eks, eksClient, newCluster } from "../../support/service/client.js";
import { removeClusters } from "../../support/service/docker.js";
import { type Lab, startLab } from "../../support/service/lab.js";
import { builtCli, type Served, serve } from "../../support/service/served.js";
import { type Figures, figures, ratios, word } from "../figures.js";
import { output } from "../process.js";
import type { Section } from "../section.js";

export interface ServiceCreate {
  /** Seconds. */
  readonly api: Figures;
  readonly plain: Figures;
  readonly ratio: Figures;
  /** CPU seconds of the runner, Terraform and the provider. */
  readonly cpu: Figures;
  /** CPU seconds of a drift check, and of the request of a health check. */
  readonly drift: Figures;
  readonly health: Figures;
  /** One version, compressed and encrypted. */
  readonly stateBytes: number;
}

const name = "bench-service";

async function timed(work: () => Promise<unknown>): Promise<number> {
  const begun = performance.now();
  await work();
  return (performance.now() - begun) / 1_000;
}

async function leaves(eks: Eks, status: string, signal: AbortSignal): Promise<void> {
  for (; ; await systemClock.sleep(250, signal)) {
    signal.throwIfAborted();
    const { value } = await eks.attempt("DescribeCluster", { name });
    if (value.status === "FAILED") throw new Error(JSON.stringify(value.health));
    if (value.status !== status) return;
  }
}

/** User and system time of the process and of the children that it has waited for. */
function cpuSeconds({ child }: Served): number {
  const ticks = readFileSync(`/proc/${child.pid}/stat`, "utf8").split(") ")[1]?.split(" ").slice(11, 15) ?? [];
  return ticks.reduce((sum, one) => sum + Number(one), 0) / 100;
}

async function checkCosts({ db, vault }: Lab, served: Served, { id, project_id }: Resource, signal: AbortSignal) {
  const before = cpuSeconds(served);
  const due = db
    .updateTable("checks")
    .set({ drift_due: new Date(0), drift_at: null })
    .returning("cluster_id");
  while (!(await due.executeTakeFirst())) await systemClock.sleep(250, signal);
  const done = db.selectFrom("checks").select("cluster_id").where("drift_at", "is not", null);
  while (!signal.aborted && !(await done.executeTakeFirst())) await systemClock.sleep(250, signal);
  const drift = cpuSeconds(served) - before;

  const state = await readState(db, { clusterId: id, cipher: await vault.cipher(db, project_id) });
  const access = stateEntries(state).get(clusterAddress)?.attributes.admin_access as Access;
  await probeCluster(access, false, signal);
  const begun = process.cpuUsage();
  const count = 50;
  for (let n = 0; n < count; n += 1) if (!(await probeCluster(access, false, signal)).reachable) throw new Error("a health check failed");
  const { user, system } = process.cpuUsage(begun);
  return { drift, health: (user + system) / 1e6 / count };
}

async function pair(lab: Lab, served: Served, eks: Eks, cwd: string, signal: AbortSignal) {
  const before = cpuSeconds(served);
  const api = await timed(() => eks.call("CreateCluster", newCluster(name)).then(() => leaves(eks, "CREATING", signal)));
  const cpu = cpuSeconds(served) - before;
  const cluster = await lab.db.selectFrom("resources").selectAll().where("kind", "=", "cluster").executeTakeFirstOrThrow();
  const { body } = await lab.db.selectFrom("states").select("body").orderBy("version", "desc").executeTakeFirstOrThrow();
  const checks = await checkCosts(lab, served, cluster, signal);
  await eks.call("DeleteCluster", { name });
  await leaves(eks, "DELETING", signal);

  const options = { cwd, signal, env: { ...process.env, CHECKPOINT_DISABLE: "1", TF_CLI_CONFIG_FILE: join(cwd, "none.tfrc") } };
  mkdirSync(cwd);
  writeFileSync(join(cwd, "none.tfrc"), "");
  writeFileSync(join(cwd, "main.tf"), renderConfiguration(cluster, []));
  await output(process.execPath, [builtCli, "provider", "install", "--plugins", "terraform.d/plugins"], options);
  await output("terraform", ["init"], options);
  const plain = await timed(() => output("terraform", ["apply", "-auto-approve"], options));
  await output("terraform", ["destroy", "-auto-approve"], options);
  return { api, plain, cpu, ...checks, stateBytes: body.length };
}

export const serviceCreate: Section<ServiceCreate> = {
  title: "A cluster through the service",

  async measure({ rounds = 3, say, signal }) {
    const lab = await startLab();
    let served: Served | undefined;
    try {
      served = await serve(["--database-url", lab.databaseUrl, "--key-file", lab.keyFile]);
      const eks = eksClient(served.url, (await lab.project("acme/web")).keys.admin);
      const pairs: Awaited<ReturnType<typeof pair>>[] = [];
      for (let round = 0; round < rounds; round += 1) {
        pairs.push(await pair(lab, served, eks, join(lab.root, `plain-${round}`), signal));
        say(JSON.stringify(pairs.at(-1)));
      }
      const of = (key: keyof (typeof pairs)[number]): readonly number[] => pairs.map((one) => one[key]);
      const api = of("api");
      const plain = of("plain");
      return {
        api: figures(api),
        plain: figures(plain),
        ratio: ratios(api, plain),
        cpu: figures(of("cpu")),
        drift: figures(of("drift")),
        health: figures(of("health")),
        stateBytes: Math.max(...of("stateBytes")),
      };
    } finally {
      await served?.end();
      await removeClusters(name);
      await lab.close();
    }
  },

  limits: ({ ratio }) => [
    { what: "`CreateCluster` until ACTIVE ÷ plain `terraform apply`", figure: word(ratio, 2), value: ratio.median, most: 1.15, unit: "" },
  ],

  page: ({ api, plain, cpu, drift, health, stateBytes }) =>
    `A local cluster of one control plane node takes ${word(api, 1, " s")} through the API, including \`terraform init\`, and ${word(plain, 1, " s")} with
\`terraform apply\` in an initialized folder. The runner, Terraform and the provider use ${word(cpu, 1, " s")} of CPU for it. A state takes ${(stateBytes / 1_000).toFixed(0)} kB in the database.

On paper, 10,000 such clusters with 50 versions each hold ${((stateBytes * 50 * 10_000) / 1e9).toFixed(1)} GB of states. One run a day for each, at the cost of a create, keeps
${((cpu.median * 10_000) / 86_400).toFixed(1)} cores busy and ${((api.median * 10_000) / 86_400).toFixed(1)} runs in progress on average. A health check takes ${(health.median * 1_000).toFixed(0)} ms of CPU without its queries, and a drift check ${word(drift, 1, " s")}; at their default
intervals they keep another ${((health.median * 10_000) / 60).toFixed(1)} and ${((drift.median * 10_000) / 21_600).toFixed(1)} cores busy. Larger clusters and a cloud's provider cost more.`,
};
