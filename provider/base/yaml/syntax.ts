// Parses YAML to syntax trees with the `yaml` package, made as lenient as go-yaml: docs/decisions/0095-yaml-reader.md.
import { Composer, CST, type Document, type ErrorCode, Lexer, LineCounter, Parser } from "yaml";
import { InvalidDocument } from "./error.js";

/** Of one document. The parser needs some hundred bytes for a token, and one level of the call stack for a level of nesting. */
export const yamlLimits = { tokens: 1_500_000, depth: 500 } as const;

export interface SyntaxTree {
  /** Every scalar in it is a string. */
  readonly document: Document.Parsed;
  readonly lineOf: (offset: number) => number;
}

/** What the package declares private. */
interface LexerState {
  indentNext: number;
  parseQuotedScalar(): Generator<string, unknown>;
  parseFlowCollection(): Generator<string, unknown>;
}

/** go-yaml ignores indentation inside quotes and brackets, and many published manifests rely on that. */
export function lenientLexer(): Lexer {
  const lexer = new Lexer();
  const state = lexer as unknown as LexerState;
  for (const name of ["parseQuotedScalar", "parseFlowCollection"] as const) {
    const strict = state[name].bind(state);
    state[name] = function* (): Generator<string, unknown> {
      const required = state.indentNext;
      state.indentNext = 0;
      const next = yield* strict();
      state.indentNext = required;
      return next;
    };
  }
  return lexer;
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
    if (count > yamlLimits.tokens)
      throw new InvalidDocument(
        `line ${line} is past the limit of ${yamlLimits.tokens.toLocaleString("en-US")} YAML tokens in one document`,
      );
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
    const cause = pastedCause(text, offset) ?? causes[code] ?? code.toLowerCase().replaceAll("_", " ");
    first ??= new InvalidDocument(`line ${lineOf(offset)} is not valid YAML (${cause})`);
    throw first;
  };
  const composer = new Composer({ schema: "failsafe", merge: false, resolveKnownTags: false, uniqueKeys: false, strict: false });
  Object.assign(composer, { onError });
  // Text that belongs to no document shows only after the document before it, which is therefore held back.
  let held: readonly SyntaxTree[] = [];
  for (const token of topLevelTokens(text, lines)) {
    if (token.type === "error") onError(token, "UNEXPECTED_TOKEN");
    if (token.type === "document") yield* held;
    if (token.type !== "document" && token.type !== "directive") continue;
    const composed = [...composer.next(token), ...composer.end()];
    if (token.type === "document") held = composed.map((document) => ({ document, lineOf }));
  }
  yield* held;
}
