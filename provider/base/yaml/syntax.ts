// Parses YAML to syntax trees with the `yaml` package, made as lenient as go-yaml: docs/decisions/0095-yaml-reader.md.
import { Composer, CST, type Document, type ErrorCode, LineCounter, Parser, type Scalar } from "yaml";
import { InvalidDocument } from "./error.js";
import { lenientLexer } from "./lexer.js";

/** `tokens` and `depth` are those of one document. The parser needs some hundred bytes for a token, and one level of the call stack for a level of nesting. */
export const yamlLimits = { tokens: 1_500_000, depth: 500, documents: 100_000 } as const;

export interface SyntaxTree {
  /** Every scalar in it is a string. */
  readonly document: Document.Parsed;
  readonly lineOf: (offset: number) => number;
  /** A scalar's value, with go-yaml's escapes. */
  readonly textOf: (node: Scalar.Parsed) => string;
}

/** go-yaml has the escape \', and keeps the empty lines after an escaped line break, which the package folds. */
function scalarText(text: string, { type, value, range }: Scalar.Parsed): string {
  const typed = type === "QUOTE_DOUBLE" ? text.slice(range[0], range[1]) : "";
  if (!/\\['\r\n]/.test(typed)) return String(value);
  const source = typed.replace(/\\(?:\r?\n(?:[ \t]*\r?\n)*|.)/g, (escaped) => {
    const emptyLines = escaped.split("\n").length - 2;
    return emptyLines > 0 ? `${"\\n".repeat(emptyLines)}\\\n` : escaped.replace("\\'", "'");
  });
  return CST.resolveAsScalar({ type: "double-quoted-scalar", offset: 0, indent: 0, source }).value;
}

const causes: Partial<Record<ErrorCode, string>> = {
  BAD_DQ_ESCAPE: "an unknown escape in double quotes; use single quotes",
  BAD_INDENT: "wrong indentation, or a bracket that is not closed",
  BAD_SCALAR_START: "a value that starts with this character needs quotes",
  BLOCK_AS_IMPLICIT_KEY: 'wrong indentation, or a value with ": " that needs quotes',
  MISSING_CHAR: "a closing quote or bracket, a comma, a colon or a dash is missing",
  MULTILINE_IMPLICIT_KEY: "a key without a colon, or wrong indentation",
  TAB_AS_INDENT: "indent with spaces, not tabs",
};

/** What text from a web page or a chat brings along. The parser reports its consequences, often in the line before. */
function pastedCause(text: string, offset: number): string | undefined {
  const from = offset === 0 ? 0 : text.lastIndexOf("\n", offset - 1) + 1;
  const near = text
    .slice(from, from + 1000)
    .split("\n", 2)
    .join("\n");
  if (/^```/m.test(near)) return "remove the Markdown code fence";
  return /(^ *|:)\u00a0/m.test(near) ? "a no-break space here or in the next line; use an ordinary one" : undefined;
}

export const tooDeep = (line: number): InvalidDocument =>
  new InvalidDocument(`line ${line} is nested deeper than the limit of ${yamlLimits.depth} levels`);

const pastLimit = (line: number, most: number, what: string): InvalidDocument =>
  new InvalidDocument(`line ${line} is past the limit of ${most.toLocaleString("en-US")} ${what}`);
export const tooManyTokens = (line: number): InvalidDocument => pastLimit(line, yamlLimits.tokens, "YAML tokens in one document");
export const tooManyDocuments = (line: number): InvalidDocument => pastLimit(line, yamlLimits.documents, "documents");

/** A pass of its own, because the lexer alone is several times faster than the parser and keeps nothing. */
function checkTokenCount(text: string): void {
  // A character gives at most two tokens: a scalar has an empty one before it.
  if (2 * text.length < yamlLimits.tokens) return;
  let count = 0;
  let line = 1;
  let previous = "";
  for (const lexeme of lenientLexer().lex(text)) {
    // "---" can also be a value.
    const startsDocument = previous !== CST.SCALAR && (lexeme === CST.DOCUMENT || lexeme === "---");
    count = startsDocument ? 0 : count + 1;
    previous = lexeme;
    for (let at = lexeme.indexOf("\n"); at >= 0; at = lexeme.indexOf("\n", at + 1)) line += 1;
    if (count > yamlLimits.tokens) throw tooManyTokens(line);
  }
}

function* topLevelTokens(text: string, lines: LineCounter): Generator<CST.Token> {
  checkTokenCount(text);
  const parser = new Parser(lines.addNewLine);
  lines.addNewLine(0);
  for (const lexeme of lenientLexer().lex(text)) {
    yield* parser.next(lexeme);
    // besides the collections, the stack holds the document and a scalar
    if (parser.stack.length > yamlLimits.depth + 2) throw tooDeep(lines.lineStarts.length);
  }
  yield* parser.end();
}

/** One tree at a time, so that memory follows the largest document. @throws InvalidDocument */
export function* syntaxTrees(text: string): Generator<SyntaxTree> {
  const lines = new LineCounter();
  const lineOf = (offset: number): number => lines.linePos(offset).line;
  let first: InvalidDocument | undefined;
  // The composer would collect every error, each with a stack trace. It also catches what is thrown here, and reports that again.
  const onError = (at: number | readonly number[] | { offset: number }, code: ErrorCode, _message?: string, warning?: boolean): void => {
    if (warning) return;
    const offset = typeof at === "number" ? at : "offset" in at ? at.offset : (at[0] ?? 0);
    if (code === "BAD_DQ_ESCAPE" && text.startsWith("\\'", offset)) return;
    const cause = pastedCause(text, offset) ?? causes[code] ?? code.toLowerCase().replaceAll("_", " ");
    first ??= new InvalidDocument(`line ${lineOf(offset)} is not valid YAML (${cause})`);
    throw first;
  };
  const composer = new Composer({ schema: "failsafe", merge: false, resolveKnownTags: false, uniqueKeys: false, strict: false });
  Object.assign(composer, { onError });
  // Text that belongs to no document shows only after the document before it, which is therefore held back.
  let held: readonly SyntaxTree[] = [];
  let documents = 0;
  for (const token of topLevelTokens(text, lines)) {
    if (token.type === "document") documents += 1;
    if (documents > yamlLimits.documents) throw tooManyDocuments(lineOf(token.offset));
    if (token.type === "error") onError(token, "UNEXPECTED_TOKEN");
    if (token.type === "document") yield* held;
    if (token.type !== "document" && token.type !== "directive") continue;
    const composed = [...composer.next(token), ...composer.end()];
    if (token.type === "document") held = composed.map((document) => ({ document, lineOf, textOf: (node) => scalarText(text, node) }));
  }
  yield* held;
}
