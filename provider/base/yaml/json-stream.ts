// JSON objects in a row, as `jq -c` prints them. kubectl reads them, although they are not YAML.
import { parseExactJson } from "../exact-json.js";
import { tooDeep, tooManyDocuments, tooManyTokens, yamlLimits } from "./syntax.js";

/** Where the string that starts at `start` has its closing quote. */
function endOfString(text: string, start: number): number {
  let at = start + 1;
  while (at < text.length && text[at] !== '"') at += text[at] === "\\" ? 2 : 1;
  return at;
}

export interface JsonObject {
  readonly line: number;
  readonly text: string;
  readonly value: unknown;
}

/** undefined if the text is anything else. */
export function jsonObjects(text: string): readonly JsonObject[] | undefined {
  const found: JsonObject[] = [];
  let start = { at: 0, line: 1 };
  let line = 1;
  let depth = 0;
  let tokens = 0;
  for (let at = 0; at < text.length; at += 1) {
    const character = text.charAt(at);
    if (character === "\n") line += 1;
    if (depth === 0) {
      if (!"{ \t\r\n".includes(character)) return undefined;
      start = { at, line };
      tokens = 0;
    }
    if ("{}[],:".includes(character)) tokens += 1;
    if (tokens > yamlLimits.tokens) throw tooManyTokens(line);
    if (character === '"') at = endOfString(text, at);
    if (character === "{" || character === "[") depth += 1;
    if (depth > yamlLimits.depth) throw tooDeep(line);
    if (character !== "}" && character !== "]") continue;
    depth -= 1;
    if (depth > 0) continue;
    if (found.length === yamlLimits.documents) throw tooManyDocuments(line);
    try {
      const own = text.slice(start.at, at + 1);
      found.push({ line: start.line, text: own, value: parseExactJson(own) });
    } catch {
      return undefined;
    }
  }
  return depth === 0 ? found : undefined;
}
