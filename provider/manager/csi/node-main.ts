// Entry point of csi-node.cjs, which runs on every local machine: node csi-node.cjs CSI_SOCKET REGISTRATION_SOCKET
import { once } from "node:events";
import { runDaemon } from "../../base/daemon.js";
import { outputOf } from "../../base/exec.js";
import { type NodeMachine, nodeService, registrationService } from "./node.js";
import { serveOn } from "./serve.js";

/** The pod shares the machine's process IDs, so process 1 is its systemd. */
const run: NodeMachine["run"] = (script, ...args) =>
  outputOf("nsenter", ["--target=1", "--mount", "--", "sh", "-c", script, "csi", ...args], {
    env: { PATH: "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin" },
  });

runDaemon(async (signal, log) => {
  const [socket, registration] = process.argv.slice(2);
  if (!socket || !registration) throw new Error("usage: csi-node.cjs CSI_SOCKET REGISTRATION_SOCKET");
  const id = (await run("cat /var/lib/cloud/data/instance-id")).trim();
  await serveOn(socket, nodeService({ id, run }), signal);
  await serveOn(registration, registrationService(socket, log), signal);
  log(`serving machine ${id}`);
  if (!signal.aborted) await once(signal, "abort");
});
