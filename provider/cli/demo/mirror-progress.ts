// Forwards the messages of a build's progress events and ignores the counters.
import type { Progress } from "../../clients/mirror/build.js";

export const readProgress =
  (note: (line: string) => void) =>
  (progress: Progress): void => {
    if (progress.note) note(progress.note);
  };
