// Cleanup at normal process exit. All callbacks share one listener, because Node warns about many.
const works = new Set<() => void>();

/** Runs `work` at process exit. It must be synchronous. */
export function atExit(work: () => void): void {
  if (works.size === 0) process.once("exit", () => works.forEach((one) => void one()));
  works.add(work);
}

const terraform = process.ppid;

/**
 * Like `atExit`, but only if Terraform has written its state: it is still running and the run was not interrupted. Both checks are needed,
 * because after a second Ctrl-C Terraform writes nothing yet still outlives the provider.
 */
export const whenTerraformIsDone = (stopped: AbortSignal, work: () => void): void =>
  atExit(() => {
    // An orphaned process gets a new parent.
    if (process.ppid === terraform && !stopped.aborted) work();
  });
