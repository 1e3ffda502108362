// The real `honest-paas serve` as a subprocess.
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { resolve } from "node:path";
import { freePort } from "../harness/free-port.js";
import { until } from "./client.js";

export const builtCli = resolve(import.meta.dirname, "../../../dist/cli/honest-paas.js");

export interface Served {
  readonly url: string;
  readonly child: ChildProcess;
  stdout(): string;
  log(): string;
  /** Resolves to the exit code. */
  end(signal?: NodeJS.Signals): Promise<number | null>;
}

export interface ServeOptions {
  /** @default the build in dist */
  readonly cli?: string;
  readonly env?: Readonly<Record<string, string>>;
  /** Of the token webhook, which a cluster keeps for life. @default a free one */
  readonly webhookPort?: number;
}

/** Resolves once it has logged its start. */
export async function serve(flags: readonly string[], { cli = builtCli, env = {}, webhookPort }: ServeOptions = {}): Promise<Served> {
  const webhook = "--authenticator-listen";
  const ports = ["--listen", "0", ...(flags.includes(webhook) ? [] : [webhook, String(webhookPort ?? (await freePort()))])];
  const child = spawn(process.execPath, [cli, "serve", ...ports, ...flags], {
    env: { ...process.env, ...env },
    stdio: ["ignore", "pipe", "pipe"],
  });
  let stdout = "";
  let log = "";
  child.stdout.on("data", (chunk: Buffer) => {
    stdout += chunk;
  });
  child.stderr.on("data", (chunk: Buffer) => {
    log += chunk;
  });
  const closed = once(child, "close");
  const port = await until("serve has started", () => {
    if (child.exitCode !== null) throw new Error(`serve ended with ${child.exitCode}:\n${log}`);
    return /"message":"started".*?"port":(\d+)/.exec(log)?.[1];
  });
  const end = async (signal: NodeJS.Signals = "SIGINT"): Promise<number | null> => {
    child.kill(signal);
    return (await closed)[0];
  };
  return { url: `http://127.0.0.1:${port}`, child, stdout: () => stdout, log: () => log, end };
}
