// An exported configuration as its tenant uses it: with the installed provider and nothing of the service.
import { join } from "node:path";
import { run } from "../clusters/demo-project.js";
import { must } from "../clusters/user-project.js";

/** Initializes the folder. `cli`: the path of honest-paas. */
export async function outside(cli: string, folder: string) {
  const terraform = (...args: readonly string[]) => run("terraform", [...args, "-no-color", "-input=false"], { cwd: folder });
  await must(run(process.execPath, [cli, "provider", "install", "--plugins", join(folder, "terraform.d/plugins")]));
  await must(terraform("init"));
  return {
    /** "" if the plan is empty, and its text otherwise. */
    async changes(): Promise<string> {
      const { code, stdout, stderr } = await terraform("plan", "-detailed-exitcode");
      return code === 0 ? "" : `exit code ${code}\n${stdout}${stderr}`;
    },
    destroy: () => must(terraform("destroy", "-auto-approve")),
  };
}
