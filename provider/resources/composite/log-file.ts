// The progress log of an apply. Terraform shows no provider output until a resource finishes. The path is known at plan time, so a user or
// a pipeline can follow the log from its first line.
import { appendFileSync, mkdirSync } from "node:fs";
import { dirname } from "node:path";
import { messageOf } from "../../base/error-message.js";
import { dataPath } from "../../composite/state/paths.js";
import type { Context } from "../../terraform/framework/resource.js";

export const logPath = (name: string): string => dataPath(`${name}.log`);

/** Returns a context that also appends info messages to `path`, unless it is null. A write failure is logged once and otherwise ignored. */
export function withLogFile(context: Context, path: string | null): Context {
  if (path === null) return context;
  let warned = false;
  return {
    ...context,
    log(level, message, fields) {
      context.log(level, message, fields);
      if (level !== "info") return;
      const who = fields?.node ?? fields?.cluster;
      try {
        mkdirSync(dirname(path), { recursive: true });
        appendFileSync(path, `${new Date(context.clock.now()).toISOString()} ${typeof who === "string" ? `${who}: ` : ""}${message}\n`);
      } catch (cause) {
        if (!warned) context.log("warn", `${path} cannot be written: ${messageOf(cause)}`);
        warned = true;
      }
    },
  };
}
