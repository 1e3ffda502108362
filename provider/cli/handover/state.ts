// honest-paas handover state: converts a bundle to a state file for a CDKTF stack.
import { randomUUID } from "node:crypto";
import { resolve } from "node:path";
import { shellWord } from "../../base/shell.js";
import { UserError } from "../../base/user-error.js";
import { passphraseFrom } from "../../composite/handover/passphrase.js";
import { toState } from "../../composite/handover/to-state.js";
import { findTerraform, installHint } from "../../terraform/runner/find.js";
import { initializedBy } from "../../terraform/runner/state.js";
import { type Command, type FlagValues, first } from "../command.js";
import { passphraseHelp, stackAt, stackFlags, stateFrom } from "./command.js";

export const handoverState: Command = {
  name: "handover state",
  summary: "Write the Terraform state with which a CDKTF stack adopts a cluster from a bundle.",
  details: [
    "The stack must be synthesized and initialized, and its spec must match the bundle; the generated new.ts does. Resources already in the stack's state are kept.",
    "The output contains the cluster's private keys in plaintext. Push it, then delete it.",
    passphraseHelp,
    "  honest-paas handover state --bundle prod-handover/prod.bundle --stack cdktf.out/stacks/prod --out prod.tfstate\n  cd cdktf.out/stacks/prod && terraform state push ../../../prod.tfstate",
  ],
  flags: [
    { name: "bundle", value: "FILE", help: "The bundle written by honest-paas handover." },
    ...stackFlags.filter(({ name }) => name !== "cluster"),
    { name: "out", value: "FILE", help: "New file for the state." },
  ],
  async run(flags, io) {
    const bundleFile = needed(flags, "bundle");
    const out = needed(flags, "out");
    const { readBundle, writeNew } = await import("../../composite/handover/file.js");
    const { folder, state } = await stateFrom(flags, io);
    const { json, path } = stackAt(folder);
    const { program, rejected } = await findTerraform(io.env, initializedBy(folder));
    if (!program) throw new UserError(["No terraform found.", ...rejected, installHint].join(" "));
    const bundle = await readBundle(resolve(io.cwd, bundleFile), passphraseFrom(io.env));
    const made = toState(bundle, {
      stack: json,
      where: path,
      state,
      lineage: randomUUID(),
      terraformVersion: program.version,
      registry: program.name === "tofu" ? "registry.opentofu.org" : "registry.terraform.io",
    });
    writeNew(resolve(io.cwd, out), `${JSON.stringify(made.state, null, 2)}\n`);
    const count = Object.keys(bundle.objects).length;
    io.say(`${out}: serial ${made.state.serial}, ${count} objects of cluster ${bundle.cluster} for ${folder}`);
    for (const line of made.differences) io.say(`the first plan will show: ${line}`);
    io.say(
      `In ${folder}, run ${program.name} state push ${shellWord(resolve(io.cwd, out))}, then ${program.name} plan. Then delete ${out}, which contains private keys.`,
    );
    return 0;
  },
};

function needed(flags: FlagValues, name: string): string {
  const value = first(flags, name);
  if (value === undefined) throw new UserError(`--${name} is missing. See honest-paas handover state --help.`);
  return value;
}
