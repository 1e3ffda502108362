// Turns an addon's failure into a diagnostic without secrets. Helm and the API server quote the values that they reject.
import { UserError } from "../../base/user-error.js";
import { HelmFailed, type HelmFailure } from "../../clients/helm/error.js";
import { AddonFailed, type AddonFailure } from "../../cluster/addons/operation.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { Context } from "../../terraform/framework/resource.js";
import { known } from "../../terraform/framework/value.js";
import type { Addon } from "./schema.js";
import { decodeAddon } from "./schema.js";

const summaries: Readonly<Record<AddonFailure | HelmFailure, string>> = {
  invalid: "Invalid addon configuration",
  source: "Cannot download the addon's manifest",
  exists: "Addon already exists",
  owned: "Object belongs to another addon",
  conflict: "Addon conflicts with another field manager",
  rejected: "The cluster rejected an object of the addon",
  "hook-failed": "Addon hook failed",
  timeout: "Timed out waiting for the addon",
  stopped: "Addon operation interrupted",
  unreachable: "The addon's cluster is unreachable",
  "helm-missing": "Helm is not available",
  "chart-unavailable": "Cannot get the addon's chart",
  "chart-digest": "Chart digest mismatch",
  "chart-render": "Cannot render the addon's chart",
};

/** Replacing shorter values, such as "1", would garble the message and show where they occur. */
const shortestSecret = 4;

const leavesOf = (value: unknown): readonly string[] =>
  typeof value === "object" ? Object.values(value ?? {}).flatMap(leavesOf) : typeof value === "boolean" ? [] : [String(value)];

/** A number may show as it was typed, or as Helm reads it. */
async function readingsOf(text: string): Promise<readonly unknown[]> {
  const { parseValues } = await import("../../clients/helm/values.js");
  return [false, true].map((asTyped) => {
    try {
      return parseValues(text, (_, value) => asTyped && typeof value !== "boolean");
    } catch {
      // Such values reach no other program, and the parser's error does not quote them.
      return null;
    }
  });
}

/** A function that hides the addon's secrets in a text, also where they are quoted or in base64. */
export async function redactor(value: Addon): Promise<(message: string) => string> {
  const given = known(value.sensitive_values);
  const forms = leavesOf([given ? await readingsOf(given) : null, decodeAddon(value).chart?.password ?? null])
    .filter((secret) => secret.length >= shortestSecret)
    .flatMap((secret) => [secret, JSON.stringify(secret).slice(1, -1), Buffer.from(secret).toString("base64"), ...secret.split("\n")])
    .filter((form) => form.length >= shortestSecret)
    .sort((a, b) => b.length - a.length);
  return (message) => forms.reduce((hidden, form) => hidden.replaceAll(form, "(sensitive value)"), message);
}

/** Rethrows what is no expected failure. */
export async function failureOf(cause: unknown, value: Addon, { signal }: Context, advice = ""): Promise<Diagnostic> {
  const isExpected = cause instanceof AddonFailed || cause instanceof HelmFailed;
  if (!(cause instanceof UserError) && !signal.aborted) throw cause;
  const code = signal.aborted ? "stopped" : isExpected ? cause.code : "invalid";
  const whole = cause instanceof UserError ? (await redactor(value))(cause.message) : "the operation was interrupted";
  // The server quotes a whole pod template if it is immutable.
  const message = whole.length > 4000 ? `${whole.slice(0, 3000)} … ${whole.slice(-1000)}` : whole;
  const detail = `Addon ${known(value.addon_name)}: ${message}${/[.!?]$/.test(message) ? "" : "."} ${advice}`;
  return error(`addon-${code}`, summaries[code], detail.trim());
}
