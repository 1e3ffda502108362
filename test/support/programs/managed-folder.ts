// A user's folder with managed resources in it: the kit's provider installed by its own command, and a real engine to run there.
import { mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { doneBetween, type Listed, listedIn, logsIn } from "../checks/listed-and-done.js";
import { type Finished, run } from "../clusters/demo-project.js";
import { must } from "../clusters/user-project.js";
import type { PlanJson } from "./terraform.js";

const tool = resolve(import.meta.dirname, "../../../dist/cli/honest-paas.js");

export interface Planned extends Listed {
  readonly code: number;
  readonly text: string;
}

export interface ManagedFolder {
  readonly dir: string;
  /** Of every command of terraform. */
  readonly environment: Readonly<Record<string, string>>;
  /** These files are the whole configuration; strings are written as they are, data as JSON. */
  configure(files: Readonly<Record<string, string | object>>): void;
  /** `env`: beside `environment`. */
  engine(args: readonly string[], env?: Readonly<Record<string, string>>): Promise<Finished>;
  plan(env?: Readonly<Record<string, string>>): Promise<Planned>;
  /** The lines of `blocks` as the log of the apply tells that they were done, sorted. */
  apply(): Promise<{ readonly done: readonly string[]; readonly text: string }>;
  /** Attributes of a resource, "honest_cluster.this", with everything that is secret. */
  state(address: string): Promise<Readonly<Record<string, unknown>>>;
}

/** `installation`: the CLI configuration that finds the vendor's provider, and the kit's in `plugins`. */
export async function managedFolder(
  engine: string,
  credentials: Readonly<Record<string, string>>,
  installation: (plugins: string) => string | Promise<string>,
): Promise<ManagedFolder> {
  const dir = mkdtempSync(join(tmpdir(), "hp-managed-"));
  const plugins = join(dir, "terraform.d", "plugins");
  const environment = { ...credentials, TF_CLI_CONFIG_FILE: join(dir, "cli.tfrc"), TF_IN_AUTOMATION: "1" };
  writeFileSync(environment.TF_CLI_CONFIG_FILE, await installation(plugins));
  await must(run(process.execPath, [tool, "provider", "install", "--plugins", plugins]));
  const started = (args: readonly string[], env = {}): Promise<Finished> =>
    run(engine, [...args, "-no-color"], { cwd: dir, env: { ...environment, ...env } });
  return {
    dir,
    environment,
    configure(files) {
      for (const name of readdirSync(dir)) if (/\.tf(\.json)?$/.test(name)) rmSync(join(dir, name));
      for (const [name, content] of Object.entries(files))
        writeFileSync(join(dir, name), typeof content === "string" ? content : JSON.stringify(content, null, 2));
    },
    engine: started,
    async plan(env) {
      const file = "plan.bin";
      const planned = await started(["plan", "-input=false", "-detailed-exitcode", `-out=${file}`], env);
      const text = (planned.stdout + planned.stderr).replace(/[│╷╵]/g, " ").replace(/\s+/g, " ");
      if (planned.code === 1) return { code: 1, text, blocks: [], steps: [] };
      const shown = await must(started(["show", "-json", file]));
      return { code: planned.code, text, ...listedIn(JSON.parse(shown.stdout) as PlanJson) };
    },
    async apply() {
      const before = logsIn(dir);
      const done = await must(started(["apply", "-input=false", "-auto-approve"]));
      return { done: doneBetween(before, logsIn(dir)), text: done.stdout + done.stderr };
    },
    async state(address) {
      const shown = await must(started(["show", "-json"]));
      const { values } = JSON.parse(shown.stdout) as { values?: { root_module?: { resources?: { address: string; values: object }[] } } };
      const found = values?.root_module?.resources?.find((one) => one.address === address);
      if (!found) throw new Error(`no ${address} in the state`);
      return found.values as Readonly<Record<string, unknown>>;
    },
  };
}
