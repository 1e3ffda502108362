// Measures one configuration: its synth, and its first and empty plan with constructs, managed resources and plain resources.
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { output } from "../process.js";
import { plainConfiguration, plainState } from "./plain.js";
import { clustersOf, managedConfiguration, type Shape } from "./shape.js";

/** CPU seconds and peak memory of one process. */
export interface Cost {
  readonly cpu: number;
  readonly mib: number;
}
export interface SynthCost extends Cost {
  readonly jsonMib: number;
}
export interface PlanCost {
  /** Wall-clock time. */
  readonly seconds: number;
  readonly provider: Cost;
  readonly terraform: Cost;
}
export interface Plans {
  /** Number of Terraform resources. */
  readonly resources: number;
  readonly stateMib: number;
  readonly first: PlanCost;
  readonly empty: PlanCost;
}
export type Kind = "constructs" | "managed" | "plain";

const root = resolve(import.meta.dirname, "../../..");

async function child<T>(name: string, args: readonly string[], signal: AbortSignal): Promise<T> {
  const loader = name.endsWith(".ts") ? ["--import", "tsx"] : [];
  const printed = await output(process.execPath, [...loader, join(root, "test/bench", name), ...args], { cwd: root, signal });
  return JSON.parse(printed.trim().split("\n").at(-1) || "null") as T;
}

export interface Subject {
  synth(): Promise<SynthCost>;
  /** Plain resources are as many as the constructs create. */
  plans(kind: Kind): Promise<Plans>;
}

/** Creates what `use` measures in a temporary directory, and deletes it afterwards. */
export async function withSubject<T>(shape: Shape, signal: AbortSignal, use: (subject: Subject) => Promise<T>): Promise<T> {
  // A create of a managed resource reports events to its cluster's endpoint, which here refuses them.
  const endpoint = createServer((socket) => socket.destroy());
  await new Promise<void>((done) => endpoint.listen(0, "127.0.0.1", done));
  const dir = mkdtempSync(join(tmpdir(), "honest-bench-"));
  const clusters = clustersOf(shape, (endpoint.address() as AddressInfo).port);
  const input = join(dir, "clusters.json");
  const stack = join(dir, "stacks/bench/cdk.tf.json");

  const synth = (): Promise<SynthCost> => child("growth-synth-child.mjs", [input, dir], signal);

  async function prepare(kind: Kind, folder: string): Promise<void> {
    if (kind !== "managed" && !existsSync(stack)) await synth();
    const write = (name: string, content: object): void => writeFileSync(join(folder, name), JSON.stringify(content));
    if (kind === "plain") {
      write("main.tf.json", plainConfiguration(resourcesIn(stack)));
      return write("terraform.tfstate", plainState(resourcesIn(stack)));
    }
    if (kind === "managed") write("main.tf.json", managedConfiguration(clusters));
    else write("main.tf.json", withoutBackend(JSON.parse(readFileSync(stack, "utf8"))));
    await child("growth-state-child.ts", [kind, input, folder], signal);
  }

  try {
    writeFileSync(input, JSON.stringify(clusters));
    return await use({
      synth,
      async plans(kind) {
        const folder = join(dir, kind);
        mkdirSync(folder);
        await prepare(kind, folder);
        const plan = (which: string): Promise<PlanCost> => child("growth-plan-child.ts", [folder, which], signal);
        return {
          resources: resourcesIn(join(folder, "main.tf.json")),
          stateMib: statSync(join(folder, "terraform.tfstate")).size / 2 ** 20,
          first: await plan("first"),
          empty: await plan("empty"),
        };
      },
    });
  } finally {
    endpoint.close();
    rmSync(dir, { recursive: true, force: true });
  }
}

/** The default backend needs no init, and finds the state beside the configuration. */
function withoutBackend({ terraform: { backend: _, ...settings }, ...rest }: { readonly terraform: Record<string, unknown> }): object {
  return { ...rest, terraform: settings };
}

function resourcesIn(file: string): number {
  const { resource } = JSON.parse(readFileSync(file, "utf8")) as { readonly resource: Readonly<Record<string, object>> };
  return Object.values(resource).reduce((sum, named) => sum + Object.keys(named).length, 0);
}
