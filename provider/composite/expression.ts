// Evaluates the Terraform expressions that cloud mappings use, and rejects all others.
import { randomUUID } from "node:crypto";
import { unknown, type Value } from "../terraform/framework/value.js";
import { VendorProblem } from "../terraform/shim/vendor.js";

/** Evaluates an expression from a mapping. Throws `VendorProblem` if it is not supported. */
export type Evaluate = (expression: string) => Value;

/** A random string of up to 8 characters. */
const randomString = /^substr\(uuid\(\), 0, ([1-8])\)$/;

function lengthOf(expression: string): number {
  if (expression === "uuid()") return 36;
  const found = randomString.exec(expression);
  if (found) return Number(found[1]);
  const detail = `The mapping for this cloud uses ${expression}, which only Terraform can evaluate. Use the constructs on this cloud, and please report this error.`;
  throw new VendorProblem("Unsupported expression in cloud mapping", detail, "unsupported-expression");
}

/** As in Terraform, the value is unknown until apply. */
export const evaluateAtPlan: Evaluate = (expression) => {
  lengthOf(expression);
  return unknown;
};
export const evaluateAtApply: Evaluate = (expression) => randomUUID().slice(0, lengthOf(expression));
