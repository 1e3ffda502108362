// Evaluates a synthesized stack's outputs from the known objects where possible. Otherwise the first plan would show them as new.

import type { ObjectValue, Value } from "../../terraform/framework/value.js";
import { attributeAt } from "../resolve.js";
import type { StackJson } from "./stack.js";
import type { StateOutput } from "./state-file.js";

type LookUp = (address: string) => ObjectValue | undefined;

export interface EvaluatedOutputs {
  readonly outputs: Readonly<Record<string, StateOutput>>;
  /** Descriptions of the outputs that are left to the first plan. */
  readonly unknown: readonly string[];
}

class NotEvaluable extends Error {}

export function outputsOf({ output = {} }: StackJson, lookUp: LookUp): EvaluatedOutputs {
  const outputs: Record<string, StateOutput> = {};
  const unknown: string[] = [];
  for (const [name, { value, sensitive }] of Object.entries(output)) {
    try {
      const evaluated = evaluateOutput(value, lookUp);
      outputs[name] = { value: evaluated, type: typeOf(evaluated), ...(sensitive ? { sensitive: true } : {}) };
    } catch (cause) {
      if (!(cause instanceof NotEvaluable)) throw cause;
      unknown.push(`output ${name} is new`);
    }
  }
  return { outputs, unknown };
}

function evaluateOutput(value: unknown, lookUp: LookUp): unknown {
  if (typeof value === "string") return textOf(value, lookUp);
  if (Array.isArray(value)) return value.map((item) => evaluateOutput(item, lookUp));
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [String(textOf(key, lookUp)), evaluateOutput(item, lookUp)]));
}

function textOf(text: string, lookUp: LookUp): unknown {
  const whole = /^\$\{([^}]*)\}$/.exec(text)?.[1];
  if (whole === "null") return null;
  if (whole !== undefined) {
    const summands = /^sum\(\[(.*)\]\)$/.exec(whole)?.[1];
    if (summands === undefined) return referred(whole, lookUp);
    return summands.split(",").reduce((sum, one) => sum + Number(referred(one.trim(), lookUp)), 0);
  }
  return text.replace(/\$\$\{|%%\{|%\{|\$\{([^}]*)\}/g, (found, expression: string | undefined) => {
    if (found === "%{") throw new NotEvaluable();
    return expression === undefined ? found.slice(1) : String(referred(expression, lookUp));
  });
}

function referred(expression: string, lookUp: LookUp): Value {
  const [, address, attribute] = /^([a-z0-9_]+\.[A-Za-z0-9_-]+)\.([A-Za-z0-9_.*[\]]+)$/.exec(expression) ?? [];
  const found = address === undefined ? undefined : lookUp(address);
  if (found === undefined || attribute === undefined) throw new NotEvaluable();
  return attributeAt(found, attribute);
}

/** The type in Terraform's state encoding. */
function typeOf(value: unknown): unknown {
  if (typeof value === "boolean") return "bool";
  if (typeof value === "number" || typeof value === "string") return typeof value;
  if (Array.isArray(value)) return ["tuple", value.map(typeOf)];
  if (value === null || typeof value !== "object") return "dynamic";
  return ["object", Object.fromEntries(Object.entries(value).map(([key, item]) => [key, typeOf(item)]))];
}
