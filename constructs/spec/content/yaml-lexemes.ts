// The differences between the syntax of PyYAML, which cloud-init uses, and of the yaml package, which follows YAML 1.2 strictly.
import { loadYaml } from "./load-yaml.cjs";

export interface Lexeme {
  /** A token type of the yaml package, or "plain" or "block" for the text of a scalar without quotes. */
  readonly type: string;
  readonly text: string;
  readonly offset: number;
  /** How many [ and { enclose it. */
  readonly depth: number;
}

export function* lexemesOf(source: string): Generator<Lexeme> {
  const { Lexer, CST } = loadYaml();
  let offset = 0;
  let depth = 0;
  let inScalar = false;
  let inBlock = false;
  for (const text of new Lexer().lex(source)) {
    const type: string = inScalar ? (inBlock ? "block" : "plain") : (CST.tokenType(text) ?? "unknown");
    inScalar = type === "scalar";
    inBlock = type === "block-scalar-header" || (inBlock && type !== "block");
    if (type === "flow-seq-end" || type === "flow-map-end") depth = Math.max(0, depth - 1);
    // These mark a state of the lexer and are not in the source.
    const marker = inScalar || type === "doc-mode" || type === "flow-error-end";
    yield { type, text: marker ? "" : text, offset, depth };
    if (type === "flow-seq-start" || type === "flow-map-start") depth += 1;
    if (!marker) offset += text.length;
  }
}

const isOpenQuote = ({ type, text }: Lexeme): boolean =>
  (type === "single-quoted-scalar" && (text.length < 2 || !text.replaceAll("''", "").endsWith("'")) && text.split("'").length % 2 === 0) ||
  (type === "double-quoted-scalar" && !text.slice(1).replace(/\\./gs, "").endsWith('"'));

/** Where the first bracket or quote opens that the lexer did not see closed. */
function firstUnclosed(source: string): number | undefined {
  let start = 0;
  for (const lexeme of lexemesOf(source)) {
    if (lexeme.type === "flow-error-end") return start;
    if (lexeme.depth === 0) start = lexeme.offset;
    if (isOpenQuote(lexeme)) return start;
  }
  return undefined;
}

/** The length of the bracketed or quoted value with which the source starts. At the top level, indentation does not matter. */
function lengthOfValue(source: string): number | undefined {
  for (const lexeme of lexemesOf(source)) {
    if (lexeme.type === "flow-error-end" || isOpenQuote(lexeme)) return undefined;
    if (lexeme.depth === 0 && /-end$|-quoted-scalar$/.test(lexeme.type)) return lexeme.offset + lexeme.text.length;
  }
  return undefined;
}

/** Each repair reads the source again, so this bounds the characters read in all. */
const mostWork = 2_000_000;

/**
 * PyYAML lets a value in brackets or quotes continue on lines with any indentation. Indents such lines, which keeps their meaning and
 * their numbers. undefined if that is too much work.
 */
export function withIndentedContinuations(given: string): string | undefined {
  let source = given;
  let done = -1;
  for (let work = 0; work < mostWork; work += source.length) {
    const start = firstUnclosed(source);
    const length = start === undefined || start <= done ? undefined : lengthOfValue(source.slice(start));
    if (start === undefined || length === undefined) return source;
    const lines = source.slice(start, start + length).split("\n");
    const indent = start - source.lastIndexOf("\n", start);
    if (indent * lines.length > mostWork) return undefined;
    source = source.slice(0, start) + lines.join(`\n${" ".repeat(indent)}`) + source.slice(start + length);
    done = start;
  }
  return undefined;
}

/** What PyYAML refuses although YAML 1.2 allows it. */
export function refusedByPyYaml({ type, text, depth }: Lexeme): { readonly why: string; readonly at: number } | undefined {
  if ((type === "space" || type === "plain") && text.includes("\t"))
    return { why: "a tab is allowed only in quotes, comments and block scalars", at: text.indexOf("\t") };
  if (type === "plain" && depth > 0 && text.includes("?"))
    return { why: 'a value with "?" inside [] or {} needs quotes', at: text.indexOf("?") };
  return undefined;
}
