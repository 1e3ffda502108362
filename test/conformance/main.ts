// npm run conformance: Kubernetes' conformance tests against a local cluster. See docs/internals/conformance.md.

import { UserError } from "../../provider/base/user-error.js";
import type { Command, Io } from "../../provider/cli/command.js";
import { commandHelp } from "../../provider/cli/help.js";
import { createInterrupts } from "../../provider/cli/interrupts.js";
import { parse } from "../../provider/cli/parse.js";
import { cacheRoot, withLock } from "../../provider/clients/mirror/cache.js";
import { ProgramFailed } from "../../provider/clients/mirror/program.js";
import { localCluster } from "./cluster.js";
import { layoutOf } from "./layout.js";
import { flags, readOptions } from "./options.js";
import { runConformance } from "./run.js";

const command: Command = {
  name: "conformance",
  summary: "Builds Kubernetes' conformance tests and their images, and runs them against a local cluster of three nodes.",
  details: [
    "Needs Linux, root, Docker, Go and mmdebstrap. Exits with 0 if every selected test has passed. See docs/internals/conformance.md.",
  ],
  flags,
  run(values, io) {
    const options = readOptions(values);
    const layout = layoutOf(cacheRoot(), options.components.kubernetes, options.hosted ? "hosted" : "local");
    const waiting = (): void => io.say("Waiting for another conformance run to end.");
    const cluster = localCluster(layout, options, io.signal);
    return withLock(layout.lock, waiting, io.signal, () => runConformance(layout, options, cluster, io));
  },
};

const { signal, insist, press } = createInterrupts();
for (const name of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.on(name, press);
const io: Io = {
  out: (text) => process.stdout.write(text),
  say: (line) => process.stderr.write(`${line}\n`),
  env: process.env,
  cwd: process.cwd(),
  terminal: process.stdout.isTTY,
  signal,
  insist,
};

try {
  const parsed = parse([command], [command.name, ...process.argv.slice(2)]);
  if (parsed.kind === "run") process.exitCode = await command.run(parsed.flags, io);
  else io.out(commandHelp(command, []).replace("honest-paas conformance", "npm run conformance --"));
} catch (cause) {
  if (signal.aborted) io.say("Interrupted. To continue, run the same command with --resume.");
  else if (cause instanceof UserError || cause instanceof ProgramFailed) io.say(`error: ${cause.message}`);
  else throw cause;
  process.exitCode = signal.aborted ? 130 : 1;
}
