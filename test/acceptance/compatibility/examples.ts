// What the examples synthesize. Their inputs are frozen in golden/examples.json, so the examples themselves are free to change.
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { runInNewContext } from "node:vm";
import ts from "typescript";
import type { MachineSpec } from "../../../constructs/blueprint/machine-spec.js";
import { expandRoster, type Roster } from "../../../constructs/blueprint/roster.js";
import type { ClusterProps, NodeGroupProps } from "../../../constructs/index.js";
import { publicClouds } from "../../support/fixtures/clouds.js";
import { type Facts, load } from "./checkout.js";

export interface ExampleInput {
  readonly id: string;
  readonly props: ClusterProps;
  readonly groups: Record<string, NodeGroupProps>;
}
export type ExampleInputs = Readonly<Record<string, ExampleInput>>;

const variables = {
  HONEST_PUBLIC_ACCESS: "203.0.113.0/24",
  HONEST_ENDPOINT: "https://api.example.com:6443",
  HONEST_NAMESPACE: "prod",
  HONEST_EXTERNAL_GATEWAY: "192.0.2.1",
};

/** Runs an example with constructs that only record their arguments. Of several clusters, the first counts. */
function inputOf(name: string, program: string): ExampleInput {
  const groups: ExampleInput["groups"] = {};
  let input: ExampleInput | undefined;
  class Recorder {
    constructor(_scope: unknown, id: string, props: ClusterProps) {
      if (props?.iaas) input ??= { id, props, groups };
    }
    addNodeGroup = (group: string, props: NodeGroupProps) => Object.assign(groups, { [group]: props });
    resourcesOf = () => new Map();
    synth = () => undefined;
  }
  const { outputText } = ts.transpileModule(program, {
    compilerOptions: { module: ts.ModuleKind.CommonJS, target: ts.ScriptTarget.ES2022 },
  });
  runInNewContext(outputText, {
    exports: {},
    require: () => new Proxy({}, { get: () => Recorder }),
    process: { env: { ...variables, HONEST_IMAGE: publicClouds.find(({ page }) => page === name)?.exampleImage } },
  });
  if (!input) throw new Error(`the example ${name} creates no cluster`);
  return input;
}

export function exampleInputs(checkout: string): ExampleInputs {
  const folder = join(checkout, "examples");
  const names = readdirSync(folder).filter((name) => readdirSync(join(folder, name)).includes("main.ts"));
  return Object.fromEntries(names.map((name) => [name, inputOf(name, readFileSync(join(folder, name, "main.ts"), "utf8"))]));
}

interface Stack {
  readonly resource: Readonly<Record<string, Readonly<Record<string, Readonly<Record<string, unknown>>>>>>;
  readonly output?: Readonly<Record<string, unknown>>;
}

export async function synthesize(checkout: string, { id, props, groups }: ExampleInput): Promise<Stack> {
  const { fullSynth } = await load<typeof import("../../support/fixtures/full-synth.js")>(checkout, "test/support/fixtures/full-synth.ts");
  return fullSynth({ props, groups }, id) as Stack;
}

/** The spec as the provider receives it: Terraform unescapes text and fills in the nulls that synth omits. */
function machineSpecOf(json: unknown): MachineSpec {
  const spec = JSON.parse(JSON.stringify(json).replace(/([$%])\1\{/g, "$1{")) as MachineSpec;
  const disks = Object.entries(spec.extra_disks ?? {}).map(([name, disk]) => [name, { ...disk, type: disk.type ?? null }] as const);
  const { mirror_binaries = null, mirror_images = null, mirror_ca = null } = spec;
  return { ...spec, mirror_binaries, mirror_images, mirror_ca, extra_disks: Object.fromEntries(disks) };
}

export async function exampleFacts(checkout: string, name: string, input: ExampleInput): Promise<Facts> {
  const { resource, output = {} } = await synthesize(checkout, input);
  const revisions = Object.values(resource.honest_boot ?? {}).flatMap(({ roster, spec }) =>
    Object.entries(expandRoster(roster as Roster, machineSpecOf(spec))),
  );
  return [
    ...Object.entries(resource).flatMap(([type, instances]) => Object.keys(instances).map((id) => `${name} resource ${type}.${id}`)),
    ...Object.keys(output).map((id) => `${name} output ${id}`),
    ...revisions.map(([machine, revision]) => `${name} revision ${machine} ${revision}`),
  ];
}
