// Backs up the state file while Terraform writes it.
import { type FSWatcher, watch } from "node:fs";
import { basename, dirname } from "node:path";
import { messageOf } from "../../base/error-message.js";
import { backUpState } from "./state-file.js";

export interface Watch {
  /** Takes a final backup. */
  stop(): void;
}

/** Checks after every change event, and every 250 ms for file systems that send none (network mounts). */
export function watchState(stateFile: string, report: (problem: string) => void): Watch {
  let reported = false;
  const backUp = (): void => {
    try {
      backUpState(stateFile);
    } catch (cause) {
      if (!reported) report(`cannot back up the Terraform state: ${messageOf(cause)}`);
      reported = true;
    }
  };
  let watcher: FSWatcher | undefined;
  try {
    watcher = watch(dirname(stateFile), (_event, name) => {
      if (name === null || name === basename(stateFile)) backUp();
    });
    watcher.on("error", () => watcher?.close());
  } catch (cause) {
    report(`cannot watch the Terraform state file, polling it instead: ${messageOf(cause)}`);
  }
  const timer = setInterval(backUp, 250);
  backUp();
  return {
    stop() {
      watcher?.close();
      clearInterval(timer);
      backUp();
    },
  };
}
