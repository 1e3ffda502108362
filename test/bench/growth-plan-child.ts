// growth-plan-child.ts FOLDER first|empty: runs terraform plan on the folder's configuration, without or with its state, and prints what
// Terraform and the provider each took. The provider runs in this process.
import { copyFileSync, existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { workspace } from "../support/programs/terraform.js";
import type { PlanCost } from "./growth/measure.js";
import { type Nodes, providerWithoutMachines } from "./growth/provider.js";

const [folder = "", which] = process.argv.slice(2);
const empty = which === "empty";
const nodesFile = join(folder, "nodes.json");
const nodes = (empty && existsSync(nodesFile) ? JSON.parse(readFileSync(nodesFile, "utf8")) : {}) as Nodes;
const w = await workspace({ provider: await providerWithoutMachines(nodes) });
process.env.TF_DATA_DIR = join(w.dir, ".terraform");

/** CPU seconds of the subprocesses that have exited: cutime and cstime of proc_pid_stat(5), in hundredths. */
function childrenCpu(): number {
  const fields = readFileSync("/proc/self/stat", "utf8").split(") ").at(-1)?.split(" ") ?? [];
  return (Number(fields[13]) + Number(fields[14])) / 100;
}

/** 0 once the process has exited. */
function peakMibOf(pid: number): number {
  try {
    return Number(/VmHWM:\s+(\d+)/.exec(readFileSync(`/proc/${pid}/status`, "utf8"))?.[1] ?? 0) / 1024;
  } catch (cause) {
    if (["ENOENT", "ESRCH"].includes((cause as NodeJS.ErrnoException).code ?? "")) return 0;
    throw cause;
  }
}

let watch: NodeJS.Timeout | undefined;
try {
  for (const file of ["main.tf.json", ...(empty ? ["terraform.tfstate"] : [])]) copyFileSync(join(folder, file), join(w.dir, file));
  let mib = 0;
  const started = (pid: number): void => {
    watch = setInterval(() => {
      mib = Math.max(mib, peakMibOf(pid));
    }, 20);
  };
  const begun = performance.now();
  const before = process.cpuUsage();
  const children = childrenCpu();
  // With -detailed-exitcode, a plan that has changes fails.
  await w.run(["plan", "-no-color", "-input=false", ...(empty ? ["-detailed-exitcode"] : [])], { started });
  const { user, system } = process.cpuUsage(before);
  const cost: PlanCost = {
    seconds: (performance.now() - begun) / 1000,
    provider: { cpu: (user + system) / 1e6, mib: process.resourceUsage().maxRSS / 1024 },
    terraform: { cpu: childrenCpu() - children, mib },
  };
  process.stdout.write(`${JSON.stringify(cost)}\n`);
} finally {
  clearInterval(watch);
  await w.close();
}
process.exit(0);
