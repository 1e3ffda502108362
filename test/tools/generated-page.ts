// Helpers that the generators share, mostly for the Markdown of docs/reference.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, resolve } from "node:path";

/** Plain text as Markdown: outside code spans, `<NAME>` would be taken for HTML and `*` for emphasis. */
export const prose = (text: string): string => text.replace(/`[^`]*`|[<*]/g, (found) => (found.length === 1 ? `\\${found}` : found));

export function table(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string =>
    `| ${cells.map((cell) => cell.replaceAll("|", "\\|").replace(/\s*\n\s*/g, " ")).join(" | ")} |`;
  return [head, head.map(() => "---"), ...rows].map(line).join("\n");
}

/** Writes the page. With --check it only sets the exit code if the page is out of date. */
export function writePage(path: string, parts: readonly string[]): void {
  const file = resolve(import.meta.dirname, "../..", path);
  const text = `${parts.filter((part) => part !== "").join("\n\n")}\n`;
  if (!process.argv.includes("--check")) {
    mkdirSync(dirname(file), { recursive: true });
    writeFileSync(file, text);
  } else if (!existsSync(file) || readFileSync(file, "utf8") !== text) {
    console.error(`${path} is out of date. Run: npm run generate`);
    process.exitCode = 1;
  }
}
