// Creates a cluster's cloud resources on a real OpenStack API: the honest-paas stack, compared with the same cloud resources and
// arguments without any honest_* resource. The runs alternate on one deployment.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { openStage, type Stage } from "../acceptance/openstack/fixture.js";
import { mirrorConfig, openStackProvider } from "../support/openstack/provider.js";
import { type Figures, figures, ratios, word } from "./figures.js";
import { output } from "./process.js";
import type { Section } from "./section.js";

export interface OpenStackApply {
  /** Number of cloud resources, excluding honest_* resources. */
  readonly resources: number;
  /** Seconds. */
  readonly kit: Figures;
  readonly plain: Figures;
  readonly ratio: Figures;
}

type Json = Record<string, Record<string, Record<string, Record<string, unknown>>>>;

/** The stack without honest_* resources. References to them are replaced by their values. */
export function plainStack(stack: string, given: Readonly<Record<string, Readonly<Record<string, unknown>>>>): Json {
  const text = stack.replace(/"\$\{(honest_\w+\.[\w-]+)\.(\w+)\}"/g, (whole: string, address: string, name: string) => {
    const value = given[address]?.[name];
    return value === undefined ? whole : JSON.stringify(value);
  });
  const { resource = {}, terraform, provider, output: _outputs, ...rest } = JSON.parse(text) as Json;
  const vendor = Object.fromEntries(Object.entries(resource).filter(([type]) => !type.startsWith("honest_")));
  // the resources that it referenced are gone, and nothing is replaced here
  for (const one of Object.values(vendor).flatMap((all) => Object.values(all)))
    if (typeof one.lifecycle === "object") delete (one.lifecycle as Record<string, unknown>).replace_triggered_by;
  const left = /\$\{(honest_[^}]*)\}/.exec(JSON.stringify(vendor))?.[1];
  if (left !== undefined) throw new Error(`nobody gave ${left}`);
  const { honest: _ours, ...required } = terraform?.required_providers ?? {};
  const { honest: _block, ...providers } = provider ?? {};
  return { ...rest, resource: vendor, provider: providers, terraform: { required_providers: required } } as Json;
}

async function plainApply(json: Json, stage: Stage, signal: AbortSignal): Promise<number> {
  const cwd = mkdtempSync(join(tmpdir(), "honest-bench-"));
  try {
    const { mirror } = await openStackProvider();
    const env = { ...process.env, ...stage.lab.environment, TF_CLI_CONFIG_FILE: join(cwd, "cli.tfrc"), CHECKPOINT_DISABLE: "1" };
    writeFileSync(env.TF_CLI_CONFIG_FILE, mirrorConfig(mirror));
    writeFileSync(join(cwd, "main.tf.json"), JSON.stringify(json));
    const terraform = (...args: string[]) => output("terraform", args, { cwd, env, signal });
    await terraform("init", "-input=false");
    const begun = performance.now();
    await terraform("apply", "-auto-approve", "-input=false");
    const seconds = (performance.now() - begun) / 1000;
    await terraform("destroy", "-auto-approve", "-input=false");
    return seconds;
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}

export const openStack: Section<OpenStackApply> = {
  title: "Apply on OpenStack",

  async measure({ rounds = 3, say, signal }) {
    const kit: number[] = [];
    const plain: number[] = [];
    let resources = 0;
    for (let round = 0; round < rounds; round += 1) {
      // a new cluster each time, because the fake machines keep the CAs that they were created with
      const stage = await openStage({ groups: { web: { scalingConfig: { desiredSize: 2 } } } });
      try {
        const begun = performance.now();
        await stage.w.apply();
        kit.push((performance.now() - begun) / 1000);
        const state = await stage.w.resources();
        const given = Object.fromEntries(state.map(({ address, values }) => [address, values]));
        resources = state.filter(({ type, address }) => type.startsWith("openstack_") && !address.startsWith("data.")).length;
        const json = plainStack(readFileSync(join(stage.w.dir, "cdk.tf.json"), "utf8"), given);
        await stage.w.destroy();
        plain.push(await plainApply(json, stage, signal));
        say(`openstack: ${kit.at(-1)?.toFixed(1)} s, plain ${plain.at(-1)?.toFixed(1)} s`);
      } finally {
        await stage.w.attempt(["destroy", "-no-color", "-auto-approve", "-input=false"]);
        // the plain stack's state is lost if its apply fails
        await stage.lab.clean();
        await stage.close();
      }
    }
    return { resources, kit: figures(kit), plain: figures(plain), ratio: ratios(kit, plain) };
  },

  limits: ({ ratio }) => [
    {
      what: "apply on OpenStack, 3 control plane nodes and 2 workers ÷ the same cloud resources alone",
      figure: word(ratio, 2),
      value: ratio.median,
      most: 1.1,
      unit: "",
    },
  ],

  page: ({ resources, kit, plain, ratio }) =>
    `${ratio.runs} pairs on the [test deployment](../../test/openstack/README.md), with ${resources} cloud resources. \`terraform apply\` takes ${word(kit, 1, " s")}
for the synthesized stack, and ${word(plain, 1, " s")} for the same cloud resources in plain Terraform. The nodes are fakes that are Ready in
a second, so the difference is the cost of the \`honest_*\` resources and their ordering.`,
};
