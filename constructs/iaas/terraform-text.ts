// Escapes text for Terraform's two syntaxes. No package does this: CDKTF's own escaping misses "%{", and works only on tokens.
import type { Raw } from "./resource.js";

const doubleSigns = (text: string): string => text.replace(/[$%](?=\{)/g, "$&$&");

const shortEscapes: Readonly<Record<string, string>> = { "\n": "\\n", "\r": "\\r", "\t": "\\t", '"': '\\"', "\\": "\\\\" };
const hclEscape = (char: string): string => shortEscapes[char] ?? `\\u${char.charCodeAt(0).toString(16).padStart(4, "0")}`;

/** A quoted string of HCL's native syntax. JSON's "\b" and "\f" do not exist there. */
export const hclString = (text: string): string => `"${doubleSigns(text.replace(/["\\\p{Cc}\u2028\u2029\ufeff]/gu, hclEscape))}"`;

/**
 * Text that a template can hold only inside an expression. Terraform drops a leading byte order mark, and reads everything after a
 * carriage return without a line feed as text.
 */
const fragile = /(^\ufeff|\r(?!\n))/;

const linesPerExpression = 2000;

/** Terraform's time to parse a template grows with the square of its lines, unless they are inside quoted strings. */
function inExpressions(lines: readonly string[]): string {
  const count = Math.ceil(lines.length / linesPerExpression);
  const chunk = (n: number): string => lines.slice(n * linesPerExpression, (n + 1) * linesPerExpression).join("");
  return Array.from({ length: count }, (_, n) => `\${${hclString(chunk(n))}}`).join("");
}

function escaped(text: string, beforeExpression: boolean): string {
  const lines = text.length > linesPerExpression ? text.split(/(?<=\n)/) : [];
  if (lines.length > linesPerExpression) return inExpressions(lines);
  const pieces = text.split(fragile);
  return pieces
    .map((piece, n) => {
      if (n % 2 === 1) return `\${${hclString(piece)}}`;
      if (!beforeExpression && n === pieces.length - 1) return doubleSigns(piece);
      // A "$" just before "${" would escape it.
      let end = piece.length;
      while (piece[end - 1] === "$") end -= 1;
      return doubleSigns(piece.slice(0, end)) + (end < piece.length ? `\${${hclString(piece.slice(end))}}` : "");
    })
    .join("");
}

/** A string of Terraform JSON, value or key, that evaluates to `text`. */
export const literal = (text: string): string => escaped(text, false);

/** A string of Terraform JSON that joins text and expressions. */
export function template(parts: readonly (string | Raw)[]): string {
  // Adjacent texts are escaped together, because "$" and "{" may meet at their border.
  let done = "";
  let text = "";
  for (const part of parts) {
    if (typeof part === "string") text += part;
    else {
      done = `${done}${escaped(text, true)}\${${part.raw}}`;
      text = "";
    }
  }
  return done + literal(text);
}
