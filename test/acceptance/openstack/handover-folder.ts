// A user's folder with a program of constructs, and what docs/guides/handover.md has him run there, beside a managed stage.
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { type Finished, run } from "../../support/clusters/demo-project.js";
import { must } from "../../support/clusters/user-project.js";
import type { ManagedStage } from "./managed-fixture.js";

const root = resolve(import.meta.dirname, "../../..");
/** Of every bundle here, as the environment has it. */
export const passphrase = { HONEST_PAAS_BUNDLE_PASSPHRASE: "sixteen letters and more" };

export interface Folder {
  readonly dir: string;
  /** Where terraform runs. */
  readonly stack: string;
  /** Synthesizes a program whose stack has these lines in its constructor. */
  synth(body: string): Promise<void>;
  terraform(...args: readonly string[]): Promise<Finished>;
  /** Fails with terraform's words when there is something to do. */
  nothingToDo(): Promise<void>;
  close(): void;
}

/** The kit's own command, with the passphrase of the bundle. */
export const tool = (s: ManagedStage, cwd: string, ...args: readonly string[]): Promise<Finished> =>
  must(run(process.execPath, [join(root, "dist/cli/honest-paas.js"), ...args], { cwd, env: { ...s.environment, ...passphrase } }));

export function programFolder(s: ManagedStage): Folder {
  const dir = mkdtempSync(join(tmpdir(), "hp-handover-"));
  const modules = join(dir, "node_modules");
  mkdirSync(modules);
  for (const name of ["cdktf", "constructs"]) symlinkSync(join(root, "node_modules", name), join(modules, name));
  symlinkSync(root, join(modules, "honest-paas"));
  writeFileSync(join(dir, "package.json"), '{"type":"module"}\n');
  const stack = join(dir, "cdktf.out/stacks/demo");
  const at = { cwd: stack, env: s.environment };
  return {
    dir,
    stack,
    async synth(body) {
      writeFileSync(join(dir, "main.ts"), program(body));
      await must(run(process.execPath, ["--import", import.meta.resolve("tsx"), "main.ts"], { cwd: dir }));
    },
    terraform: (...args) => must(run("terraform", [...args, "-no-color"], at)),
    nothingToDo: async () => {
      await must(run("terraform", ["plan", "-input=false", "-detailed-exitcode", "-no-color"], at));
    },
    close: () => rmSync(dir, { recursive: true, force: true }),
  };
}

const program = (body: string): string => `import { App, TerraformStack } from "cdktf";
import { Cluster, HonestProvider } from "honest-paas";

class Demo extends TerraformStack {
  constructor(app: App) {
    super(app, "demo");
    new HonestProvider(this, "honest");
${body}
  }
}
const app = new App();
new Demo(app);
app.synth();
`;
