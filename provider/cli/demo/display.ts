// Where the demo's progress goes: a block that is redrawn on a terminal, or an append-only log in a pipe.
import type { Io } from "../command.js";

export interface Display {
  /** Reports a change. A terminal redraws `block`; a pipe gets `line`, if there is one. */
  update(block: readonly string[], line?: string): void;
  /** Like `update`, but the block stays on the screen and the next one starts below it. */
  finish(block: readonly string[], line: string): void;
}

type Size = ReturnType<NonNullable<Io["size"]>>;

const defaultSize: Size = { columns: 80, rows: 24 };

/** With `verbose` a terminal gets the log too, because the details would not fit into a block. */
export function displayFor({ out, terminal, env, size }: Pick<Io, "out" | "terminal" | "env" | "size">, verbose: boolean): Display {
  if (terminal && !verbose && env.TERM !== "dumb") return terminalDisplay(out, size ?? (() => defaultSize));
  const append = (_block: readonly string[], line?: string): void => {
    if (line !== undefined) out(`${line}\n`);
  };
  return { update: append, finish: append };
}

function terminalDisplay(out: Io["out"], size: () => Size): Display {
  let height = 0;
  const draw = (lines: readonly string[]): void => {
    // to the first column, up to the block's first line, and erase everything below
    const erase = height > 0 ? `\r\u001b[${height}A\u001b[J` : "";
    out(erase + lines.map((line) => `${line}\n`).join(""));
    height = lines.length;
  };
  return {
    update: (block) => draw(clip(block, size())),
    finish(block) {
      draw(block);
      height = 0;
    },
  };
}

/** The cursor cannot return to a line that has wrapped or scrolled away. Keeps the heading and the last lines. */
function clip(block: readonly string[], { columns, rows }: Size): readonly string[] {
  const width = (columns || defaultSize.columns) - 1;
  const height = Math.max(3, (rows || defaultSize.rows) - 1);
  const lines = block.flatMap((line) => line.split("\n"));
  const hidden = lines.length - height + 1;
  const shown = lines.length <= height ? lines : [...lines.slice(0, 1), `      (${hidden} more lines)`, ...lines.slice(1 + hidden)];
  return shown.map((line) => (line.length > width ? `${line.slice(0, width - 1)}…` : line));
}
