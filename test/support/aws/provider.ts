// HashiCorp's provider for AWS. Building it takes longer than all tests: it is conda-forge's build where micromamba is there,
// and else what terraform init gets from its registry.
import { existsSync } from "node:fs";
import { join } from "node:path";
import { cacheRoot } from "../../../provider/clients/mirror/cache.js";
import { onPath } from "../../../provider/terraform/runner/find.js";
import { run } from "../clusters/demo-project.js";
import { must } from "../clusters/user-project.js";

export const awsProvider = { source: "hashicorp/aws", version: "6.46.0" };

/** A CLI configuration with which init finds it, and the kit's own in `plugins`. */
export async function awsInstallation(plugins: string): Promise<string> {
  const mirror = (path: string): string => `filesystem_mirror {\npath = ${JSON.stringify(path)}\n}\n`;
  const beside = (method: string): string => `provider_installation {\n${mirror(plugins)}${method}}\n`;
  if (!onPath("micromamba", process.env)) return beside(`direct {\ninclude = ["${awsProvider.source}"]\n}\n`);
  const prefix = join(cacheRoot(), `terraform-provider-aws-${awsProvider.version}`);
  if (!existsSync(join(prefix, "plugins")))
    await must(run("micromamba", ["create", "-qy", "-p", prefix, "-c", "conda-forge", `terraform-provider-aws=${awsProvider.version}`]));
  return beside(mirror(join(prefix, "plugins")));
}
