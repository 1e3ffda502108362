// Parses the arguments into a command and its flags.

import { UserError } from "../base/user-error.js";
import type { Command, Flag, FlagValues } from "./command.js";

export type Parsed =
  | { readonly kind: "run"; readonly command: Command; readonly flags: FlagValues }
  /** `words` is "" for the top-level help, or a group such as "mirror". */
  | { readonly kind: "help"; readonly words: string; readonly command?: Command };

const asksHelp = (word: string): boolean => word === "--help" || word === "-h";

/** The command with the most words that the arguments begin with. */
function choose(commands: readonly Command[], argv: readonly string[]): Command | undefined {
  const begins = (command: Command): boolean => command.name.split(" ").every((word, i) => argv[i] === word);
  return commands.filter(begins).sort((a, b) => b.name.length - a.name.length)[0];
}

export function readFlags(flags: readonly Flag[], words: readonly string[]): FlagValues {
  const values: Record<string, string[]> = {};
  for (let i = 0; i < words.length; i += 1) {
    const word = words[i] ?? "";
    const [, name = "", inline] = /^--([a-z-]+)(?:=(.*))?$/s.exec(word) ?? [];
    const flag = flags.find((f) => f.name === name);
    if (!flag) throw new UserError(`Unknown argument "${word}". Allowed: ${[...flags.map((f) => `--${f.name}`), "--help"].join(", ")}.`);
    const seen = values[name];
    if (seen && !flag.many) throw new UserError(`--${name} is given twice.`);
    let value = "";
    if (flag.value) {
      const given = inline ?? words[++i];
      if (given === undefined || given === "") throw new UserError(`--${name} needs a value: ${flag.value}.`);
      // Node.js has put this character in the place of each byte that is not UTF-8.
      if (given.includes("\ufffd"))
        throw new UserError(`--${name} is not valid UTF-8. Set the terminal's encoding to UTF-8, or rename the file.`);
      value = given;
    } else if (inline !== undefined) throw new UserError(`--${name} takes no value.`);
    values[name] = [...(seen ?? []), value];
  }
  return values;
}

/** Replaces an alias in the first position with the command's name. */
function resolveAlias(commands: readonly Command[], argv: readonly string[]): readonly string[] {
  const command = commands.find(({ aliases }) => aliases?.includes(argv[0] ?? ""));
  return command ? [...command.name.split(" "), ...argv.slice(1)] : argv;
}

export function parse(commands: readonly Command[], given: readonly string[]): Parsed {
  const argv = resolveAlias(commands, given);
  const [head] = argv;
  if (head === undefined || head === "help" || asksHelp(head)) {
    const topic = resolveAlias(commands, argv.slice(1));
    const command = choose(commands, topic);
    return command ? { kind: "help", words: topic.join(" "), command } : { kind: "help", words: "" };
  }
  const command = choose(commands, argv);
  const help = argv.some(asksHelp);
  if (!command) {
    if (commands.some((c) => c.name.startsWith(`${head} `)) && (help || argv.length === 1)) return { kind: "help", words: head };
    throw new UserError(`Unknown command "${argv.join(" ")}". Run "honest-paas --help" to list the commands.`);
  }
  if (help) return { kind: "help", words: command.name, command };
  return { kind: "run", command, flags: readFlags(command.flags, argv.slice(command.name.split(" ").length)) };
}
