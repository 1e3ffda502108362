// Runs a job with Terraform or OpenTofu in a private folder that is deleted afterwards. Nothing on the runner's disk outlives a job.

import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Environment } from "../../base/environment.js";
import { changesSince, checkpointFiles } from "../../composite/state/replica.js";
import { lostVariable } from "../../resources/shared/overrides.js";
import { terraform } from "../../terraform/runner/terraform.js";
import type { Job, JobResult } from "../core/reconcile.js";
import { stateEntries } from "../core/state.js";
import { type Backend, serveBackend } from "./backend.js";
import { guardPlan, type Output, readOutput } from "./output.js";
import { plannedChanges, unapproved } from "./planned.js";
import type { Run, RunContext } from "./port.js";

export interface TerraformOptions {
  /** Path of terraform or tofu. */
  readonly program: string;
  /** A plugin directory with the honest provider. */
  readonly plugins: string;
  /** The parent of the jobs' folders. */
  readonly folder: string;
  readonly env: Environment;
}

/** All that Terraform inherits. The runner's own credentials, for the database or a cloud, are not among them. */
const inherited =
  /^(PATH|HOME|XDG_CACHE_HOME|TMPDIR|DOCKER_HOST|SSL_CERT_(FILE|DIR)|NODE_EXTRA_CA_CERTS|(HTTPS?|NO)_PROXY|GO[A-Z]+|TF_CLI_CONFIG_FILE|HONEST_PAAS_(CACHE|HELM|MIRROR|QUICK_BUILD))$/i;

/** Where the provider keeps checkpoints, below the job's folder. */
const dataFolder = ".terraform/honest-paas";

export const terraformRun =
  (options: TerraformOptions): Run =>
  async (job, context) => {
    const folder = mkdtempSync(join(options.folder, "job-"));
    const backend = await serveBackend(context.storage);
    try {
      return await runIn(folder, backend, job, context, options);
    } finally {
      backend.close();
      rmSync(folder, { recursive: true, force: true });
    }
  };

async function runIn(folder: string, backend: Backend, job: Job, context: RunContext, options: TerraformOptions): Promise<JobResult> {
  const { storage, signal } = context;
  const write = (path: string, text: string): void => {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text, { mode: 0o600 });
  };
  write(join(folder, job.file ?? "main.tf"), job.configuration);
  write(join(folder, "backend.tf"), 'terraform {\n  backend "http" {}\n}\n');
  mkdirSync(join(folder, "terraform.d"));
  symlinkSync(options.plugins, join(folder, "terraform.d", "plugins"));
  const checkpoints = join(folder, dataFolder);
  for (const [path, text] of await storage.readCheckpoints()) write(join(checkpoints, path), text);

  const empty = join(folder, "empty.tfrc");
  write(empty, "");
  const env = {
    // The user's own CLI configuration could hide the provider in terraform.d.
    TF_CLI_CONFIG_FILE: empty,
    ...Object.fromEntries(Object.entries(options.env).filter(([name]) => inherited.test(name))),
    // A project without credentials must not fall back to those of the runner's user or host.
    AWS_CONFIG_FILE: empty,
    AWS_SHARED_CREDENTIALS_FILE: empty,
    AWS_EC2_METADATA_DISABLED: "true",
    HONEST_PAAS_NODE: process.execPath,
    [lostVariable]: job.lost ?? "",
    ...context.credentials,
    ...backend.env,
  };
  const layout = { stack: folder, log: join(folder, "output"), pid: join(folder, "pid"), progress: join(folder, "progress") };
  const command = async (...args: readonly string[]): Promise<Output> => {
    const ran = await terraform({ program: options.program, layout, env, signal, note: context.progress, warned: () => undefined }, args);
    backend.check();
    // A process that was killed says nothing about the request, which must be tried again.
    if (ran.code > 128) throw new Error(`terraform ${args[0]} was killed (exit code ${ran.code})`);
    const output = readOutput(readFileSync(layout.log, "utf8"));
    if (ran.code === 0 || output.errors.length > 0) return output;
    return { ...output, errors: ran.errors.map((message) => ({ address: null, code: "terraform", message })) };
  };
  const notApplied = (errors: JobResult["errors"]): JobResult => ({ applied: false, errors, completed: [] });

  const init = await command("init", "-no-color");
  if (init.errors.length > 0) return notApplied(init.errors);
  // An interrupted create leaves its resource tainted, but the provider can continue it.
  for (const [address, { tainted }] of stateEntries(await storage.readState())) if (tainted) await command("untaint", "-no-color", address);

  const targets = (job.targets ?? []).map((address) => `-target=${address}`);
  const plan = await command("plan", "-json", "-out=plan", ...(job.destroy ? ["-destroy"] : []), ...targets);
  const refused = plan.errors.length > 0 ? plan.errors : guardPlan(job, plan);
  if (refused.length > 0 && (!job.planOnly || plan.errors.length > 0)) return notApplied(refused);
  if (job.planOnly || job.approved) {
    const shown = plan.planned.size > 0 ? await command("show", "-json", "plan") : null;
    if (shown && shown.errors.length > 0) return notApplied(shown.errors);
    const changes = shown ? plannedChanges(readFileSync(layout.log, "utf8")) : [];
    if (job.planOnly) return { ...notApplied(refused), changes };
    const beyond = unapproved(changes, job.approved ?? []);
    if (beyond.length > 0) return notApplied(beyond);
  }

  const { errors, completed } = await command("apply", "-json", "plan");
  // Terraform leaves this file if it could not reach the backend.
  const unsaved = join(folder, "errored.tfstate");
  if (existsSync(unsaved)) await storage.writeState(readFileSync(unsaved, "utf8"));
  await storage.writeCheckpoints(changesSince(null, checkpointFiles(checkpoints)));
  // That error only tells a user of Terraform to untaint, which the next job does.
  const causes = errors.filter(({ code }) => code !== "create-incomplete");
  return { applied: true, errors: causes.length > 0 ? causes : errors, completed };
}
