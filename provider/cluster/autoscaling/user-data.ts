// Completes a pool's boot template for one machine. It needs none of the boot stage's sources, so the manager stays small, and a newer
// manager creates the same machines as the one before.
import { randomBytes } from "node:crypto";
import { canonicalJson } from "../../../constructs/blueprint/machine-spec.js";
import { escapeInJson } from "../../base/json-text.js";
import { encodeUserData } from "../lifecycle/boot/encode.js";
import type { BootTemplate } from "./document.js";

/** Derived from nothing, so it is worthless once its one machine has joined. */
export const newToken = (): string => `${randomBytes(3).toString("hex")}.${randomBytes(8).toString("hex")}`;

/** undefined if the template has no document for the zone. */
export function userDataOf(
  template: BootTemplate,
  machine: { readonly name: string; readonly zone: string; readonly token: string },
): string | undefined {
  const given = template.documents[machine.zone];
  if (given === undefined) return undefined;
  const document = { ...given, node: { ...(given.node as object), name: machine.name }, join: { token: machine.token } };
  const json = escapeInJson(canonicalJson(document), /[\u0080-\uffff]/g);
  return encodeUserData(`${template.before}${json}${template.after}`, template.encoding).text;
}
