// The cluster that the workload scenarios share: one control plane node and one worker, from the constructs.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect } from "vitest";
import { leftovers } from "../../support/clusters/demo-project.js";
import { type ProgramProject, programProject } from "../../support/clusters/program-project.js";

export type Props = Readonly<Record<string, unknown>>;

export interface WorkloadCluster {
  readonly name: string;
  readonly project: ProgramProject;
  /** The props of Cluster in the program. */
  props(): Props;
  /** Merges `props` into the program, where null removes a field, and applies. Returns Terraform's output. */
  change(props: Props): Promise<string>;
  expectEmptyPlan(): Promise<void>;
  /** Returns standard output, and fails the test unless kubectl succeeds. */
  kubectl(...args: string[]): Promise<string>;
  /** kubectl apply. */
  create(...objects: object[]): Promise<void>;
  destroy(): Promise<void>;
}

export interface Scenario {
  /** Props of Cluster that the cluster is created with, merged with those of the other scenarios. */
  readonly props?: Props;
  /** Declares the tests. They run in order, and delete the pods that they create. */
  tests(cluster: WorkloadCluster): void;
}

const isObject = (value: unknown): value is Props => typeof value === "object" && value !== null && !Array.isArray(value);

/** Like a JSON merge patch, except that `lists` can make lists add up. */
export function merged(base: Props, patch: Props, lists: "replace" | "append" = "replace"): Props {
  const result: Record<string, unknown> = { ...base };
  for (const [key, value] of Object.entries(patch)) {
    const before = result[key];
    if (value === null) delete result[key];
    else if (isObject(value)) result[key] = merged(isObject(before) ? before : {}, value, lists);
    else result[key] = lists === "append" && Array.isArray(before) && Array.isArray(value) ? [...new Set([...before, ...value])] : value;
  }
  return result;
}

export const baseProps: Props = {
  iaas: { local: {} },
  deletionProtection: false,
  controlPlane: { replicas: 1 },
  nodeGroups: { general: { scalingConfig: { desiredSize: 1 } } },
};

/** With `dir`, the program and the state are there, and an earlier run's cluster is used again. */
export function workloadCluster(name: string, dir?: string): WorkloadCluster {
  if (dir) mkdirSync(dir, { recursive: true });
  const project = programProject(name, "1.36.3", dir);
  const file = join(project.dir, "props.json");
  const succeed = async (args: readonly string[], input?: string) => {
    const done = await project.kubectl(args, input === undefined ? {} : { input });
    expect(done.code, `kubectl ${args.join(" ")}: ${done.stderr}`).toBe(0);
    return done.stdout;
  };
  const current = (): Props => (existsSync(file) ? JSON.parse(readFileSync(file, "utf8")) : {});
  return {
    name,
    project,
    props: current,
    async change(patch) {
      const props = merged(current(), patch);
      writeFileSync(file, JSON.stringify(props));
      await project.synth(props);
      return (await project.apply()).stdout;
    },
    async expectEmptyPlan() {
      const plan = await project.terraform(["plan", "-detailed-exitcode", "-no-color", "-input=false"]);
      expect(plan.code, plan.stdout + plan.stderr).toBe(0);
    },
    kubectl: (...args) => succeed(args),
    async create(...items) {
      await succeed(["apply", "-f", "-"], JSON.stringify({ apiVersion: "v1", kind: "List", items }));
    },
    async destroy() {
      await project.destroy();
      expect(await leftovers(name)).toEqual([]);
    },
  };
}
