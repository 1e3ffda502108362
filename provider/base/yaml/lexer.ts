// The lexer of the `yaml` package, changed where go-yaml reads a text differently: docs/decisions/0095-yaml-reader.md.
import { Lexer } from "yaml";

/** What the package declares private. */
interface LexerState {
  readonly buffer: string;
  readonly pos: number;
  readonly flowLevel: number;
  /** -1 without an indentation indicator. */
  readonly blockScalarIndent: number;
  blockScalarKeep: boolean;
  indentNext: number;
  parseQuotedScalar(): Generator<string, unknown>;
  parseFlowCollection(): Generator<string, unknown>;
  parseBlockScalar(): Generator<string, unknown>;
  pushIndicators(): Generator<string, number>;
  pushUntil(isEnd: (character: string) => boolean): Generator<string, number>;
  pushCount(count: number): Generator<string, number>;
}

/** Many published manifests rely on this. */
function ignoreIndentationInQuotesAndBrackets(state: LexerState): void {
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
}

/** As in `[kubectl, apply, -f, -]`. */
function allowDashInBrackets(state: LexerState): void {
  const strict = state.pushIndicators.bind(state);
  function* inBrackets(): Generator<string, number> {
    const start = state.pos;
    for (const lexeme of strict()) {
      // Not consumed yet, so it is read as a plain scalar next.
      if (lexeme === "-" && /[,\]}]/.test(state.buffer.charAt(state.pos + 1))) break;
      yield lexeme;
    }
    return state.pos - start;
  }
  state.pushIndicators = () => (state.flowLevel > 0 ? inBrackets() : strict());
}

/** In YAML 1.2 the colon of `*name: value` belongs to the name. */
function allowAliasAsKey(state: LexerState): void {
  const strict = state.pushUntil.bind(state);
  const key = /\*[\w-]+(?=:(\s|$))/y;
  state.pushUntil = (isEnd) => {
    key.lastIndex = state.pos;
    const [alias] = key.exec(state.buffer) ?? [];
    return alias ? state.pushCount(alias.length) : strict(isEnd);
  };
}

/** The package drops last lines of spaces by the first line's indentation, even where the header (`|2`) gives a smaller one. */
function keepSpacesAfterIndentationIndicator(state: LexerState): void {
  const strict = state.parseBlockScalar.bind(state);
  state.parseBlockScalar = () => {
    state.blockScalarKeep ||= state.blockScalarIndent >= 0;
    return strict();
  };
}

export function lenientLexer(): Lexer {
  const lexer = new Lexer();
  const state = lexer as unknown as LexerState;
  ignoreIndentationInQuotesAndBrackets(state);
  allowDashInBrackets(state);
  allowAliasAsKey(state);
  keepSpacesAfterIndentationIndicator(state);
  return lexer;
}
