// Builds user-data as a MIME message for cloud-init. The first part is a part handler that processes the others. The output is
// deterministic: the boundary is fixed and the parts are sorted by name.

import { canonicalJson, type UserDataPart } from "../../../../constructs/blueprint/machine-spec.js";
import { mimeBoundary } from "../../../../constructs/spec/content/user-data.js";
import { escapeInJson } from "../../../base/json-text.js";

const boundary = mimeBoundary;

// cloud-init runs its usual modules only if a part of this type exists. It changes nothing in the image.
const cloudConfig = "#cloud-config\npackage_update: false\n";

interface Part {
  readonly type: string;
  readonly filename: string;
  readonly body: string;
  readonly encoding?: "base64";
}

/** Escapes non-ASCII characters, which would need a transfer encoding that compresses badly. */
const ascii = (json: string): string => escapeInJson(json, /[\u0080-\uffff]/g);

/** A MIME parser ends a part at the boundary, and takes a carriage return before it for part of the line break. */
const needsBase64 = (content: string): boolean =>
  Buffer.byteLength(content) !== content.length || content.includes(boundary) || content.endsWith("\r");

/** A part from `user_data_parts`. */
const extraPart = ([filename, { content_type: type, content }]: readonly [string, UserDataPart]): Part =>
  needsBase64(content)
    ? { type: `${type}; charset="utf-8"`, filename, body: Buffer.from(content).toString("base64"), encoding: "base64" }
    : { type, filename, body: content };

export function composeMime(
  sources: Readonly<Record<string, string>>,
  document: Record<string, unknown>,
  extra: Readonly<Record<string, UserDataPart>> = {},
  repairs = 0,
): string {
  const source = (name: string): string => sources[name] ?? "";
  const packageFiles = Object.keys(sources)
    .filter((name) => name.startsWith("honest/"))
    .sort();
  const parts: readonly Part[] = [
    { type: "text/part-handler", filename: "part_handler.py", body: source("part_handler.py") },
    { type: "text/x-honest-module", filename: "cc_honest.py", body: source("cc_honest.py") },
    ...packageFiles.map((name) => ({ type: "text/x-honest-package", filename: name.slice("honest/".length), body: source(name) })),
    { type: "text/x-honest-boot", filename: "boot.json", body: ascii(canonicalJson(document)) },
    { type: "text/cloud-config", filename: "cloud.cfg", body: cloudConfig },
    ...Object.entries(extra)
      .sort(([a], [b]) => (a < b ? -1 : 1))
      .map(extraPart),
  ];
  // Nothing reads this header. It changes the user-data, so that auto-repair replaces the machine at the same revision.
  const repaired = repairs > 0 ? `X-Honest-Repair: ${repairs}\n` : "";
  const head = `MIME-Version: 1.0\nContent-Type: multipart/mixed; boundary="${boundary}"\n${repaired}\n`;
  const bodies = parts.map(
    (part) =>
      `--${boundary}\nContent-Type: ${part.type}\n${part.encoding ? `Content-Transfer-Encoding: ${part.encoding}\n` : ""}Content-Disposition: attachment; filename="${part.filename}"\n\n${part.body}\n`,
  );
  return `${head}${bodies.join("")}--${boundary}--\n`;
}
