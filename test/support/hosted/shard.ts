// A shard in the management cluster of the hosted tests, from the Shard construct in a stack of its own.
import { mkdirSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import type { ShardHandleProps, ShardProps } from "../../../constructs/index.js";
import { run } from "../clusters/demo-project.js";
import { type ProgramProject, programProject } from "../clusters/program-project.js";
import { must } from "../clusters/user-project.js";
import type { Management } from "./management.js";

export interface TestShard {
  /** For controlPlane.hosted.shard. */
  readonly handle: ShardHandleProps;
  /** The same in snake_case, for HCL. */
  readonly input: object;
  readonly project: ProgramProject;
  /** Applies the shard with these props instead of the earlier ones. */
  change(props: ShardProps): Promise<void>;
  close(): Promise<void>;
}

const imported = (path: string): string => JSON.stringify(pathToFileURL(resolve(import.meta.dirname, "../../..", path)).href);

/** With `dir`, the state is there, and an earlier run's shard is used again. */
export async function shardIn(
  management: Pick<Management, "cidr" | "attributes">,
  name: string,
  props: ShardProps = {},
  dir?: string,
): Promise<TestShard> {
  if (dir) mkdirSync(dir, { recursive: true });
  const project = programProject(name, "1.36.3", dir);
  const barrier = management.attributes("honest_barrier");
  const { endpoint, ca_bundle, client_ca_cert, client_ca_key } = barrier.access as Readonly<
    Record<"endpoint" | "ca_bundle" | "client_ca_cert" | "client_ca_key", string>
  >;
  const nodes = { addresses: Object.values(barrier.members as Readonly<Record<string, string>>), cidr: management.cidr };
  const networkId = String(management.attributes("honest_local_network").id);
  const handle = {
    name,
    access: { endpoint, caBundle: ca_bundle, clientCaCert: client_ca_cert, clientCaKey: client_ca_key },
    gateway: { ...nodes, networkId },
  };
  const change = async (settings: ShardProps): Promise<void> => {
    const lines = [
      `import cdktf from ${imported("node_modules/cdktf/lib/index.js")};`,
      `import { Shard } from ${imported("dist/index.js")};`,
      "const app = new cdktf.App();",
      `new Shard(new cdktf.TerraformStack(app, ${JSON.stringify(name)}), "shard", ${JSON.stringify({ ...handle, ...settings })});`,
      "app.synth();",
    ];
    writeFileSync(join(project.dir, "main.mjs"), `${lines.join("\n")}\n`, { mode: 0o600 });
    await must(run(process.execPath, ["main.mjs"], { cwd: project.dir }));
    await must(project.terraform(["init", "-no-color", "-input=false"]));
    await project.apply();
  };
  await change(props);
  const input = { name, access: { endpoint, ca_bundle, client_ca_cert, client_ca_key }, gateway: { ...nodes, network_id: networkId } };
  return { handle, input, project, change, close: () => project.destroy() };
}
