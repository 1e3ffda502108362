// Follows an expression to the objects that it may return. No condition is evaluated: a key counts if any branch has it.
import { attempt, type Files, readText } from "./files.js";
import { parseTemplate } from "./hcl.js";
import { lazy, listOf, membersOf, objectOf, type Shapes, textOf, valuesAt } from "./shape.js";
import type { Expression } from "./syntax.js";

export interface Scope {
  readonly files: Files;
  /** The value of a name such as "var", "local" or "each". */
  readonly lookUp: (name: string) => Shapes;
  /** See `Member.inline`. */
  readonly inline?: boolean;
}

type Of<K extends Expression["kind"]> = Extract<Expression, { kind: K }>;

export const later = (expression: Expression, scope: Scope): (() => Shapes) => lazy(() => evaluate(expression, scope));

export const withNames = (scope: Scope, names: ReadonlyMap<string, () => Shapes>): Scope => ({
  ...scope,
  lookUp: (name) => names.get(name)?.() ?? scope.lookUp(name),
});

export function evaluate(expression: Expression, scope: Scope): Shapes {
  const inline = scope.inline ?? false;
  switch (expression.kind) {
    case "opaque":
      return [];
    case "text":
      return [expression];
    case "template": {
      const parts = expression.parts.map((part) => textOf(evaluate(part, scope)));
      return parts.includes(null) ? [] : [{ kind: "text", text: parts.join("") }];
    }
    case "name":
      return scope.lookUp(expression.name);
    case "object":
      return objectOf(
        expression.entries.map(({ key, value, place }) => ({ key: literalKey(key), value: later(value, scope), place, inline })),
      );
    case "list":
      return listOf(expression.items.map((item) => later(item, scope)));
    case "index":
      return valuesAt(evaluate(expression.of, scope), literalKey(expression.key));
    case "either":
      return expression.options.flatMap((option) => evaluate(option, scope));
    case "for":
      return comprehension(expression, scope);
    case "call":
      return call(expression, scope);
    case "data":
      return data(expression, scope);
  }
}

/** A key from a variable is not used even if it has a default, because the command line may set another. */
const literalKey = (key: Expression): string | null => (key.kind === "text" ? key.text : null);

function comprehension({ names, over, key, value }: Of<"for">, scope: Scope): Shapes {
  const element = lazy(() => valuesAt(evaluate(over, scope)));
  const inner = withNames(scope, new Map(names.map((name, n) => [name, n === names.length - 1 ? element : () => []])));
  return key === null ? listOf([later(value, inner)]) : objectOf([{ key: null, value: later(value, inner) }]);
}

function data(expression: Of<"data">, scope: Scope): Shapes {
  const { data: value, file, templates } = expression;
  const below = (item: unknown): (() => Shapes) => later({ ...expression, data: item }, scope);
  if (typeof value === "string") {
    const template = templates ? attempt(scope.files, () => parseTemplate(value, file)) : null;
    return template ? evaluate(template, scope) : [{ kind: "text", text: value }];
  }
  if (Array.isArray(value)) return listOf(value.map(below));
  if (typeof value !== "object" || value === null) return [];
  const place = { file, line: null };
  const inline = templates && (scope.inline ?? false);
  // "//" is a comment in JSON
  const entries = Object.entries(value).filter(([key]) => key !== "//");
  return objectOf(entries.map(([key, item]) => ({ key: templates && key.includes("${") ? null : key, value: below(item), place, inline })));
}

/** Functions whose result has the keys or elements of their arguments. */
const passing = new Set(
  "merge concat coalesce coalescelist try tomap tolist toset distinct reverse slice setunion sensitive nonsensitive".split(" "),
);

const flattened = (shapes: Shapes): Shapes => shapes.flatMap((shape) => (shape.kind === "list" ? flattened(valuesAt([shape])) : [shape]));

function call({ name, args, spread }: Of<"call">, scope: Scope): Shapes {
  const argument = (n: number): Shapes => {
    const given = args[n];
    const value = given ? evaluate(given, scope) : [];
    return spread && n === args.length - 1 ? valuesAt(value) : value;
  };
  if (passing.has(name)) return args.flatMap((_, n) => argument(n));
  switch (name) {
    case "lookup":
      return [...valuesAt(argument(0), args[1] ? literalKey(args[1]) : null), ...argument(2)];
    case "element":
    case "one":
      return valuesAt(argument(0));
    case "values":
      return listOf([lazy(() => valuesAt(argument(0)))]);
    case "flatten":
      return listOf([lazy(() => flattened(argument(0)))]);
    case "file": {
      const file = textOf(argument(0));
      const text = file === null ? null : attempt(scope.files, () => readText(scope.files, file));
      return file === null || text === null ? [] : [{ kind: "text", text, file }];
    }
    case "jsondecode":
    case "yamldecode":
      return argument(0).flatMap((source) => {
        if (source.kind !== "text") return [];
        const decode = (): unknown => (name === "jsondecode" ? JSON.parse(source.text) : scope.files.parseYaml(source.text));
        return data({ kind: "data", data: attempt(scope.files, decode), file: source.file ?? `${name}()`, templates: false }, scope);
      });
    default:
      return [];
  }
}

/** A variable's value after conversion to its `type`: an object type has exactly the attributes that it declares. */
export function converted(type: Expression | undefined, value: Shapes): Shapes {
  if (type?.kind !== "call") return value;
  const [inner] = type.args;
  if (type.name === "optional") return converted(inner, value);
  if (type.name === "object" && inner?.kind === "object") {
    const declared = inner.entries.map(({ key, value: of, place }) => ({
      key: literalKey(key),
      value: lazy(() => converted(of, valuesAt(value, literalKey(key)))),
      place,
    }));
    const names = new Set(declared.map(({ key }) => key));
    const dropped = membersOf(value).filter(({ key }) => key !== null && !names.has(key));
    return objectOf([...declared, ...dropped.map((member) => ({ ...member, value: () => [], inline: false, narrowed: true }))]);
  }
  if (type.name === "tuple" || inner?.kind !== "call") return value;
  const element = lazy(() => converted(inner, valuesAt(value)));
  return type.name === "map" ? objectOf([{ key: null, value: element }]) : listOf([element]);
}
