// Entry point of manager.cjs, which runs on control plane nodes: node manager.cjs CONFIG_FILE CREDENTIALS_FILE SERVICE_ACCOUNT_FOLDER
import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { systemClock } from "../base/clock.js";
import { runDaemon } from "../base/daemon.js";
import { clientOver } from "../clients/kube/client.js";
import type { ManagerConfig } from "../clients/kube/manager.js";
import { accountTransport } from "./account.js";
import { features } from "./features.js";
import { type ManagerOptions, runManager } from "./run.js";

/** JSON.parse would quote a part of the file in its error. */
function readCredentials(file: string): ReturnType<ManagerOptions["credentials"]> {
  const text = readFileSync(file, "utf8");
  try {
    return JSON.parse(text);
  } catch {
    throw new Error(`${file} is not valid JSON`);
  }
}

runDaemon(async (signal, log) => {
  const [configFile, credentialsFile, account] = process.argv.slice(2);
  if (!configFile || !credentialsFile || !account)
    throw new Error("usage: manager.cjs CONFIG_FILE CREDENTIALS_FILE SERVICE_ACCOUNT_FOLDER");
  const config = JSON.parse(readFileSync(configFile, "utf8")) as ManagerConfig;
  const transport = accountTransport(config.endpoint, account);
  log(`starting with ${Object.keys(config.features).join(", ")}`);
  await runManager(
    {
      config,
      features,
      credentials: () => readCredentials(credentialsFile),
      client: clientOver(transport, config.endpoint),
      watch: transport.watch,
      identity: `${process.env.POD_NAME ?? config.name}_${randomBytes(4).toString("hex")}`,
      clock: systemClock,
      log,
    },
    signal,
  );
});
