// honest-paas converge: plan and apply until nothing is pending.
import { realpathSync } from "node:fs";
import { resolve } from "node:path";
import { systemClock } from "../../base/clock.js";
import { UserError } from "../../base/user-error.js";
import { findTerraform, installHint } from "../../terraform/runner/find.js";
import { stackFolder } from "../../terraform/runner/state.js";
import { type Command, type FlagValues, first, has, type Io, wholeNumber } from "../command.js";
import { type ConvergeEvent, eventJson } from "./event.js";
import { converge as loop } from "./loop.js";
import { eventLines } from "./render.js";
import { defaultLimit, filesOf, pauseMs, withRunner } from "./runner.js";

async function run(flags: FlagValues, io: Io): Promise<number> {
  const json = has(flags, "json");
  const rules = {
    limit: wholeNumber(flags, "limit", { min: 1, max: 10_000, otherwise: defaultLimit }),
    yes: has(flags, "yes"),
    allowDestroy: has(flags, "allow-destroy"),
  };
  if (json && !rules.yes) throw new UserError("--json cannot prompt for confirmation. Add --yes, or omit --json to confirm interactively.");
  const { program, rejected } = await findTerraform(io.env);
  if (!program) throw new UserError(["No terraform found.", ...rejected, installHint].join(" "));
  // Resolve symlinks to match the working directory that the kernel reports for a process.
  const stack = realpathSync(stackFolder(resolve(io.cwd, first(flags, "stack") ?? ".")));
  const files = filesOf(stack, io.env);

  const emit = (event: ConvergeEvent): void =>
    json
      ? io.out(`${eventJson(event)}\n`)
      : io.out(
          eventLines(event, io)
            .map((line) => `${line}\n`)
            .join(""),
        );
  const note = (text: string): void => emit({ event: "note", text });
  const planArgs = [
    ...(flags["var-file"] ?? []).map((file) => `-var-file=${resolve(io.cwd, file)}`),
    ...(flags.var ?? []).map((assignment) => `-var=${assignment}`),
  ];
  const insist = io.insist ?? new AbortController().signal;
  const ask = async (question: string): Promise<string | undefined> => (json ? undefined : io.ask?.(question));
  return withRunner({ program: program.path, files, env: io.env, planArgs, note, signal: io.signal, insist }, (runner) =>
    loop({ runner, rules, emit, ask, signal: io.signal, pauseMs, clock: systemClock }),
  );
}

export const converge: Command = {
  name: "converge",
  summary: "Run terraform plan and apply repeatedly until all machines are up to date and the plan is empty.",
  details: [
    "Each plan is saved, shown and applied exactly as shown. The command asks for confirmation before the first apply, and again whenever a plan destroys or replaces anything other than a machine, its honest_node or its attachments.",
    "It stops at the first error, when preflight checks refuse to take a node down, when the rolling update is blocked in two consecutive plans, or when a plan is unchanged after being applied twice.",
    "Ctrl-C stops after the current apply; a second Ctrl-C interrupts Terraform. Run the command again at any time to continue, even after it was killed.",
    "Run terraform init first. TF_WORKSPACE, TF_DATA_DIR, TF_VAR_name and TF_CLI_ARGS_plan work as they do for Terraform.",
    "Exit codes: 0 done, 1 error, 2 stopped with changes remaining, 130 interrupted.",
  ],
  flags: [
    { name: "stack", value: "FOLDER", help: "Stack directory. Default: the current directory, or the only stack in its cdktf.out." },
    { name: "yes", help: "Skip the confirmation before the first apply." },
    { name: "allow-destroy", help: "Skip the confirmation for destroys that are not part of a rolling update." },
    { name: "limit", value: "N", help: `Maximum number of applies, 1 to 10000. Default: ${defaultLimit}.` },
    { name: "var-file", value: "FILE", many: true, help: "Passed to terraform plan as -var-file. Can be repeated." },
    { name: "var", value: "NAME=VALUE", many: true, help: "Passed to terraform plan as -var. Can be repeated." },
    { name: "json", help: "Print one JSON object per line instead of text. Requires --yes." },
  ],
  run,
};
