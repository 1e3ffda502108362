// honest_pki for an adopted cluster: its keys come from a folder, and it has already bootstrapped.
import { UserError } from "../../base/user-error.js";
import type { Pki } from "../../clients/pki/create.js";
import { type Diagnostic, error } from "../../terraform/framework/diagnostic.js";
import type { PkiValues } from "./schema.js";

export async function readFolder(folder: string, now: number): Promise<Pki | Diagnostic> {
  const { importPki } = await import("../../clients/pki/import.js");
  try {
    return importPki(folder, now);
  } catch (cause) {
    if (!(cause instanceof UserError)) throw cause;
    return error("pki-import-failed", "Cannot import the cluster's keys", cause.message, ["import_folder"]);
  }
}

/** `prior`: null if the plan creates the CAs. */
export async function importProblems(prior: PkiValues | null, proposed: PkiValues, now: number): Promise<readonly Diagnostic[]> {
  const { import_folder: folder = null, cluster } = proposed;
  if (folder === null) return [];
  const refused = (detail: string) => [error("pki-import-refused", "Cannot import the cluster's keys", detail, ["import_folder"])];
  if (prior !== null)
    return prior.imported === true
      ? []
      : refused(`Cluster ${cluster} already has its own CAs. Only a new cluster can adopt another; nothing was changed.`);
  const [early] = (["rotation", "encryption", "service_account_rotation"] as const).filter((name) => proposed[name] !== null);
  if (early !== undefined) return refused(`${early} is set. Adopt the cluster first, and set it in a later apply.`);
  const read = typeof folder === "string" ? await readFolder(folder, now) : null;
  return read !== null && "severity" in read ? [read] : [];
}
