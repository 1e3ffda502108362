// The output of handover: the list of objects and the next steps.
import { shellWord } from "../../base/shell.js";
import { labelOf } from "../../composite/handover/configuration.js";
import type { Found } from "../../composite/handover/from-constructs.js";

export function listing({ from, cluster, groups, objects, removed, left, outputs }: Found): string {
  const names = Object.entries(objects).sort(([a], [b]) => (a < b ? -1 : 1));
  const width = Math.max(...names.map(([name]) => name.length));
  const to = from === "constructs" ? "honest_cluster" : "a stack of constructs";
  const count = Object.keys(groups).length;
  const lines = [
    `cluster ${cluster}, ${count === 1 ? "1 group" : `${count} groups`}: from ${from === "constructs" ? "constructs" : "honest_cluster"} to ${to}`,
    "",
    `${names.length} objects to migrate:`,
    ...names.map(([name, { current }]) => `  ${name.padEnd(width)}  ${current?.type ?? ""}`),
    "",
    `removed from the old state, not destroyed: ${removed.length === 1 ? "1 resource" : `${removed.length} resources`}`,
    ...(left.length > 0 ? ["", "stays with the old configuration:", ...left.map((address) => `  ${address}`)] : []),
    ...(outputs.length > 0 ? ["", `outputs of the old configuration, which are not migrated: ${outputs.join(", ")}`] : []),
  ];
  return `${lines.join("\n")}\n`;
}

export const nextSteps = (found: Found, out: string): string =>
  (found.from === "constructs" ? toManaged(found, out) : toConstructs(found, out)).join("\n");

/** The alternative to import blocks. */
const importCommands = ({ cluster, groups }: Found): readonly string[] => [
  `terraform import honest_cluster.${labelOf(cluster)} bundle:${cluster}.bundle`,
  ...Object.keys(groups).map((name) => `terraform import honest_node_group.${labelOf(name)} "bundle:${cluster}.bundle#${name}"`),
];

const toManaged = (found: Found, out: string): readonly string[] => [
  "",
  `1. Copy ${out}/new.tf and ${out}/${found.cluster}.bundle into the new configuration and run terraform plan there: ${1 + Object.keys(found.groups).length} to import, 0 to add, 0 to change, 0 to destroy. Then apply, with the passphrase still in the environment.`,
  "   To use the CLI instead, delete the import blocks from new.tf and run:",
  ...importCommands(found).map((command) => `     ${command}`),
  `2. Remove the cluster from the old CDKTF app, put ${out}/old.tf next to its cdk.tf.json and apply there: 0 to destroy.`,
  `3. Delete ${out}, the copy of the bundle and the import blocks. The bundle and its passphrase give full access to the cluster.`,
];

const toConstructs = ({ cluster }: Found, out: string): readonly string[] => [
  "",
  `1. Add ${out}/new.ts to the new CDKTF app and synthesize it.`,
  `2. honest-paas handover state --bundle ${shellWord(`${out}/${cluster}.bundle`)} --stack cdktf.out/stacks/NAME --out ${cluster}.tfstate, then terraform state push in that stack's folder, then terraform plan: no changes.`,
  `3. Remove the cluster, its node groups and its addons from the old configuration, put ${out}/old.tf there and apply: 0 to destroy.`,
  `4. Delete ${out} and ${cluster}.tfstate. The state, or the bundle with its passphrase, gives full access to the cluster.`,
];
