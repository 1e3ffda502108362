// Starts a cloud's provider as Terraform would, in its own session, and returns a client for it. The process ends on `close`, when we exit,
// or at our next start if we are killed (socket-dir.ts).
import { type ChildProcess, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import { setTimeout as sleep } from "node:timers/promises";
import { messageOf } from "../../base/error-message.js";
import { identityOf } from "../../base/process-identity.js";
import type { Log } from "../framework/resource.js";
import { createServerCertificate, type ServerCertificate } from "../protocol/certificate.js";
import { grpcStatus } from "../protocol/grpc-status.js";
import { createClient, type Transport } from "./client.js";
import { connectGrpc, type GrpcClient, GrpcError } from "./grpc-client.js";
import { rpcs, servicePrefix } from "./messages.js";
import { makeSocketDir, recordOwner, removeSocketDir, sweepSocketDirs } from "./socket-dir.js";
import { captureStderr, type StderrTail } from "./stderr-tail.js";
import { type Vendor, VendorLost, VendorProblem } from "./vendor.js";
import { vendorEnv } from "./vendor-env.js";
import { type Handshake, parseHandshake } from "./vendor-handshake.js";

export interface Timeouts {
  /** From process start to the handshake. @default 60 000, as in Terraform */
  readonly handshakeMs: number;
  /** For every call except apply, which the resource's own `timeouts` limit. @default 600 000 */
  readonly callMs: number;
  /** The keepalive interval, and the timeout for its response. @default 330 000 and 60 000 */
  readonly pingMs: number;
  readonly pongMs: number;
  /** From Shutdown to SIGKILL. @default 1500, because Terraform gives us two seconds to exit */
  readonly closeMs: number;
}
const defaults: Timeouts = { handshakeMs: 60_000, callMs: 600_000, pingMs: 330_000, pongMs: 60_000, closeMs: 1500 };

export interface LaunchOptions {
  /** The plugin's executable, already verified by locate.ts. */
  readonly program: string;
  /** See `Vendor.name`. */
  readonly name: string;
  readonly log: Log;
  /** @default this process's */
  readonly env?: NodeJS.ProcessEnv;
  /** Providers search it for files such as clouds.yaml. @default this process's */
  readonly cwd?: string;
  readonly terraformVersion?: string;
  readonly timeouts?: Partial<Timeouts>;
}

interface Started {
  readonly child: ChildProcess;
  /** Resolves to a description of how the process exited. */
  readonly exit: Promise<string>;
  readonly stderrTail: StderrTail;
  readonly handshake: Handshake;
}

export async function launchVendor(options: LaunchOptions): Promise<Vendor> {
  const timeouts = { ...defaults, ...options.timeouts };
  sweepSocketDirs(options.log);
  const socketDir = makeSocketDir();
  const certificate = createServerCertificate();
  try {
    const started = await start(options, timeouts, certificate, socketDir);
    try {
      const grpc = await connectGrpc({
        ...timeouts,
        certificate,
        address: started.handshake.address,
        pinned: started.handshake.certificate,
      });
      return vendorOf(options, timeouts, started, grpc, socketDir);
    } catch (cause) {
      started.child.kill("SIGKILL");
      const why = messageOf(cause);
      throw new VendorProblem(
        `Cannot connect to ${options.name}`,
        withStderr(`${options.program} completed the handshake, but the connection failed: ${why}.`, started.stderrTail),
        "plugin-unreachable",
      );
    }
  } catch (cause) {
    removeSocketDir(socketDir);
    throw cause;
  }
}

const withStderr = (text: string, stderrTail: StderrTail): string => {
  const output = stderrTail.text();
  return output === "" ? text : `${text}\n\n${output}`;
};

function spawnPlugin({ program, cwd, env = process.env }: LaunchOptions, certificate: ServerCertificate, socketDir: string): ChildProcess {
  return spawn(program, [], {
    // a separate session, so that Ctrl-C, which goes to the whole process group, does not interrupt the plugin's work
    detached: true,
    stdio: ["ignore", "pipe", "pipe"],
    env: vendorEnv(env, { certPem: certificate.certPem, socketDir }),
    ...(cwd === undefined ? {} : { cwd }),
  });
}

/** Retries on ETXTBSY: a newly written file may still be open in another process that is being forked. */
async function spawned(make: () => ChildProcess): Promise<ChildProcess | NodeJS.ErrnoException> {
  for (let attempt = 1; ; attempt += 1) {
    const child = make();
    const failed = await new Promise<NodeJS.ErrnoException | null>((resolve) => {
      child.once("spawn", () => resolve(null));
      child.once("error", resolve);
    });
    if (failed === null) return child;
    if (failed.code !== "ETXTBSY" || attempt === 5) return failed;
    await sleep(100 * attempt);
  }
}

async function start(options: LaunchOptions, timeouts: Timeouts, certificate: ServerCertificate, socketDir: string): Promise<Started> {
  const { program, name, log } = options;
  const child = await spawned(() => spawnPlugin(options, certificate, socketDir));
  if (child instanceof Error) throw new VendorProblem(`Cannot start ${name}`, `${program}: ${startHint(child)}`, "plugin-start-failed");
  const stderrTail = captureStderr(log, name);
  if (child.stderr) createInterface({ input: child.stderr }).on("line", (line) => stderrTail.line(line));
  if (child.pid !== undefined) recordOwner(socketDir, child.pid);
  const end = (): void => {
    child.kill("SIGKILL");
    removeSocketDir(socketDir);
  };
  process.once("exit", end);
  child.once("exit", () => process.removeListener("exit", end));
  const exit = new Promise<string>((resolve) => {
    child.once("close", (code, signal) => resolve(signal ? `was killed by ${signal}` : `exited with code ${code}`));
  });
  const line = await firstLine(child, timeouts.handshakeMs);
  const handshake = typeof line === "string" ? parseHandshake(line) : line.why;
  if (typeof handshake !== "string") return { child, exit, stderrTail, handshake };
  child.kill("SIGKILL");
  throw new VendorProblem(
    `Plugin handshake with ${name} failed`,
    withStderr(`${program}: ${handshake}.`, stderrTail),
    "plugin-handshake-failed",
  );
}

function startHint(cause: NodeJS.ErrnoException): string {
  const hints: Readonly<Record<string, string>> = {
    ENOEXEC:
      "not a valid executable for this platform. The download may be corrupt or for another platform; delete it and run terraform init again.",
    EACCES:
      "permission to execute it was denied. Check that its directory is not mounted noexec, then delete it and run terraform init again.",
    ENOENT: "the file or its interpreter does not exist. Run terraform init.",
  };
  return hints[cause.code ?? ""] ?? cause.message;
}

function firstLine(child: ChildProcess, limitMs: number): Promise<string | { readonly why: string }> {
  return new Promise((resolve) => {
    const timer = setTimeout(() => resolve({ why: `it printed no handshake within ${Math.round(limitMs / 1000)} s` }), limitMs);
    const settle = (result: string | { readonly why: string }): void => {
      clearTimeout(timer);
      resolve(result);
    };
    // later lines are consumed too, so that the plugin never blocks on a full pipe
    if (child.stdout) createInterface({ input: child.stdout }).on("line", (line) => settle(line));
    // "close" rather than "exit", so that all of stderr has been read
    child.once("close", (code, signal) =>
      settle({ why: `it ${signal ? `was killed by ${signal}` : `exited with code ${code}`} before the handshake` }),
    );
  });
}

function vendorOf(options: LaunchOptions, timeouts: Timeouts, started: Started, grpc: GrpcClient, socketDir: string): Vendor {
  const { child, exit, stderrTail } = started;
  const { name } = options;
  let closing = false;
  void exit.then(() => {
    grpc.destroy();
    removeSocketDir(socketDir);
  });
  // the connection breaks shortly before the process exits and its panic can be read
  const lost = async (cause: GrpcError, call: string): Promise<VendorLost> => {
    const how = await Promise.race([exit, sleep(1000, null)]);
    const why = how === null ? cause.message : `its process ${how}`;
    return new VendorLost(`${name} did not respond to ${call}: ${why}`, stderrTail.text());
  };
  const { protocol } = started.handshake;
  const applyPath = `${servicePrefix[protocol]}${rpcs.apply.names[protocol]}`;
  const transport: Transport = {
    protocol,
    process: child.pid === undefined ? null : identityOf(child.pid),
    alive: () => !closing && child.exitCode === null && child.signalCode === null && grpc.alive(),
    async call(path, request) {
      try {
        return await grpc.call(path, request, path === applyPath ? null : timeouts.callMs);
      } catch (cause) {
        if (!(cause instanceof GrpcError)) throw cause;
        const call = path.slice(path.lastIndexOf("/") + 1);
        if (cause.status === grpcStatus.unimplemented)
          throw new VendorProblem(
            `${name} does not implement ${call}`,
            "Install a version of this provider that does.",
            "plugin-rpc-unsupported",
          );
        throw await lost(cause, call);
      }
    },
    async close() {
      if (closing) return;
      closing = true;
      try {
        await grpc.call("/plugin.GRPCController/Shutdown", new Uint8Array(), timeouts.closeMs);
      } catch (cause) {
        // the process is killed below, or has already exited
        options.log("debug", `${name} did not respond to Shutdown: ${messageOf(cause)}`);
      }
      if ((await Promise.race([exit, sleep(timeouts.closeMs, null)])) !== null) return;
      child.kill("SIGKILL");
      await exit;
    },
  };
  return createClient(transport, { name, terraformVersion: options.terraformVersion ?? "1.11.0" });
}
