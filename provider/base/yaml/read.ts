// The one reader of YAML and JSON that users write: docs/reference/yaml.md.

import { CST } from "yaml";
import { decodeText } from "../encoding.js";
import { fileLimits, readNamedInput } from "../read-input.js";
import { UserError } from "../user-error.js";
import { type DataRules, dataOf } from "./data.js";
import { InvalidDocument } from "./error.js";
import { jsonObjects } from "./json-stream.js";
import { lenientLexer } from "./lexer.js";
import { coreDialect, kubectlDialect } from "./scalars.js";
import { type SyntaxTree, syntaxTrees } from "./syntax.js";
import { type IsText, withTextFields } from "./text-fields.js";

export interface ReadDocument {
  /** Where it starts. */
  readonly line: number;
  readonly value: unknown;
}

export const charactersOf = (kind: keyof typeof fileLimits): number => fileLimits[kind] * 2 ** 20;

function aliasBudget(text: string, most: number): DataRules["onAlias"] {
  let total = text.length;
  return (characters, line) => {
    total += characters;
    if (total > most)
      throw new InvalidDocument(
        `line ${line} has an alias that expands the text past the limit of ${most.toLocaleString("en-US")} characters`,
      );
  };
}

/** A byte order mark may start each document, as after `cat`, and a carriage return alone ends a line. */
function normalized(text: string): string {
  if (text.includes("\0"))
    throw new InvalidDocument("the text has NUL characters, as UTF-16 has when it is read as UTF-8 (save the file as UTF-8)");
  return text
    .replace(/^\ufeff/, "")
    .replace(/\r(?!\n)/g, "\n")
    .replace(/^(---.*\r?\n)\ufeff/gm, "$1");
}

/** Leaves out the empty ones. */
function yamlDocuments(text: string, rulesOf: (tree: SyntaxTree) => DataRules, isText?: IsText): readonly ReadDocument[] {
  const found: ReadDocument[] = [];
  for (const tree of syntaxTrees(text)) {
    const rules = rulesOf(tree);
    const data = dataOf(tree, rules);
    const value = isText ? withTextFields(data, dataOf(tree, { ...rules, asTyped: true, onAlias: () => undefined }), isText) : data;
    if (value !== null) found.push({ line: tree.lineOf(tree.document.contents?.range[0] ?? 0), value });
  }
  return found;
}

/** A number beyond the range of a float is text in YAML, but would turn from JSON into null. */
const mayOverflow = /[:,[]\s*-?(\d{300}|\d[\d.]*e\+?\d{3,}\s*[,}\]])/i;

/**
 * The documents of a manifest or a values file, as kubectl and Helm read them. Aliases may expand the text to `most` characters.
 * @throws InvalidDocument
 */
export function readDocuments(given: string, most: number, isText?: IsText): readonly ReadDocument[] {
  const text = normalized(given);
  const onAlias = aliasBudget(text, most);
  const asYaml = (part: string) => yamlDocuments(part, () => ({ dialect: kubectlDialect, uniqueKeys: false, onAlias }), isText);
  // Only the YAML parser keeps a number's spelling, and it reads one JSON object too.
  const objects = jsonObjects(text)?.map(({ line, text: own, value }) => ({
    line,
    value: isText || mayOverflow.test(own) ? asYaml(own)[0]?.value : value,
  }));
  return objects ?? asYaml(text);
}

/**
 * The first document, the only one that kubectl reads of a kubeconfig, with the syntax tree that an edit needs.
 * @throws InvalidDocument
 */
export function readFirstDocument(text: string, most: number): { readonly root: unknown; readonly data: unknown } {
  const [tree] = syntaxTrees(normalized(text));
  const data = tree ? dataOf(tree, { dialect: kubectlDialect, uniqueKeys: true, onAlias: aliasBudget(text, most) }) : null;
  return { root: tree?.document.contents, data };
}

/**
 * The one document of a file that only honest-paas reads, or null if it is empty. `where` names the file in errors.
 * @throws UserError
 */
export function readSettings(given: string, where: string, most: number, isText?: IsText): unknown {
  try {
    const text = normalized(given);
    const onAlias = aliasBudget(text, most);
    const rulesOf = ({ document }: SyntaxTree): DataRules => ({
      dialect: document.directives.yaml.version === "1.1" ? kubectlDialect : coreDialect,
      uniqueKeys: true,
      onAlias,
    });
    const [first, second] = yamlDocuments(
      text,
      rulesOf,
      (path, value, typed) => typeof value === "bigint" || isText?.(path, value, typed) === true,
    );
    if (second) throw new InvalidDocument(`line ${second.line} starts a second document. Remove the "---" before it, or use two files`);
    return first ? first.value : null;
  } catch (cause) {
    throw cause instanceof InvalidDocument ? new UserError(`In ${where}, ${cause.message}.`) : cause;
  }
}

function hasReplacementsOutsideComments(text: string): boolean {
  let previous = "";
  for (const lexeme of lenientLexer().lex(text)) {
    if (lexeme.includes("\ufffd") && (previous === CST.SCALAR || !lexeme.startsWith("#"))) return true;
    previous = lexeme;
  }
  return false;
}

/**
 * The text of a YAML file. Only its comments may be in another encoding than UTF-8 or UTF-16.
 * @throws UserError
 */
export function readYamlFile(path: string, kind: keyof typeof fileLimits, where: string): string {
  const bytes = readNamedInput(path, kind, where);
  try {
    return decodeText(bytes).text;
  } catch (cause) {
    if (!(cause instanceof UserError)) throw cause;
    const text = bytes.toString();
    if (bytes.includes(0) || hasReplacementsOutsideComments(text)) throw new UserError(`${where} cannot be read: ${cause.message}`);
    return text;
  }
}
