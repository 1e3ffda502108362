// Progress of long operations. Terraform shows only "Still creating..." until a provider returns, so the caller can name a file and follow
// it. Each line is a JSON object: {at, message, node or cluster}.
import { appendFileSync } from "node:fs";
import { messageOf } from "../../base/error-message.js";
import type { Log } from "../framework/resource.js";

/** Environment variable with the file's path; without it nothing is written. */
export const progressVariable = "HONEST_PAAS_PROGRESS";

/** Also appends lines of level "info" to the file. A write failure is logged once and otherwise ignored. */
export function withProgress(log: Log, path: string | undefined): Log {
  if (!path) return log;
  let warned = false;
  return (level, message, fields) => {
    log(level, message, fields);
    if (level !== "info") return;
    try {
      appendFileSync(path, `${JSON.stringify({ ...fields, at: new Date().toISOString(), message })}\n`);
    } catch (cause) {
      const why = messageOf(cause);
      if (!warned) log("warn", `${progressVariable}=${path} cannot be written: ${why}`);
      warned = true;
    }
  };
}
